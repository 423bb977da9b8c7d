package dev.vedette.launcher.config;

import dev.vedette.membership.MemberKeyFile;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.Words;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a server or sentinel, parsed as redis-server parses them. The first argument is the configuration
 * file unless it starts with a dash. {@code -} selects standard input. Each {@code --directive value ...} becomes a
 * configuration line. A directive and its value may share one argument, and a value may start with two dashes if it
 * directly follows its directive.
 *
 * <p>{@code --cluster-config FILE} and the {@link MemberKeyFile} options are specific to Vedette and are extracted
 * first.
 *
 * @param file the configuration file as given, or null
 * @param fromStandardInput whether to also read configuration from standard input
 * @param options configuration lines to apply after the file and standard input
 * @param sentinel whether {@code --sentinel} was given
 * @param clusterConfig Hazelcast's configuration file, or null for a standalone node
 * @param clusterKeys the cluster's secret and TLS files, as given
 */
public record CommandLine(
        @Nullable String file,
        boolean fromStandardInput,
        String options,
        boolean sentinel,
        @Nullable String clusterConfig,
        Map<MemberKeyFile, String> clusterKeys) {

    private static final String CLUSTER_CONFIG = "--cluster-config";

    /** Parses the arguments of main. */
    public static CommandLine of(String... mainArguments) {
        return ofBytes(RawArguments.of(mainArguments));
    }

    /** Parses arguments that have one byte per char. */
    public static CommandLine ofBytes(List<String> all) {
        List<String> arguments = new ArrayList<>(all);
        String clusterConfig = take(CLUSTER_CONFIG, arguments);
        Map<MemberKeyFile, String> clusterKeys = new EnumMap<>(MemberKeyFile.class);
        for (MemberKeyFile file : MemberKeyFile.values()) {
            String given = take(file.option(), arguments);
            if (given != null) {
                clusterKeys.put(file, given);
            }
        }
        boolean sentinel = arguments.contains("--sentinel");
        boolean hasFile = !arguments.isEmpty() && !arguments.getFirst().startsWith("-");
        String file = hasFile ? arguments.getFirst() : null;
        Options options = new Options(arguments, hasFile ? 1 : 0);
        return new CommandLine(
                file, options.standardInput, options.text.toString(), sentinel, clusterConfig, clusterKeys);
    }

    /** Removes an option and its value from the list. Returns the value, or null if the option is absent. */
    private static @Nullable String take(String option, List<String> arguments) {
        int at = arguments.indexOf(option);
        if (at < 0 || at + 1 >= arguments.size()) {
            return null;
        }
        String value = arguments.remove(at + 1);
        arguments.remove(at);
        return value;
    }

    /**
     * Returns the configuration to apply after the file: standard input if requested, then {@link #options()}.
     *
     * @return configuration text, one byte per char
     */
    public String directives(System.Logger log) throws IOException {
        if (!fromStandardInput) {
            return options;
        }
        log.log(System.Logger.Level.WARNING, "Reading config from stdin");
        try (FileInputStream in = new FileInputStream(FileDescriptor.in)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1) + "\n" + options;
        }
    }

    /** Converts {@code --directive value} arguments to configuration lines. */
    private static final class Options {
        final StringBuilder text = new StringBuilder();
        boolean standardInput;
        /** True once the last directive has a value. Until then, an argument that starts with two dashes is a value. */
        private boolean complete = true;

        Options(List<String> arguments, int from) {
            for (int i = from; i < arguments.size(); i++) {
                String argument = arguments.get(i);
                String next = i + 1 < arguments.size() ? arguments.get(i + 1) : null;
                if (argument.equals("-") && (i == 0 || next == null)) {
                    standardInput = true;
                } else if (complete && argument.startsWith("--")) {
                    directive(argument, next);
                } else {
                    text.append(Quoting.quote(argument)).append(' ');
                    complete = true;
                }
            }
        }

        private void directive(String argument, @Nullable String next) {
            if (!text.isEmpty()) {
                text.append('\n');
            }
            text.append(argument, 2, argument.length()).append(' ');
            List<String> words = Words.split(argument);
            complete = words == null || words.size() != 1;
            if (complete) {
                return;
            }
            boolean last = next == null;
            boolean directiveFollows = next != null && next.startsWith("--");
            if (argument.equalsIgnoreCase("--save") && (last || directiveFollows)) {
                text.append("\"\"");
                complete = directiveFollows;
            } else if (argument.equalsIgnoreCase("--sentinel") && directiveFollows) {
                complete = true;
            }
        }
    }
}

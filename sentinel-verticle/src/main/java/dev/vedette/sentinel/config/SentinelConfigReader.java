package dev.vedette.sentinel.config;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.config.SentinelSettings.KnownSentinel;
import dev.vedette.sentinel.decide.MasterSettings;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import dev.vedette.syntax.PathGlob;
import dev.vedette.syntax.UnreadableTextException;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Parses sentinel.conf as Redis 7.0 does. Ordinary directives take effect line by line. The {@code sentinel} lines may
 * appear in any order, so they are applied at the end in three passes: global options, {@code monitor} lines, then
 * per-master options.
 */
@ApiStatus.Internal
public final class SentinelConfigReader {

    /** The result of parsing. */
    public sealed interface Outcome {
        /**
         * The configuration is valid.
         *
         * @param config the parsed configuration
         */
        record Read(SentinelConfig config) implements Outcome {}

        /**
         * The configuration is invalid, and the process must not start.
         *
         * @param error the location and cause
         */
        record Refused(ConfigError error) implements Outcome {}
    }

    private static final Set<String> BEFORE_MASTERS = Set.of(
            "announce-ip",
            "announce-port",
            "deny-scripts-reconfig",
            "sentinel-user",
            "sentinel-pass",
            "current-epoch",
            "myid",
            "resolve-hostnames",
            "announce-hostnames");

    /** The per-master options that take one value. */
    static final Set<String> MASTER_OPTIONS = Set.of(
            "down-after-milliseconds",
            "failover-timeout",
            "parallel-syncs",
            "notification-script",
            "client-reconfig-script",
            "auth-pass",
            "auth-user",
            "config-epoch",
            "leader-epoch",
            "master-reboot-down-after-period",
            "primary-reboot-down-after-period",
            "down-after-hint-milliseconds",
            "failover-emptied-master");

    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";
    private static final String UNRECOGNIZED = "Unrecognized sentinel configuration statement.";
    private static final int RUN_ID_LENGTH = 40;
    private static final int INCLUDE_DEPTH_MAX = 64;

    /** A {@code sentinel} line that is queued for one of the three passes. */
    private record SentinelLine(List<String> words, int number, String text, boolean included) {}

    /** Ends parsing at the first error. Never escapes this class. */
    private static final class Refusal extends Exception {
        final transient ConfigError error;

        Refusal(ConfigError error) {
            super(error.reason());
            this.error = error;
        }
    }

    private final Map<String, List<String>> directives = new LinkedHashMap<>();
    private final Map<String, List<String>> ownUsers = new LinkedHashMap<>();
    private final Map<String, List<String>> includedUsers = new LinkedHashMap<>();
    private final Map<String, String> renamedCommands = new LinkedHashMap<>();
    private final List<SentinelLine> forAll = new ArrayList<>();
    private final List<SentinelLine> monitors = new ArrayList<>();
    private final List<SentinelLine> forMasters = new ArrayList<>();
    private final Set<String> included = new HashSet<>();
    private Path directory;
    private int depth;
    private int lineNumber;
    private String lineText = "";
    private boolean lineIsIncluded;

    private @Nullable String myId;
    private long currentEpoch;
    private boolean denyScriptsReconfig = true;
    private boolean resolveHostnames;
    private boolean announceHostnames;
    private String announceIp = "";
    private int announcePort;
    private @Nullable String sentinelUser;
    private @Nullable String sentinelPass;
    private final Map<String, MasterDraft> masters = new LinkedHashMap<>();

    private SentinelConfigReader(Path workingDirectory) {
        this.directory = workingDirectory.toAbsolutePath().normalize();
        directives.put("latency-tracking-info-percentiles", List.of("50", "99", "99.9"));
        directives.put("port", List.of(String.valueOf(SentinelConfig.DEFAULT_PORT)));
        directives.put("protected-mode", List.of("no"));
        directives.put("dir", List.of(BytePath.text(directory)));
    }

    /**
     * Parses a configuration. Accesses the file system to read includes and to check {@code dir}, scripts and the log
     * file.
     *
     * @param file the file's contents, one byte per char
     * @param overrides the command-line directives, one per line; applied after the file
     * @param workingDirectory the base for relative paths until a {@code dir} directive changes it
     */
    public static Outcome read(String file, String overrides, Path workingDirectory) {
        SentinelConfigReader reader = new SentinelConfigReader(workingDirectory);
        try {
            List<ConfigLines.Line> lines = new ArrayList<>(linesOf(file, 1));
            lines.addAll(linesOf(overrides, lines.size() + 1));
            reader.readLines(lines);
            for (List<SentinelLine> round : List.of(reader.forAll, reader.monitors, reader.forMasters)) {
                // Apply included lines first. The main file must override them, because changes are saved to the main
                // file.
                round.sort(Comparator.comparing(line -> !line.included));
                for (SentinelLine line : round) {
                    reader.applySentinelLine(line);
                }
            }
            return new Outcome.Read(reader.finish());
        } catch (Refusal refusal) {
            return new Outcome.Refused(refusal.error);
        }
    }

    /** Like {@link #read}, but reads the file, and throws if the configuration is invalid. */
    public static SentinelConfig load(Path file, String overrides, Path workingDirectory) throws IOException {
        return switch (read(new ConfigFile(file).read(), overrides, workingDirectory)) {
            case Outcome.Read(SentinelConfig config) -> config;
            case Outcome.Refused(ConfigError error) ->
                throw new IOException(ByteText.decode(error.message()).strip());
        };
    }

    private SentinelConfig finish() throws Refusal {
        List<SentinelSettings.Master> finished =
                masters.values().stream().map(MasterDraft::finish).toList();
        SentinelSettings settings = new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                announceHostnames,
                announceIp,
                announcePort,
                sentinelUser,
                sentinelPass,
                finished);
        Map<String, List<String>> users = new LinkedHashMap<>(includedUsers);
        users.putAll(ownUsers);
        SentinelConfig config = new SentinelConfig(
                directives,
                included,
                directory,
                List.copyOf(users.values()),
                List.copyOf(includedUsers.values()),
                renamedCommands,
                settings);
        if (!config.logfile().isEmpty()) {
            Path log = BytePath.resolve(directory, config.logfile());
            @Nullable Path parent = log.getParent();
            if (Files.isDirectory(log)) {
                throw new Refusal(new ConfigError(0, "", "Can't open the log file: Is a directory"));
            } else if (parent == null || !Files.isDirectory(parent)) {
                throw new Refusal(new ConfigError(0, "", "Can't open the log file: No such file or directory"));
            } else if (!Files.isWritable(Files.exists(log) ? log : parent)) {
                throw new Refusal(new ConfigError(0, "", "Can't open the log file: Permission denied"));
            }
        }
        return config;
    }

    private static List<ConfigLines.Line> linesOf(String text, int firstNumber) throws Refusal {
        try {
            return ConfigLines.of(text, firstNumber);
        } catch (UnreadableTextException unreadable) {
            throw new Refusal(new ConfigError(0, "", "Can't read the configuration: " + unreadable.getMessage()));
        }
    }

    /** Returns an error at the line that is being applied. */
    private Refusal refusal(String reason) {
        return new Refusal(new ConfigError(lineNumber, lineText, reason));
    }

    private void require(boolean valid, String reason) throws Refusal {
        if (!valid) {
            throw refusal(reason);
        }
    }

    private void readLines(List<ConfigLines.Line> lines) throws Refusal {
        for (ConfigLines.Line line : lines) {
            lineNumber = line.number();
            lineText = line.text();
            List<String> words = line.isDirective() ? Words.split(line.text()) : List.of();
            if (words == null) {
                throw refusal("Unbalanced quotes in configuration line");
            }
            if (!words.isEmpty()) {
                applyLine(words);
            }
        }
    }

    private void applyLine(List<String> words) throws Refusal {
        String name = ByteText.lower(words.getFirst());
        List<String> values = List.copyOf(words.subList(1, words.size()));
        Directive directive = Directives.find(name);
        // Of Vedette's own directives, only these apply to a sentinel.
        boolean applies = name.equals("tls-library") || name.equals("voter-election-timeout");
        if (directive != null && (!Directives.OWN.contains(name) || applies)) {
            applyDirective(directive, directive.split(values));
            return;
        }
        if (Directives.OBSOLETE.contains(name) && values.size() == 1) {
            return;
        }
        switch (name) {
            case "include" -> {
                require(values.size() == 1, BAD_DIRECTIVE);
                include(values.getFirst());
            }
            case "rename-command" -> {
                require(values.size() == 2, BAD_DIRECTIVE);
                renamedCommands.put(values.get(0).toLowerCase(Locale.ROOT), values.get(1));
            }
            case "user" -> {
                require(!values.isEmpty(), BAD_DIRECTIVE);
                addUser(values);
            }
            case "loadmodule" -> throw refusal("Can't load module " + lineText + ": Redis modules are not supported");
            case "sentinel" -> {
                if (!values.isEmpty()) {
                    queue(new SentinelLine(values, lineNumber, lineText, depth > 0));
                }
            }
            default ->
                throw refusal(
                        name.contains(".") && values.isEmpty()
                                ? "Module config specified without value"
                                : BAD_DIRECTIVE);
        }
    }

    private void applyDirective(Directive directive, List<String> given) throws Refusal {
        List<String> values = given;
        boolean isDir = directive.name().equals("dir");
        if (directive.readLine(values, isDir ? directory : directive.defaultValue())
                instanceof ParsedValue.Refused refused) {
            throw refusal(refused.reason());
        }
        if (isDir) {
            directory = BytePath.resolve(directory, values.getFirst()).normalize();
            values = List.of(BytePath.text(directory));
        }
        directives.put(directive.name(), values);
        if (depth > 0) {
            included.add(directive.name());
        } else {
            included.remove(directive.name());
        }
    }

    /** Records a user declaration. Duplicates are errors, except that the main file may override an included file. */
    private void addUser(List<String> words) throws Refusal {
        String name = words.getFirst();
        if ((depth > 0 ? includedUsers : ownUsers).putIfAbsent(name, words) != null) {
            throw refusal("Error in user declaration '" + name
                    + "': Duplicate user found. A user can only be defined once in config files");
        }
    }

    private void include(String pattern) throws Refusal {
        List<Path> files = PathGlob.isPattern(pattern)
                ? PathGlob.files(directory, pattern)
                : List.of(BytePath.resolve(directory, pattern));
        if (depth >= INCLUDE_DEPTH_MAX) {
            throw new Refusal(new ConfigError(0, "", "include directives nested too deeply"));
        }
        depth++;
        for (Path file : files) {
            try {
                readLines(ConfigLines.read(file));
            } catch (IOException unreadable) {
                throw new Refusal(cannotOpen(file, unreadable));
            }
        }
        depth--;
    }

    private static ConfigError cannotOpen(Path file, IOException why) {
        String reason = Files.exists(file) ? String.valueOf(why.getMessage()) : "No such file or directory";
        return new ConfigError(0, "", "Fatal error, can't open config file '" + BytePath.text(file) + "': " + reason);
    }

    private void queue(SentinelLine line) {
        String option = ByteText.lower(line.words.getFirst());
        if (option.equals("monitor")) {
            monitors.add(line);
        } else if (BEFORE_MASTERS.contains(option)) {
            forAll.add(line);
        } else {
            forMasters.add(line);
        }
    }

    private void applySentinelLine(SentinelLine line) throws Refusal {
        List<String> words = line.words;
        lineNumber = line.number;
        lineText = line.text;
        lineIsIncluded = line.included;
        String option = ByteText.lower(words.getFirst());
        List<String> values = words.subList(1, words.size());
        switch (values.size()) {
            case 1 -> applyGlobal(option, values.getFirst());
            case 2 -> {
                require(MASTER_OPTIONS.contains(option), UNRECOGNIZED);
                master(values).apply(option, values.get(1));
            }
            case 3 -> {
                switch (option) {
                    case "known-replica", "known-slave" -> addReplica(master(values), address(values));
                    case "known-sentinel" -> {} // The old form without a run ID is ignored.
                    case "rename-command" -> master(values).rename(values.get(1), values.get(2));
                    default -> throw refusal(UNRECOGNIZED);
                }
            }
            case 4 -> {
                switch (option) {
                    case "monitor" -> monitor(values);
                    case "known-sentinel" -> addSentinel(master(values), address(values), values.get(3));
                    default -> throw refusal(UNRECOGNIZED);
                }
            }
            default -> throw refusal(UNRECOGNIZED);
        }
        // An included file may be more private than the main one, so a rewrite does not copy its passwords.
        if (line.included && (option.equals("auth-pass") || option.equals("sentinel-pass"))) {
            String start = ConfigRewrite.line(option, values.subList(0, values.size() - 1))
                            .strip() + " ";
            included.removeIf(overridden -> overridden.startsWith(start));
            included.add(ConfigRewrite.line(option, values));
        }
    }

    private void applyGlobal(String option, String value) throws Refusal {
        switch (option) {
            case "myid" -> {
                require(value.length() == RUN_ID_LENGTH, "Malformed Sentinel id in myid option.");
                myId = value;
            }
            case "current-epoch" -> currentEpoch = Math.max(currentEpoch, leadingNumber(value));
            case "announce-ip" -> announceIp = value;
            case "announce-port" -> announcePort = (int) leadingNumber(value);
            case "sentinel-user" -> sentinelUser = value.isEmpty() ? sentinelUser : value;
            case "sentinel-pass" -> sentinelPass = value.isEmpty() ? sentinelPass : value;
            case "deny-scripts-reconfig" ->
                denyScriptsReconfig = yesOrNo(value, "Please specify yes or no for the deny-scripts-reconfig options.");
            case "resolve-hostnames" ->
                resolveHostnames = yesOrNo(value, "Please specify yes or no for the resolve-hostnames option.");
            case "announce-hostnames" ->
                announceHostnames = yesOrNo(value, "Please specify yes or no for the announce-hostnames option.");
            default -> throw refusal(UNRECOGNIZED);
        }
    }

    private void monitor(List<String> values) throws Refusal {
        String name = values.get(0);
        int quorum = (int) leadingNumber(values.get(3));
        require(quorum > 0, "Quorum must be 1 or greater.");
        HostPort address = address(values);
        @Nullable MasterDraft before = masters.get(name);
        require(before == null || before.included != lineIsIncluded, "Duplicate master name.");
        masters.put(name, new MasterDraft(name, address, quorum, lineIsIncluded));
    }

    /** Returns the master that the first value names. */
    private MasterDraft master(List<String> values) throws Refusal {
        @Nullable MasterDraft master = masters.get(values.getFirst());
        if (master == null) {
            throw refusal("No such master with specified name.");
        }
        return master;
    }

    /** Parses the host and port that follow the master's name. */
    private HostPort address(List<String> values) throws Refusal {
        String host = values.get(1);
        long port = leadingNumber(values.get(2));
        require(port >= 0 && port <= 65535, "Invalid port number.");
        require(resolveHostnames || HostPort.isIp(host), "Can't resolve instance hostname.");
        return new HostPort(host, (int) port);
    }

    /** Unlike Redis, accepts a repeated replica, because earlier releases could write one. */
    private static void addReplica(MasterDraft master, HostPort address) {
        master.replicas.remove(address);
        master.replicas.add(address);
    }

    private void addSentinel(MasterDraft master, HostPort address, String runId) throws Refusal {
        require(!master.isRepeated(runId), "Duplicate runid for sentinel.");
        master.sentinels.removeIf(known -> known.runId().equals(runId));
        master.sentinels.add(new KnownSentinel(address, runId));
    }

    private boolean yesOrNo(String value, String error) throws Refusal {
        require(value.equalsIgnoreCase("yes") || value.equalsIgnoreCase("no"), error);
        return value.equalsIgnoreCase("yes");
    }

    /** Parses a leading integer like C's atoi: returns 0 if there are no digits. Saturates on overflow. */
    private static long leadingNumber(String text) {
        String number = text.strip();
        boolean negative = number.startsWith("-");
        long value = 0;
        for (int i = negative || number.startsWith("+") ? 1 : 0; i < number.length(); i++) {
            int digit = Character.digit(number.charAt(i), 10);
            if (digit < 0) {
                break;
            }
            value = value > (Long.MAX_VALUE - 9) / 10 ? Long.MAX_VALUE : value * 10 + digit;
        }
        return negative ? -value : value;
    }

    /** Collects one master's options during parsing. */
    private final class MasterDraft {

        private final String name;
        private final HostPort address;
        private final int quorum;
        private final boolean included;
        private final Set<Object> seenInIncluded = new HashSet<>();
        private final Set<Object> seenInMainFile = new HashSet<>();
        private long downAfterMillis = SentinelSettings.DEFAULT_DOWN_AFTER_MILLIS;
        private long failoverTimeoutMillis = SentinelSettings.DEFAULT_FAILOVER_TIMEOUT_MILLIS;
        private int parallelSyncs = SentinelSettings.DEFAULT_PARALLEL_SYNCS;
        private @Nullable String notificationScript;
        private @Nullable String clientReconfigScript;
        private @Nullable String authUser;
        private @Nullable String authPass;
        private long rebootDownAfterMillis;
        private long hintMillis;
        private boolean failoverEmptied = true;
        private long configEpoch;
        private long leaderEpoch;
        private final List<HostPort> replicas = new ArrayList<>();
        private final List<KnownSentinel> sentinels = new ArrayList<>();
        private final Map<String, String> renames = new LinkedHashMap<>();

        MasterDraft(String name, HostPort address, int quorum, boolean included) {
            this.name = name;
            this.address = address;
            this.quorum = quorum;
            this.included = included;
        }

        void apply(String option, String value) throws Refusal {
            switch (option) {
                case "down-after-milliseconds" -> downAfterMillis = positiveMillis(value);
                case "failover-timeout" -> failoverTimeoutMillis = positiveMillis(value);
                case "master-reboot-down-after-period", "primary-reboot-down-after-period" ->
                    rebootDownAfterMillis = millis(value);
                case "down-after-hint-milliseconds" -> hintMillis = millis(value);
                case "failover-emptied-master" -> failoverEmptied = yesOrNo(value, "argument must be 'yes' or 'no'");
                case "parallel-syncs" -> parallelSyncs = (int) leadingNumber(value);
                case "notification-script" -> notificationScript = script(value, "Notification");
                case "client-reconfig-script" -> clientReconfigScript = script(value, "Client reconfiguration");
                case "auth-pass" -> authPass = value;
                case "auth-user" -> authUser = value;
                case "config-epoch" -> {
                    configEpoch = leadingNumber(value);
                    currentEpoch = Math.max(currentEpoch, configEpoch);
                }
                case "leader-epoch" -> leaderEpoch = leadingNumber(value);
                default -> throw refusal(UNRECOGNIZED);
            }
        }

        private long positiveMillis(String value) throws Refusal {
            require(leadingNumber(value) > 0, "negative or zero time parameter.");
            return leadingNumber(value);
        }

        private long millis(String value) throws Refusal {
            require(leadingNumber(value) >= 0, "negative time parameter.");
            return leadingNumber(value);
        }

        private String script(String path, String kind) throws Refusal {
            require(
                    Files.isExecutable(BytePath.resolve(directory, path)),
                    kind + " script seems non existing or non executable.");
            return path;
        }

        void rename(String from, String to) throws Refusal {
            if (isRepeated(List.of(ByteText.lower(from)))) {
                throw refusal("Same command renamed multiple times with rename-command.");
            }
            renames.put(ByteText.lower(from), to);
        }

        /**
         * Records an entry and returns true if it is a duplicate. The main file and the included files are tracked
         * separately, so an entry may appear in both.
         */
        private boolean isRepeated(Object entry) {
            return !(lineIsIncluded ? seenInIncluded : seenInMainFile).add(entry);
        }

        SentinelSettings.Master finish() {
            return new SentinelSettings.Master(
                    name,
                    address.host(),
                    address.port(),
                    new MasterSettings(
                            quorum,
                            downAfterMillis,
                            failoverTimeoutMillis,
                            parallelSyncs,
                            rebootDownAfterMillis,
                            hintMillis,
                            failoverEmptied,
                            notificationScript,
                            clientReconfigScript,
                            authUser,
                            authPass,
                            renames),
                    configEpoch,
                    leaderEpoch,
                    replicas,
                    sentinels);
        }
    }
}

package dev.vedette.commands;

import dev.vedette.file.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A command's arguments and deprecation details, for COMMAND DOCS. Parsed from {@code command-syntax.txt}, whose header
 * explains the notation.
 */
public final class CommandSyntax {

    private static final String FILE = "command-syntax.txt";
    private static final String REPLACED = "replaced since ";
    private static final Set<String> TYPES = Set.of("integer", "double", "pattern", "unix-time", "token");
    private static final String WORD_ENDS = " |[](){}";

    /** An argument or a group of arguments. Components that do not apply are null or -1. */
    public record Argument(
            String name,
            String type,
            int keySpec,
            @Nullable String token,
            @Nullable String since,
            @Nullable String deprecatedSince,
            List<String> flags,
            List<Argument> arguments) {}

    /** Lazy holder: the file is parsed on first use. */
    private static final class All {
        static final Map<String, CommandSyntax> BY_NAME = read();
    }

    private final String line;
    private int at;

    public final List<Argument> arguments;
    /** True for commands that are meant for other servers or for tests. */
    final boolean internal;

    final @Nullable String replacedSince;
    final @Nullable String replacedBy;

    CommandSyntax(String whole) {
        int remarkAt = whole.indexOf("  -- ");
        line = remarkAt < 0 ? whole : whole.substring(0, remarkAt);
        String remark = remarkAt < 0 ? "" : whole.substring(remarkAt + 5);
        internal = remark.equals("internal");
        if (remark.startsWith(REPLACED)) {
            String[] parts = remark.substring(REPLACED.length()).split(" by ", 2);
            replacedSince = parts[0];
            replacedBy = parts[1];
        } else {
            replacedSince = null;
            replacedBy = null;
        }
        arguments = list();
        if (at != line.length()) {
            throw invalid();
        }
    }

    /** Whether {@code command-syntax.txt} lists a command with this lower-case name. */
    public static boolean isDeclared(String name) {
        return All.BY_NAME.containsKey(name);
    }

    /** Returns the syntax of a command. Commands that only a sentinel has are not listed, and get an empty one. */
    public static CommandSyntax of(CommandSpec<?> command) {
        String declared = command.syntax();
        return declared != null
                ? new CommandSyntax(declared)
                : Objects.requireNonNullElseGet(All.BY_NAME.get(command.fullName()), () -> new CommandSyntax(""));
    }

    private static Map<String, CommandSyntax> read() {
        Map<String, CommandSyntax> read = new HashMap<>();
        for (String line : Resources.lines(CommandSyntax.class, FILE)) {
            int end = (line + " ").indexOf(' ');
            read.put(line.substring(0, end), new CommandSyntax(line.substring(end)));
        }
        return read;
    }

    // ------------------------------------------------------------------ parsing

    private char next() {
        return at < line.length() ? line.charAt(at) : 0;
    }

    private void skip(char closing) {
        if (next() != closing) {
            throw invalid();
        }
        at++;
    }

    private IllegalStateException invalid() {
        return new IllegalStateException(FILE + ", at " + at + ": " + line);
    }

    /** Parses arguments up to the end of the enclosing group. */
    private List<Argument> list() {
        List<Argument> list = new ArrayList<>();
        while (true) {
            while (next() == ' ' || next() == '|') {
                at++;
            }
            if (next() == 0 || next() == ')' || next() == '}') {
                return List.copyOf(list);
            }
            list.add(argument());
        }
    }

    private Argument argument() {
        boolean optional = next() == '[';
        at += optional ? 1 : 0;
        String word = word();
        List<Argument> inner = List.of();
        String type = null;
        if (next() == '(' || next() == '{') {
            type = next() == '(' ? "oneof" : "block";
            at++;
            inner = list();
            skip(type.equals("oneof") ? ')' : '}');
        }
        String suffix = type == null ? "" : word();
        if (optional) {
            skip(']');
        }
        return type == null ? single(word, optional) : group(word, type, inner, suffix, optional);
    }

    private String word() {
        int start = at;
        while (at < line.length() && WORD_ENDS.indexOf(line.charAt(at)) < 0) {
            at++;
        }
        return line.substring(start, at);
    }

    private static Argument group(String word, String type, List<Argument> inner, String suffix, boolean optional) {
        Marks marks = new Marks(suffix, optional);
        int equals = word.indexOf('=');
        return new Argument(
                word.substring(equals + 1),
                type,
                -1,
                equals < 0 ? null : word.substring(0, equals),
                marks.since,
                marks.deprecatedSince,
                marks.flags,
                inner);
    }

    private static Argument single(String word, boolean optional) {
        Marks marks = new Marks(word, optional);
        String rest = marks.rest;
        int equals = rest.lastIndexOf('=');
        String token = equals < 0 ? null : rest.substring(0, equals);
        String name = rest.substring(equals + 1);
        String type = "string";
        int keySpec = -1;
        int hash = name.indexOf('#');
        if (hash >= 0) {
            type = "key";
            keySpec = Integer.parseInt(name.substring(hash + 1));
            name = name.substring(0, hash);
        }
        int colon = name.lastIndexOf(':');
        if (colon >= 0 && TYPES.contains(name.substring(colon + 1))) {
            type = name.substring(colon + 1);
            name = name.substring(0, colon);
        } else if (hash < 0 && token == null && name.equals(name.toUpperCase(Locale.ROOT))) {
            type = "token";
            token = name;
            name = name.toLowerCase(Locale.ROOT);
        }
        return new Argument(
                name,
                type.equals("token") ? "pure-token" : type,
                keySpec,
                token,
                marks.since,
                marks.deprecatedSince,
                marks.flags,
                List.of());
    }

    /** The suffix of a token that marks repetition and versions, such as {@code ++@6.2.0}. */
    private static final class Marks {
        final String rest;
        final @Nullable String since;
        final @Nullable String deprecatedSince;
        final List<String> flags = new ArrayList<>();

        Marks(String word, boolean optional) {
            String[] deprecated = word.split("!", 2);
            String[] versioned = deprecated[0].split("@", 2);
            deprecatedSince = deprecated.length > 1 ? deprecated[1] : null;
            since = versioned.length > 1 ? versioned[1] : null;
            boolean multiple = versioned[0].endsWith("+");
            boolean multipleToken = versioned[0].endsWith("++");
            rest = versioned[0].substring(0, versioned[0].length() - (multipleToken ? 2 : multiple ? 1 : 0));
            if (optional) {
                flags.add("optional");
            }
            if (multiple) {
                flags.add("multiple");
            }
            if (multipleToken) {
                flags.add("multiple_token");
            }
        }
    }
}

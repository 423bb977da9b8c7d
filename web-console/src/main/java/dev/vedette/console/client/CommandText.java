package dev.vedette.console.client;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats a command as one line. Its arguments have one byte per char, and any passwords must already be redacted. */
public final class CommandText {

    /** In the audit log, longer arguments are truncated unless they are keys. */
    public static final int AUDITED_BYTES_MAX = 128;

    private static final int WORDS_MAX = 32;
    private static final int WORD_BYTES_MAX = 160;

    private CommandText() {}

    /** Formats a command for display, with limited length. */
    public static String of(List<String> command) {
        return command.stream()
                .limit(WORDS_MAX)
                .map(word -> quoted(Escapes.abbreviated(word, WORD_BYTES_MAX)))
                .collect(Collectors.joining(" ", "", command.size() > WORDS_MAX ? " …" : ""));
    }

    /** Formats a command for the audit log. It must have no key, or have it as the first argument. */
    public static String audited(List<String> command) {
        return audited(command, index -> index == 1);
    }

    /** Formats every argument for the audit log. The size of a request limits the length. */
    public static String audited(List<String> command, IntPredicate isKey) {
        return IntStream.range(0, command.size())
                .mapToObj(index -> {
                    String word = command.get(index);
                    return isKey.test(index) || word.length() <= AUDITED_BYTES_MAX
                            ? Escapes.line(word)
                            : Escapes.abbreviated(word, AUDITED_BYTES_MAX) + " (" + word.length() + " bytes)";
                })
                .map(CommandText::quoted)
                .collect(Collectors.joining(" "));
    }

    private static String quoted(String text) {
        boolean bare = !text.isEmpty() && text.chars().noneMatch(c -> " \"'\\".indexOf(c) >= 0);
        return bare ? text : '"' + text.replace("\"", "\\\"") + '"';
    }
}

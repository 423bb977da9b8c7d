package dev.vedette.syntax;

import java.util.List;
import java.util.Locale;

/**
 * Passes arbitrary bytes as process arguments. {@code ProcessBuilder} encodes arguments with the process locale, so a
 * command with non-ASCII bytes is wrapped in a shell script that decodes octal escapes and then calls {@code exec}.
 * Without it, {@code daemonize yes} would change a Latin-1 password or path on the command line.
 */
public final class ProcessWords {

    private ProcessWords() {}

    /** Returns an ASCII-only command line that runs the given command. */
    public static List<String> of(List<String> command) {
        if (command.stream().allMatch(ByteText::isAscii)) {
            return command;
        }
        StringBuilder script = new StringBuilder();
        StringBuilder last = new StringBuilder("exec");
        for (int i = 0; i < command.size(); i++) {
            // The appended x protects trailing newlines, which $() would strip.
            script.append("w%d=$(printf %%b '%s'x); w%d=${w%d%%x}; ".formatted(i, escape(command.get(i)), i, i));
            last.append(" \"$w").append(i).append('"');
        }
        return List.of("/bin/sh", "-c", script.append(last).toString());
    }

    private static String escape(String word) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < word.length(); i++) {
            escaped.append(String.format(Locale.ROOT, "\\0%03o", (int) word.charAt(i)));
        }
        return escaped.toString();
    }
}

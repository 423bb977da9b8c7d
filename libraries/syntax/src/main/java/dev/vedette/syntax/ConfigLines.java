package dev.vedette.syntax;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a configuration file into lines. Accepts LF, CRLF and CR line endings, an unterminated last line, a UTF-8 byte
 * order mark and any ASCII-compatible encoding. Rejects UTF-16 and NUL bytes with a specific error, because a NUL would
 * silently truncate its line.
 */
public final class ConfigLines {

    /**
     * One line of a file.
     *
     * @param number the 1-based line number, for error messages
     * @param text the line without leading and trailing whitespace
     */
    public record Line(int number, String text) {

        /** Returns true if the line is neither empty nor a comment. */
        public boolean isDirective() {
            return !text.isEmpty() && text.charAt(0) != '#';
        }
    }

    /** The maximum file size. It stops the read of an endless file such as /dev/zero. */
    private static final int BYTES_MAX = 64 << 20;

    private ConfigLines() {}

    /**
     * Reads a file and splits it into lines.
     *
     * @throws UnreadableTextException if the file is too large, is UTF-16 or contains a NUL byte
     */
    public static List<Line> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new UnreadableTextException("longer than " + (BYTES_MAX >> 20) + " MiB");
            }
            return of(ByteText.of(new ConfigurationFile(file).recover(bytes)), 1);
        }
    }

    /**
     * Splits a text into lines. If the text ends with a line ending, the last line is empty.
     *
     * @param firstNumber the number of the first line, for text that continues another text
     */
    public static List<Line> of(String text, int firstNumber) throws UnreadableTextException {
        refuseWideText(text, firstNumber);
        int from = text.startsWith("\u00ef\u00bb\u00bf") ? 3 : 0;
        char lineEnd = text.indexOf('\n') < 0 ? '\r' : '\n';
        List<Line> lines = new ArrayList<>();
        int number = firstNumber;
        while (true) {
            int end = text.indexOf(lineEnd, from);
            lines.add(new Line(number++, trim(text, from, end < 0 ? text.length() : end)));
            if (end < 0) {
                return lines;
            }
            from = end + 1;
        }
    }

    private static void refuseWideText(String text, int firstNumber) throws UnreadableTextException {
        int zero = text.indexOf('\0');
        if (text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff") || (zero >= 0 && zero < 2)) {
            throw new UnreadableTextException("line " + firstNumber + " looks like UTF-16; save the file as UTF-8");
        }
        if (zero >= 0) {
            long lineEnds =
                    text.substring(0, zero).chars().filter(c -> c == '\n').count();
            throw new UnreadableTextException("line " + (firstNumber + lineEnds) + " contains a NUL byte");
        }
    }

    private static String trim(String text, int start, int end) {
        int from = start;
        int to = end;
        while (from < to && isTrimmed(text.charAt(from))) {
            from++;
        }
        while (to > from && isTrimmed(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isTrimmed(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}

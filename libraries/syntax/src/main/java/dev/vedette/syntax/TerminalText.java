package dev.vedette.syntax;

import java.util.HexFormat;

/** Makes text from a server or a user safe to print: no part of it can move the cursor, change a terminal's state or reorder a line. */
public final class TerminalText {

    private TerminalText() {}

    /**
     * Replaces control characters and bidirectional overrides by backslash escapes, and keeps tabs and line ends. JSON stays valid, because
     * the characters that it may contain get JSON's escape.
     */
    public static String escape(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isControl(c) || c == '\n' || c == '\t' || text.startsWith("\r\n", i)) {
                safe.append(c);
            } else if (c < ' ') {
                Quoting.escape(safe, new byte[] {(byte) c}, 0, 1);
            } else {
                safe.append('\\').append('u').append(HexFormat.of().toHexDigits(c));
            }
        }
        return safe.toString();
    }

    /** Like {@link #escape}, for text that must stay on one line, such as a cell of a table. */
    public static String escapeLine(String text) {
        return escape(text.replace("\n", "\\n").replace("\t", "\\t"));
    }

    private static boolean isControl(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}

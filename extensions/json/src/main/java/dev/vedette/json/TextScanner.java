package dev.vedette.json;

/** Finds the ends of values in canonical text, which is valid and has no whitespace between tokens. */
final class TextScanner {

    static final int UNICODE_ESCAPE_BYTES = 6;

    private TextScanner() {}

    /** Returns the offset after the string whose opening quote is at {@code from}. */
    static int stringEnd(byte[] text, int from) {
        int at = from + 1;
        for (byte b; (b = text[at]) != '"'; ) {
            at += b == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    /** Returns the offset after the value at {@code from}. The value ends at {@code end} at the latest. */
    static int valueEnd(byte[] text, int from, int end) {
        byte first = text[from];
        if (first == '"') {
            return stringEnd(text, from);
        }
        if (first == '{' || first == '[') {
            return containerEnd(text, from);
        }
        int at = from + 1;
        while (at < end && text[at] != ',' && text[at] != ']' && text[at] != '}') {
            at++;
        }
        return at;
    }

    private static int containerEnd(byte[] text, int from) {
        int depth = 0;
        int at = from;
        while (true) {
            byte b = text[at];
            at = b == '"' ? stringEnd(text, at) : at + 1;
            if (b == '{' || b == '[') {
                depth++;
            } else if ((b == '}' || b == ']') && --depth == 0) {
                return at;
            }
        }
    }

    /**
     * Returns the offset of a string's closing quote, or of a boundary between its characters after about {@code length} bytes.
     * The text need not be canonical or valid.
     */
    static int pieceEnd(byte[] text, int from, int end, int length) {
        int at = from;
        int pairMiddle = -1;
        while (at < end && text[at] != '"') {
            int excess = at - from - length;
            if (excess >= 0 && (excess >= UNICODE_ESCAPE_BYTES || (at != pairMiddle && (text[at] & 0xc0) != 0x80))) {
                break;
            }
            if (text[at] != '\\') {
                at++;
            } else if (at + UNICODE_ESCAPE_BYTES <= end && text[at + 1] == 'u') {
                boolean highSurrogate = "dD".indexOf(text[at + 2]) >= 0 && "89abAB".indexOf(text[at + 3]) >= 0;
                at += UNICODE_ESCAPE_BYTES;
                pairMiddle = highSurrogate ? at : -1;
            } else {
                at += 2;
            }
        }
        return Math.min(at, end);
    }
}

package dev.vedette.json;

/** Finds the ends of values in canonical text, which is valid and has no whitespace between tokens. */
final class TextScanner {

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
}

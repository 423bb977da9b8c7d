package dev.vedette.socket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A reply exactly as the server spelled it. Decoders for programs turn doubles into numbers and status lines into UTF-8 text,
 * which loses what a command-line client has to print.
 *
 * @param type the RESP3 type byte; RESP2's nulls become {@code _}, and a bulk error becomes {@code -}
 * @param text a scalar's content, one byte per char
 * @param elements an aggregate's elements; for a map, alternating keys and values
 */
public record Frame(char type, String text, List<Frame> elements) {

    private static final Frame NIL = new Frame('_', "", List.of());
    private static final int NESTING_MAX = 1000;

    /** Reads one reply and skips its attributes. Blocks. */
    public static Frame read(InputStream in) throws IOException {
        return read(in, 0);
    }

    private static Frame read(InputStream in, int depth) throws IOException {
        if (depth > NESTING_MAX) {
            throw new IOException("the reply is nested deeper than " + NESTING_MAX);
        }
        char type = next(in);
        return switch (type) {
            case '+', '-', ':', ',', '#', '(', '_' -> new Frame(type, line(in), List.of());
            case '$', '=', '!' -> bulk(type, in);
            case '*', '~', '>', '%' -> aggregate(type, in, depth);
            case '|' -> {
                aggregate('%', in, depth);
                yield read(in, depth + 1);
            }
            default -> throw invalid();
        };
    }

    private static Frame bulk(char type, InputStream in) throws IOException {
        int length = length(in);
        if (length < 0) {
            return NIL;
        }
        String text = new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
        int prefix = type == '=' ? "txt:".length() : 0;
        if (!line(in).isEmpty() || length < prefix) {
            throw invalid();
        }
        return new Frame(type == '!' ? '-' : type, text.substring(prefix), List.of());
    }

    private static Frame aggregate(char type, InputStream in, int depth) throws IOException {
        long count = length(in) * (type == '%' ? 2L : 1L);
        List<Frame> elements = new ArrayList<>();
        while (elements.size() < count) {
            elements.add(read(in, depth + 1));
        }
        return count < 0 ? NIL : new Frame(type, "", elements);
    }

    private static int length(InputStream in) throws IOException {
        try {
            return Integer.parseInt(line(in));
        } catch (NumberFormatException notANumber) {
            throw invalid();
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (char c = next(in); c != '\n' || line.isEmpty() || line.charAt(line.length() - 1) != '\r'; c = next(in)) {
            line.append(c);
        }
        return line.substring(0, line.length() - 1);
    }

    private static char next(InputStream in) throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException("the reply is incomplete");
        }
        return (char) next;
    }

    private static IOException invalid() {
        return new IOException("the reply is not in the Redis protocol");
    }

    public boolean isError() {
        return type == '-';
    }

    public boolean isNil() {
        return type == '_';
    }

    public boolean isPush() {
        return type == '>';
    }

    /** Returns the text of an element, or an empty string if there is none. */
    public String textAt(int index) {
        return index < elements.size() ? elements.get(index).text : "";
    }

    /** Returns a value from alternating names and values, or an empty string if there is none. */
    public String field(String name) {
        for (int i = 0; i < elements.size(); i += 2) {
            if (textAt(i).equals(name)) {
                return textAt(i + 1);
            }
        }
        return "";
    }
}

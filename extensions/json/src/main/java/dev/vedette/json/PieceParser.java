package dev.vedette.json;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Parses text of any length through a small window. Cuts large containers between entries, and long strings between
 * characters. Each piece gets brackets or quotes of its own, and {@link TextParser} checks and converts it.
 */
final class PieceParser {

    /** A text up to this length is parsed at once. */
    static final int UNSPLIT_BYTES_MAX = 256 << 10;

    private static final int LOOKAHEAD_BYTES_MIN = 256;
    private static final int LOOKAHEAD_BYTES_MAX = 30 << 10;
    private static final int END = -1;

    private final InputStream in;
    private final Draft draft;
    /** False to discard the content of containers and strings. */
    private final boolean builds;

    private final byte[] window = new byte[4 * LOOKAHEAD_BYTES_MAX];
    private final TextBuffer piece = new TextBuffer(LOOKAHEAD_BYTES_MAX + 2);
    /** The offset of the window in the input. */
    private long windowOffset;

    private int at;
    private int end;
    private boolean exhausted;
    private int deepest;

    private PieceParser(InputStream in, Draft draft, boolean builds) {
        this.in = in;
        this.draft = draft;
        this.builds = builds;
    }

    static CanonicalWriter.Parsed parse(InputStream in, Draft draft) throws IOException {
        return new PieceParser(in, draft, true).document();
    }

    /** Refuses the same texts as {@link #parse}, without building the document. */
    static void check(InputStream in, Draft draft) throws IOException {
        new PieceParser(in, draft, false).document();
    }

    private CanonicalWriter.Parsed document() throws IOException {
        Node value = value(0);
        if (peekToken() != END) {
            throw unexpected();
        }
        draft.budget.checkGrowth(0, value.textLength());
        return new CanonicalWriter.Parsed(value, deepest);
    }

    /** Parses a value that has {@code depth} containers around it. */
    private Node value(int depth) throws IOException {
        return switch (peekToken()) {
            case '{' -> Containers.withoutDuplicates(container(true, depth), draft);
            case '[' -> container(false, depth);
            case '"' -> string();
            default -> scalar();
        };
    }

    private Node container(boolean object, int depth) throws IOException {
        reach(depth + 1);
        long start = windowOffset + at++;
        char closing = object ? '}' : ']';
        ContainerBuilder result = new ContainerBuilder(object ? Packed.EMPTY_OBJECT : Packed.EMPTY_ARRAY, draft);
        if (peekToken() != closing) {
            do {
                peekToken();
                // A fixed lookahead would scan the same bytes again for each level of nesting.
                int to = entriesEnd(Math.clamp(windowOffset + at - start, LOOKAHEAD_BYTES_MIN, LOOKAHEAD_BYTES_MAX));
                if (to > at) {
                    addEntries(takePiece(object ? '{' : '[', to, closing), depth, result);
                } else {
                    addEntry(object, depth, result);
                }
            } while (accept(','));
        }
        expect(closing);
        return result.finish();
    }

    private void addEntry(boolean object, int depth, ContainerBuilder result) throws IOException {
        Packed name = object ? name() : null;
        Node value = value(depth + 1);
        if (builds) {
            result.add(name, value);
        }
    }

    private void addEntries(CanonicalWriter.Parsed entries, int depth, ContainerBuilder result) {
        reach(depth + entries.depth());
        for (Cursor entry = Cursor.of(entries.node()); builds && entry.next(); ) {
            result.add(entry.nameOrNull(), ContainerBuilder.index(entry.value().flatten(), draft));
        }
    }

    /** Returns the end of the current container's last entry that is complete within the lookahead, or {@link #at}. */
    private int entriesEnd(int lookahead) {
        int limit = Math.min(end, at + lookahead);
        int last = at;
        int depth = 0;
        int i = at;
        while (i < limit) {
            byte b = window[i++];
            if (b == '"') {
                while (i < limit && window[i] != '"') {
                    i += window[i] == '\\' ? 2 : 1;
                }
                i++;
            } else if (b == '{' || b == '[') {
                depth++;
            } else if ((b == '}' || b == ']') && --depth < 0) {
                return i - 1;
            } else if (b == ',' && depth == 0) {
                last = i - 1;
            }
        }
        return last;
    }

    private Packed name() throws IOException {
        Packed name = string().flatten();
        expect(':');
        return name;
    }

    private Node string() throws IOException {
        expect('"');
        LongString.Builder result = new LongString.Builder(stringPiece(), draft);
        while (at < end && window[at] != '"') {
            result.add(stringPiece());
        }
        expect('"');
        return result.finish();
    }

    private Node stringPiece() throws IOException {
        fill();
        Node text = takePiece('"', TextScanner.pieceEnd(window, at, end, LongString.PAGE_BYTES), '"')
                .node();
        return builds ? text : Strings.quote("");
    }

    private Node scalar() {
        int from = at;
        while (at < end && ",]} \t\r\n".indexOf(window[at]) < 0) {
            at++;
        }
        return TextParser.canonical(Arrays.copyOfRange(window, from, at), 0, at - from, draft.budget)
                .node();
    }

    /** Parses the input up to an offset in the window. The result is valid until the next call. */
    private CanonicalWriter.Parsed takePiece(char opening, int to, char closing) {
        piece.length = 0;
        piece.add(opening);
        piece.add(window, at, to);
        piece.add(closing);
        at = to;
        return TextParser.canonical(piece.bytes, 0, piece.length, draft.budget);
    }

    private void reach(int depth) {
        draft.budget.checkDepth(depth);
        deepest = Math.max(deepest, depth);
    }

    private boolean accept(char token) throws IOException {
        boolean found = peekToken() == token;
        at += found ? 1 : 0;
        return found;
    }

    private void expect(char token) throws IOException {
        if (!accept(token)) {
            throw unexpected();
        }
    }

    private Refusal unexpected() {
        return new Refusal("invalid JSON at offset " + (windowOffset + at));
    }

    /** Skips whitespace, and returns the next byte or {@link #END}. */
    private int peekToken() throws IOException {
        fill();
        while (at < end && " \t\r\n".indexOf(window[at]) >= 0) {
            at++;
            fill();
        }
        return at < end ? window[at] & 0xff : END;
    }

    /** Ensures that the window has the longest lookahead, or the rest of the input. */
    private void fill() throws IOException {
        if (end - at < LOOKAHEAD_BYTES_MAX && !exhausted) {
            System.arraycopy(window, at, window, 0, end - at);
            windowOffset += at;
            end -= at;
            at = 0;
            end += in.readNBytes(window, end, window.length - end);
            exhausted = end < window.length;
        }
    }
}

package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.store.extension.CommandWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes a large document as a series of commands, so that no argument exceeds the receiver's limits or its heap. */
final class DocumentRewriter {

    /** A document up to this length is written as one RESTORE, which is faster. */
    private static final int RESTORED_BYTES_MAX = 8 << 20;

    static final byte[] SET = "JSON.SET".getBytes(UTF_8);

    private static final byte[] ARRAPPEND = "JSON.ARRAPPEND".getBytes(UTF_8);
    private static final byte[] STRAPPEND = "JSON.STRAPPEND".getBytes(UTF_8);
    private static final Packed EMPTY_STRING = Strings.quote("");
    private static final int PIECE_BYTES = 256 << 10;
    private static final int ARGUMENTS_MAX = 1024;

    private final byte[] key;
    private final CommandWriter out;

    private DocumentRewriter(byte[] key, CommandWriter out) {
        this.key = key;
        this.out = out;
    }

    /** Returns false, without any output, if the document is small. */
    static boolean rewrite(byte[] key, JsonValue document, CommandWriter out) throws IOException {
        if (document.size() <= RESTORED_BYTES_MAX && document.size() <= out.payloadBytesMax() / 2) {
            return false;
        }
        new DocumentRewriter(key, out).set("$", document.root());
        return true;
    }

    /** Writes the commands that create the value at this path. */
    private void set(String path, Node value) throws IOException {
        out.command(SET, key, path.getBytes(UTF_8), initial(value));
        if (isLarge(value)) {
            fill(path, value);
        }
    }

    private static boolean isLarge(Node value) {
        return value.textLength() > PIECE_BYTES;
    }

    /** Returns a small value whole, and a large one without its content. */
    private static byte[] initial(Node value) {
        if (!isLarge(value)) {
            return value.toArray();
        }
        return switch (value.kind()) {
            case OBJECT -> Packed.EMPTY_OBJECT.bytes;
            case ARRAY -> Packed.EMPTY_ARRAY.bytes;
            default -> EMPTY_STRING.bytes;
        };
    }

    private void fill(String path, Node value) throws IOException {
        switch (value.kind()) {
            case OBJECT -> {
                // JSON.MERGE could add many members at once, but it drops nulls.
                for (Cursor member = Cursor.of(value); member.next(); ) {
                    set(Path.child(path, member), member.value());
                }
            }
            case ARRAY -> fillArray(path, value);
            default -> fillString(path, value);
        }
    }

    private void fillArray(String path, Node array) throws IOException {
        List<byte[]> start = List.of(ARRAPPEND, key, path.getBytes(UTF_8));
        List<byte[]> command = new ArrayList<>(start);
        long bytes = 0;
        int last = Containers.size(array) - 1;
        for (Cursor element = Cursor.of(array); element.next(); ) {
            Node value = element.value();
            command.add(initial(value));
            bytes += value.textLength();
            if (bytes > PIECE_BYTES || command.size() == ARGUMENTS_MAX || element.position() == last) {
                out.command(command.toArray(byte[][]::new));
                command = new ArrayList<>(start);
                bytes = 0;
            }
            if (isLarge(value)) {
                fill(Path.child(path, element), value);
            }
        }
    }

    private void fillString(String path, Node string) throws IOException {
        for (int next = 0; next < Strings.pieceCount(string); ) {
            TextBuffer text = new TextBuffer(0);
            text.add('"');
            while (next < Strings.pieceCount(string) && text.length < PIECE_BYTES) {
                Packed piece = Strings.piece(string, next++);
                text.add(piece.bytes, piece.from + 1, piece.to - 1);
            }
            text.add('"');
            out.command(STRAPPEND, key, path.getBytes(UTF_8), text.toPacked().toArray());
        }
    }
}

package dev.vedette.json;

import dev.vedette.store.extension.ReplyWriter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON text for a reply, with the whitespace of JSON.GET's options. A reply is printed twice: first without output,
 * to measure it and check its limits, and then straight to the client.
 */
final class Printer {

    private static final byte[] NONE = {};

    byte[] indent = NONE;
    byte[] newline = NONE;
    byte[] space = NONE;

    private final Budget budget;
    /** Null while measuring. */
    private @Nullable BulkSink out;

    private long measuredBytes;
    private int depth;
    /** Whether the innermost open container has no entry yet. */
    private boolean empty;

    Printer(Budget budget) {
        this.budget = budget;
    }

    /** Returns the length of the text that {@code content} prints. Call before the first {@link #reply}. */
    long measure(Consumer<Printer> content) {
        long before = measuredBytes;
        content.accept(this);
        return measuredBytes - before;
    }

    /** Writes one document's measured content as a bulk string. */
    void reply(ReplyWriter replies, long length, Consumer<Printer> content) {
        out = new BulkSink(replies);
        replies.beginBulk(length);
        content.accept(this);
        replies.endBulk();
    }

    void value(Node value) {
        if ((indent.length == 0 && newline.length == 0 && space.length == 0)
                || !value.kind().isContainer()) {
            write(value);
            return;
        }
        open(value.kind() == Kind.OBJECT);
        for (Cursor entry = Cursor.of(value); entry.next(); ) {
            if (out == null) {
                budget.spendBytes(entry.scannedBytes());
            }
            entry(entry.nameOrNull());
            value(entry.value());
        }
        close(value.kind() == Kind.OBJECT);
    }

    /** Writes the matched values as an array. */
    void array(List<Match> matches) {
        open(false);
        for (Match match : matches) {
            entry(null);
            value(match.node);
        }
        close(false);
    }

    void open(boolean object) {
        write(object ? '{' : '[');
        depth++;
        empty = true;
    }

    /** Starts an object's member, or an array's element if the name is null. */
    void entry(@Nullable Packed name) {
        if (!empty) {
            write(',');
        }
        empty = false;
        startLine();
        if (name != null) {
            write(name);
            write(':');
            write(space, 1);
        }
    }

    void close(boolean object) {
        depth--;
        if (!empty) {
            startLine();
        }
        empty = false;
        write(object ? '}' : ']');
    }

    private void startLine() {
        write(newline, 1);
        write(indent, depth);
    }

    private void write(Node value) {
        if (out == null) {
            count(value.textLength());
        } else {
            value.writeTo(out);
        }
    }

    private void write(char ascii) {
        if (out == null) {
            count(1);
        } else {
            out.add(ascii);
        }
    }

    private void write(byte[] whitespace, int times) {
        if (out == null) {
            count((long) times * whitespace.length);
            return;
        }
        for (int i = 0; i < times && whitespace.length > 0; i++) {
            out.add(whitespace, 0, whitespace.length);
        }
    }

    private void count(long bytes) {
        measuredBytes += bytes;
        budget.checkReply(measuredBytes);
    }
}

package dev.vedette.json;

import dev.vedette.store.extension.ReplyWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes JSON text for a reply, with the whitespace of JSON.GET's options, within the limit on reply size. */
final class Printer {

    private static final byte[] NONE = {};

    byte[] indent = NONE;
    byte[] newline = NONE;
    byte[] space = NONE;

    private final Budget budget;
    private final TextBuffer out = new TextBuffer(0);
    private int depth;
    /** Whether the innermost open container has no entry yet. */
    private boolean empty;

    Printer(Budget budget) {
        this.budget = budget;
    }

    private boolean isCompact() {
        return indent.length == 0 && newline.length == 0 && space.length == 0;
    }

    void value(Node value) {
        if (isCompact() || !value.kind().isContainer()) {
            reserve(value.textLength());
            value.writeTo(out);
            return;
        }
        open(value.kind() == Kind.OBJECT);
        for (Cursor entry = new Cursor(value); entry.next(); ) {
            budget.spendBytes(entry.scannedBytes());
            entry(entry.nameOrNull());
            value(entry.value());
        }
        close(value.kind() == Kind.OBJECT);
    }

    /** Writes the matched values as an array. */
    void array(List<Match> matches) {
        long length = 2;
        for (Match match : matches) {
            length += match.node.textLength() + 1;
        }
        reserve(length - Math.min(1, matches.size()));
        open(false);
        for (Match match : matches) {
            entry(null);
            value(match.node);
        }
        close(false);
    }

    void open(boolean object) {
        out.add(object ? '{' : '[');
        depth++;
        empty = true;
    }

    /** Starts an object's member, or an array's element if the name is null. */
    void entry(@Nullable Packed name) {
        if (!empty) {
            out.add(',');
        }
        empty = false;
        startLine();
        if (name != null) {
            reserve(name.length() + 1L + space.length);
            out.addName(name);
            out.add(space, 0, space.length);
        }
    }

    void close(boolean object) {
        depth--;
        if (!empty) {
            startLine();
        }
        empty = false;
        out.add(object ? '}' : ']');
    }

    private void startLine() {
        reserve(newline.length + (long) depth * indent.length);
        out.add(newline, 0, newline.length);
        for (int i = 0; i < depth && indent.length > 0; i++) {
            out.add(indent, 0, indent.length);
        }
    }

    private void reserve(long bytes) {
        budget.checkReply(out.length + bytes);
        out.ensure(bytes);
    }

    /** Returns the number of bytes written. */
    int length() {
        return out.length;
    }

    /** Writes a range of the text as a bulk string. */
    void reply(ReplyWriter replies, int from, int to) {
        replies.bulk(out.bytes, from, to - from);
    }
}

package dev.vedette.json;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Iterates over a container that is stored as plain text. */
final class TextCursor implements Cursor {

    private final Node container;
    private final boolean object;
    private final byte[] text;
    private final int start;
    private final int end;
    private int entryFrom;
    private int valueFrom;
    private int valueTo;
    private int position = -1;

    TextCursor(Node container) {
        this.container = container;
        Packed packed = container.flatten();
        object = packed.kind() == Kind.OBJECT;
        text = packed.bytes;
        start = packed.from;
        valueTo = start;
        end = packed.to - 1;
    }

    @Override
    public boolean next() {
        if (valueTo + 1 >= end) {
            return false;
        }
        entryFrom = valueTo + 1;
        valueFrom = object ? TextScanner.stringEnd(text, entryFrom) + 1 : entryFrom;
        valueTo = TextScanner.valueEnd(text, valueFrom, end);
        position++;
        return true;
    }

    @Override
    public void skipUntil(int wanted) {
        boolean more = true;
        while (more && position + 1 < wanted) {
            more = next();
        }
    }

    @Override
    public boolean advanceTo(Packed name) {
        while (next()) {
            if (valueFrom - 1 - entryFrom == name.length()
                    && Arrays.equals(text, entryFrom, valueFrom - 1, name.bytes, name.from, name.to)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public int position() {
        return position;
    }

    @Override
    public int scannedBytes() {
        return valueTo - entryFrom;
    }

    @Override
    public Packed name() {
        return new Packed(text, entryFrom, valueFrom - 1);
    }

    @Override
    public @Nullable Packed nameOrNull() {
        return object ? name() : null;
    }

    @Override
    public Node value() {
        // A match must not keep this cursor's copy of a slice on the heap.
        return container instanceof Slice slice
                ? Slice.of(slice.blob(), slice.from() + valueFrom, slice.from() + valueTo)
                : new Packed(text, valueFrom, valueTo);
    }

    /** Returns the container with another value in this entry, without scanning the following entries. */
    Packed withValue(Node value) {
        TextBuffer out = new TextBuffer(container.textLength() - (valueTo - valueFrom) + value.textLength());
        out.add(text, start, valueFrom);
        value.writeTo(out);
        out.add(text, valueTo, end + 1);
        return out.toPacked();
    }
}

package dev.vedette.json;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Iterates over the elements of an array or the members of an object. Call {@link #next} before the first entry. */
final class Cursor {

    private final boolean object;
    private @Nullable Rope rope;
    private int nextOrdinal;

    private byte[] text = Chunk.EMPTY.text;
    private Object[] references = Chunk.NO_REFERENCES;
    private int referencesSeen;
    private int end;
    private int entryFrom;
    private int valueFrom;
    private int valueTo = -1;
    private int position = -1;

    Cursor(Node container) {
        object = container.kind() == Kind.OBJECT;
        switch (container) {
            case Packed packed -> {
                text = packed.bytes;
                valueTo = packed.from;
                end = packed.to - 1;
            }
            case Indexed indexed -> rope = indexed.rope;
        }
    }

    /** Iterates over one chunk, whose first entry has the given position. */
    Cursor(Chunk chunk, boolean object, int firstPosition) {
        this.object = object;
        position = firstPosition - 1;
        load(chunk);
    }

    /** Returns a cursor whose next entry is the one at this position. */
    static Cursor before(Node container, int position) {
        Cursor cursor = new Cursor(container);
        if (cursor.rope != null) {
            Rope.Found found = cursor.rope.byPosition(position);
            cursor.nextOrdinal = found.ordinal();
            cursor.position = found.firstPosition() - 1;
        }
        boolean more = true;
        while (more && cursor.position + 1 < position) {
            more = cursor.next();
        }
        return cursor;
    }

    private void load(Chunk chunk) {
        text = chunk.text;
        references = chunk.references;
        referencesSeen = 0;
        valueTo = -1;
        end = text.length;
    }

    /** Advances to the next entry. Returns false if there is none. */
    boolean next() {
        while (valueTo + 1 >= end) {
            if (rope == null || nextOrdinal == rope.chunks) {
                return false;
            }
            load(rope.byOrdinal(nextOrdinal++).chunk());
        }
        entryFrom = valueTo + 1;
        valueFrom = object ? TextScanner.stringEnd(text, entryFrom) + 1 : entryFrom;
        valueTo = TextScanner.valueEnd(text, valueFrom, end);
        referencesSeen += text[valueFrom] == Chunk.REFERENCE ? 1 : 0;
        position++;
        return true;
    }

    /** Advances to the member with this name. Returns false if there is none. */
    boolean advanceTo(Packed name) {
        while (next()) {
            if (valueFrom - 1 - entryFrom == name.length()
                    && Arrays.equals(text, entryFrom, valueFrom - 1, name.bytes, name.from, name.to)) {
                return true;
            }
        }
        return false;
    }

    int position() {
        return position;
    }

    /** Returns the number of bytes that {@link #next} scanned for this entry. */
    int scannedBytes() {
        return valueTo - entryFrom;
    }

    /** Returns the name of an object's member. */
    Packed name() {
        return new Packed(text, entryFrom, valueFrom - 1);
    }

    /** Like {@link #name}, but returns null in an array. */
    @Nullable
    Packed nameOrNull() {
        return object ? name() : null;
    }

    Node value() {
        return text[valueFrom] == Chunk.REFERENCE
                ? Node.of(references[referencesSeen - 1])
                : new Packed(text, valueFrom, valueTo);
    }
}

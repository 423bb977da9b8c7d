package dev.vedette.json;

import org.jspecify.annotations.Nullable;

/** Builds an array or object entry by entry: packed while it is small, and indexed otherwise. */
final class ContainerBuilder {

    private final Draft draft;
    private final boolean object;
    private final TextBuffer text;
    private @Nullable ChunkBuilder chunks;

    /** Starts an empty container of the same kind as the model, with capacity for a similar size. */
    ContainerBuilder(Node model, Draft draft) {
        this.draft = draft;
        object = model.kind() == Kind.OBJECT;
        text = new TextBuffer(Math.min(model.textLength(), Packed.CONTAINER_BYTES_MAX) + 32);
        text.add(object ? '{' : '[');
    }

    /** Converts canonical text of any size into a node, in linear time. */
    static Node index(Packed text, Draft draft) {
        return text.length() <= Packed.CONTAINER_BYTES_MAX ? text : index(text.bytes, text.from, text.to, draft);
    }

    /** Converts the value that starts at {@code from} and ends at {@code end} at the latest. */
    private static Node index(byte[] text, int from, int end, Draft draft) {
        boolean object = text[from] == '{';
        if (!object && text[from] != '[') {
            Packed scalar = new Packed(text, from, TextScanner.valueEnd(text, from, end));
            return scalar.length() < LongString.BYTES_MIN ? scalar : new LongString.Builder(scalar, draft).finish();
        }
        if (text[from + 1] == (object ? '}' : ']')) {
            return new Packed(text, from, from + 2);
        }
        ChunkBuilder entries = null;
        int at = from;
        do {
            int entryFrom = at + 1;
            Packed name = object ? new Packed(text, entryFrom, TextScanner.stringEnd(text, entryFrom)) : null;
            int valueFrom = name == null ? entryFrom : name.to + 1;
            Node value = index(text, valueFrom, end, draft);
            at = valueFrom + (int) value.textLength();
            if (entries == null && at - from >= Packed.CONTAINER_BYTES_MAX) {
                entries = new ChunkBuilder(draft, ChunkBuilder.WEIGHT);
                entries.addAll(Cursor.of(new Packed(text, from, entryFrom)));
            }
            if (entries != null) {
                entries.add(name, value);
            }
        } while (text[at] == ',');
        return entries == null ? new Packed(text, from, at + 1) : Indexed.of(object, entries.finish(), draft);
    }

    /** Adds an object's member under a new name, or an array's element if the name is null. */
    void add(@Nullable Packed name, Node value) {
        if (chunks == null) {
            long entryLength = (name == null ? 0 : name.length() + 1) + value.textLength() + 1;
            if (text.length + entryLength <= Packed.CONTAINER_BYTES_MAX) {
                text.addName(name);
                value.writeTo(text);
                text.add(',');
                return;
            }
            text.close(object);
            chunks = new ChunkBuilder(draft, ChunkBuilder.WEIGHT);
            chunks.addAll(Cursor.of(text.toPacked()));
        }
        chunks.add(name, value);
    }

    /** Adds the cursor's remaining entries. */
    void addAll(Cursor source) {
        addUntil(source, Integer.MAX_VALUE);
    }

    /** Adds the cursor's remaining entries before this position. */
    void addUntil(Cursor source, int position) {
        while (source.position() + 1 < position && source.next()) {
            add(source.nameOrNull(), source.value());
        }
    }

    Node finish() {
        if (chunks != null) {
            return Indexed.of(object, chunks.finish(), draft);
        }
        text.close(object);
        return text.toPacked();
    }
}

package dev.vedette.json;

import org.jspecify.annotations.Nullable;

/** Iterates over {@link Chunk}s by their tables, without scanning or copying the values. */
final class ChunkCursor implements Cursor {

    private final boolean object;
    private @Nullable Rope rope;
    private int nextOrdinal;

    private Chunk chunk;
    private int position;
    private int entryFrom;
    private int textEnd;
    private int tableEnd;
    private int treesSeen;
    private boolean atTree;

    /** Iterates over one chunk, whose first entry has the given position. */
    ChunkCursor(Chunk chunk, boolean object, int firstPosition) {
        this.chunk = chunk;
        this.object = object;
        position = firstPosition - 1;
        tableEnd = chunk.textBytes;
    }

    /** Iterates to the end of the container, from the start of the chunk that has this position. */
    ChunkCursor(Indexed container, int position) {
        this(container, container.rope.byPosition(position));
    }

    private ChunkCursor(Indexed container, Rope.Found start) {
        this(start.chunk(), container.kind() == Kind.OBJECT, start.firstPosition());
        rope = container.rope;
        nextOrdinal = start.ordinal() + 1;
    }

    @Override
    public boolean next() {
        while (textEnd == chunk.textBytes) {
            if (rope == null || nextOrdinal == rope.chunks) {
                return false;
            }
            chunk = rope.chunk(nextOrdinal++);
            textEnd = 0;
            tableEnd = chunk.textBytes;
            treesSeen = 0;
        }
        step();
        return true;
    }

    private void step() {
        byte part = chunk.blob.get(tableEnd++);
        int code = part & 0x7f;
        for (int shift = 7; part < 0; shift += 7) {
            part = chunk.blob.get(tableEnd++);
            code |= (part & 0x7f) << shift;
        }
        entryFrom = textEnd;
        textEnd += code >>> 1;
        atTree = (code & 1) != 0;
        treesSeen += code & 1;
        position++;
    }

    @Override
    public void skipUntil(int wanted) {
        while (position + 1 < wanted && textEnd < chunk.textBytes) {
            step();
        }
    }

    @Override
    public boolean advanceTo(Packed name) {
        int length = name.length();
        while (next()) {
            // Neighbours often share a prefix, so the last character is tested first.
            if (scannedBytes() > length
                    && chunk.blob.get(entryFrom + length - 2) == name.bytes[name.to - 2]
                    && chunk.blob.compare(entryFrom, length, name.bytes, name.from, length) == 0) {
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
        return textEnd - 1 - entryFrom;
    }

    private int nameEnd() {
        int at = entryFrom + 1;
        for (byte b; (b = chunk.blob.get(at)) != '"'; ) {
            at += b == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    @Override
    public Packed name() {
        return new Slice(chunk.blob, entryFrom, nameEnd()).flatten();
    }

    @Override
    public @Nullable Packed nameOrNull() {
        return object ? name() : null;
    }

    @Override
    public Node value() {
        return atTree
                ? chunk.trees[treesSeen - 1]
                : Slice.of(chunk.blob, object ? nameEnd() + 1 : entryFrom, textEnd - 1);
    }

    /** Returns the offset in the blob after the current entry's comma. */
    int textEnd() {
        return textEnd;
    }

    /** Returns the offset in the blob after the current entry's varint. */
    int tableEnd() {
        return tableEnd;
    }

    /** Returns the number of trees in the chunk up to and including the current entry. */
    int treesSeen() {
        return treesSeen;
    }
}

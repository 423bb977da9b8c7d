package dev.vedette.json;

import dev.vedette.keyspace.Blob;

/**
 * A leaf of a {@link Rope}: a page of a string, a bucket of an index, or consecutive entries of a container.
 *
 * <p>Entries are stored as canonical text with a comma after each one, followed by a table with one varint per entry:
 * twice its length, plus 1 if its value is a {@link Tree}. Such a value is left out of the text.
 */
final class Chunk extends Rope {

    static final Tree[] NO_TREES = {};

    private static final int OBJECT_BYTES = 56;

    final Blob blob;
    /** The length of the text in the blob, which is the offset of the table. */
    final int textBytes;
    /** The values that are left out of the text, in order. */
    final Tree[] trees;

    Chunk(Blob blob, int textBytes, Tree[] trees, int entries) {
        this.blob = blob;
        this.textBytes = textBytes;
        this.trees = trees;
        this.entries = entries;
        chunks = 1;
        groups = 1;
        textLength = textBytes;
        memoryBytes = (long) OBJECT_BYTES + Blob.OVERHEAD_BYTES + blob.length();
        memoryBytes += trees.length == 0 ? 0 : Node.arrayBytes(4L * trees.length);
        for (Tree tree : trees) {
            textLength += tree.textLength();
            memoryBytes += tree.memoryBytes();
        }
    }

    /** Appends the entries. The container's last entry gets no comma. */
    void writeEntries(TextSink out, boolean last) {
        int written = 0;
        ChunkCursor entry = new ChunkCursor(this, false, 0);
        for (int i = 0; i < trees.length; i++) {
            while (entry.treesSeen() == i) {
                entry.next();
            }
            out.add(blob, written, entry.textEnd() - 1);
            written = entry.textEnd() - 1;
            trees[i].writeTo(out);
        }
        out.add(blob, written, last ? textBytes - 1 : textBytes);
    }

    @Override
    void setLive(boolean live) {
        for (Tree tree : trees) {
            tree.countReference(live ? 1 : -1);
        }
        if (!live) {
            blob.free();
        }
    }

    @Override
    Chunk copy(Draft target) {
        Tree[] copies = trees.length == 0 ? NO_TREES : new Tree[trees.length];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = trees[i].copy(target);
        }
        Chunk copy = target.allocate(blob.length(), textBytes, copies, entries);
        copy.blob.write(0, blob, 0, blob.length());
        copy.groups = groups;
        return copy;
    }
}

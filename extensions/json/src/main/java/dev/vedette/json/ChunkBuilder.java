package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Distributes entries over {@link Chunk}s. Unchanged runs of an old chunk are copied from blob to blob. */
final class ChunkBuilder {

    /** The weight at which a chunk is full. A chunk's weight approximates the cost of rewriting it. */
    static final int WEIGHT = 4096;

    private static final int TREE_WEIGHT = 256;

    /** The text or the table of the current chunk: new bytes, with ranges of old blobs between them. */
    private static final class Section {
        private record Kept(int addedBefore, Blob blob, int from, int length) {}

        final TextBuffer added = new TextBuffer(16);
        private final List<Kept> kept = new ArrayList<>(2);
        private int keptBytes;

        void keep(Blob blob, int from, int to) {
            if (to > from) {
                kept.add(new Kept(added.length, blob, from, to - from));
                keptBytes += to - from;
            }
        }

        int length() {
            return added.length + keptBytes;
        }

        void drainTo(Blob target, int offset) {
            int shift = offset;
            int done = 0;
            for (Kept range : kept) {
                target.write(shift + done, added.bytes, done, range.addedBefore - done);
                done = range.addedBefore;
                target.write(shift + done, range.blob, range.from, range.length);
                shift += range.length;
            }
            target.write(shift + done, added.bytes, done, added.length - done);
            added.length = 0;
            kept.clear();
            keptBytes = 0;
        }
    }

    private final Draft draft;
    private final int weightMax;
    private final List<Chunk> chunks = new ArrayList<>(1);
    private final List<Tree> trees = new ArrayList<>();
    private final Section text = new Section();
    private final Section table = new Section();
    private int entries;

    ChunkBuilder(Draft draft, int weightMax) {
        this.draft = draft;
        this.weightMax = weightMax;
    }

    static int weight(Chunk chunk) {
        return chunk.blob.length() + TREE_WEIGHT * chunk.trees.length;
    }

    /** Adds an object's member, or an array's element if the name is null. */
    void add(@Nullable Packed name, Node value) {
        // A name is never cut into pieces, so a load holds it on the heap twice.
        draft.budget.reserveHeap(name == null ? 0 : 2L * name.length());
        TextBuffer out = text.added;
        out.ensure((name == null ? 0 : name.length()) + (value instanceof Tree ? 0 : value.textLength()) + 2);
        int start = out.length;
        out.addName(name);
        if (value instanceof Tree tree) {
            trees.add(tree);
        } else {
            value.writeTo(out);
        }
        out.add(',');
        int code = 2 * (out.length - start) + (value instanceof Tree ? 1 : 0);
        for (; code >>> 7 != 0; code >>>= 7) {
            table.added.add((char) (0x80 | (code & 0x7f)));
        }
        table.added.add((char) code);
        entries++;
        if (text.length() + table.length() + TREE_WEIGHT * trees.size() >= weightMax) {
            endChunk();
        }
    }

    void addAll(Cursor source) {
        while (source.next()) {
            add(source.nameOrNull(), source.value());
        }
    }

    /** Adds an old chunk's entries from the cursor up to, but excluding, an index in that chunk. Advances the cursor. */
    void keepUntil(Chunk old, ChunkCursor cursor, int index) {
        int textFrom = cursor.textEnd();
        int tableFrom = cursor.tableEnd();
        int treesFrom = cursor.treesSeen();
        entries += index - (cursor.position() + 1);
        cursor.skipUntil(index);
        text.keep(old.blob, textFrom, cursor.textEnd());
        table.keep(old.blob, tableFrom, cursor.tableEnd());
        keepTrees(old, treesFrom, cursor.treesSeen());
    }

    /** Adds an old chunk's entries after the cursor. */
    void keepRest(Chunk old, ChunkCursor cursor) {
        entries += old.entries - (cursor.position() + 1);
        text.keep(old.blob, cursor.textEnd(), old.textBytes);
        table.keep(old.blob, cursor.tableEnd(), old.blob.length());
        keepTrees(old, cursor.treesSeen(), old.trees.length);
    }

    private void keepTrees(Chunk old, int from, int to) {
        for (int i = from; i < to; i++) {
            trees.add(old.trees[i]);
        }
    }

    private void endChunk() {
        Chunk chunk =
                draft.allocate(text.length() + table.length(), text.length(), trees.toArray(Chunk.NO_TREES), entries);
        text.drainTo(chunk.blob, 0);
        table.drainTo(chunk.blob, chunk.textBytes);
        chunks.add(chunk);
        trees.clear();
        entries = 0;
    }

    /** Returns the chunks, none of which is empty. */
    List<Chunk> finish() {
        if (entries > 0) {
            endChunk();
        }
        return chunks;
    }
}

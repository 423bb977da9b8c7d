package dev.vedette.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Distributes entries over {@link Chunk}s. */
final class ChunkBuilder {

    /** The weight at which a chunk is full. A chunk's weight approximates the cost of rewriting it. */
    static final int WEIGHT = 512;

    private static final int REFERENCE_WEIGHT = 32;
    private static final int INLINE_BYTES_MAX = 128;

    private final int weightMax;
    private final List<Chunk> chunks = new ArrayList<>();
    private final List<Object> references = new ArrayList<>();
    private final TextBuffer text = new TextBuffer(WEIGHT + 2 * INLINE_BYTES_MAX);
    private int entries;

    ChunkBuilder(int weightMax) {
        this.weightMax = weightMax;
    }

    static int weight(Chunk chunk) {
        return chunk.text.length + REFERENCE_WEIGHT * chunk.references.length;
    }

    /** Adds an object's member, or an array's element if the name is null. */
    void add(@Nullable Packed name, Node value) {
        text.addName(name);
        if (value.textLength() <= INLINE_BYTES_MAX) {
            value.writeTo(text);
        } else {
            text.add(Chunk.REFERENCE);
            references.add(value.stored());
        }
        text.add(',');
        entries++;
        if (text.length + REFERENCE_WEIGHT * references.size() >= weightMax) {
            endChunk();
        }
    }

    void addAll(Cursor source) {
        while (source.next()) {
            add(source.nameOrNull(), source.value());
        }
    }

    private void endChunk() {
        chunks.add(new Chunk(Arrays.copyOf(text.bytes, text.length), references.toArray(Chunk.NO_REFERENCES), entries));
        text.length = 0;
        references.clear();
        entries = 0;
    }

    /** Returns the chunks, none of which is empty. */
    List<Chunk> finish() {
        if (entries > 0) {
            endChunk();
        }
        return chunks;
    }

    /** Returns the only chunk of a builder without a weight limit. */
    Chunk finishOne() {
        return finish().isEmpty() ? Chunk.EMPTY : chunks.getFirst();
    }
}

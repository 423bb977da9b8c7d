package dev.vedette.timeseries.samples;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over a range of samples, from the oldest to the newest. */
final class ForwardCursor extends SampleRows {

    /** The heap size, with the reader. */
    static final int HEAP_BYTES = 136;

    private final List<Chunk> chunks;
    private final long from;
    private final long to;
    private int nextChunk;
    private @Nullable ChunkReader reader;

    ForwardCursor(List<Chunk> chunks, int firstChunk, long from, long to) {
        this.chunks = chunks;
        this.nextChunk = firstChunk;
        this.from = from;
        this.to = to;
    }

    @Override
    public boolean next() {
        while (true) {
            ChunkReader current = reader;
            if (current == null || !current.next()) {
                if (nextChunk == chunks.size()) {
                    return false;
                }
                Chunk chunk = chunks.get(nextChunk++);
                reader = chunk.lastTime < from ? null : chunk.reader();
            } else if (current.time >= from) {
                time = current.time;
                value = current.value;
                return time <= to;
            }
        }
    }
}

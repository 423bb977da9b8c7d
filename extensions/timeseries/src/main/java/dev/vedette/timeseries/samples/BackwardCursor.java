package dev.vedette.timeseries.samples;

import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over a range of samples, from the newest to the oldest. A chunk can be decoded only forwards, and may have millions of samples.
 * So a first pass marks the start of each block, and the blocks are then decoded one at a time.
 */
final class BackwardCursor implements Rows {

    private static final int BLOCK_SAMPLES = 128;

    // The heap sizes of a cursor without samples and blocks, and of one block's reader.
    private static final int OBJECT_BYTES = 136;
    private static final int BLOCK_BYTES = 80;

    private final List<Chunk> chunks;
    private final long from;
    private final long to;
    private final List<ChunkReader> blocks = new ArrayList<>(1);
    private final long[] times;
    private final double[] values;
    private int nextChunk;
    private int index;

    BackwardCursor(List<Chunk> chunks, int lastChunk, long from, long to, long samples) {
        times = new long[(int) Math.min(BLOCK_SAMPLES, samples)];
        values = new double[times.length];
        this.chunks = chunks;
        this.nextChunk = Math.min(lastChunk, chunks.size() - 1);
        this.from = from;
        this.to = to;
    }

    /** Returns the largest heap size of a cursor over these chunks, which have this many samples. */
    static long heapBytes(List<Chunk> chunks, long samples) {
        int longest = chunks.stream().mapToInt(chunk -> chunk.count).max().orElse(0);
        return OBJECT_BYTES
                + (Long.BYTES + Double.BYTES) * Math.min(BLOCK_SAMPLES, samples)
                + BLOCK_BYTES * (longest / BLOCK_SAMPLES + 1L);
    }

    @Override
    public boolean next() {
        while (index == 0) {
            if (!blocks.isEmpty()) {
                decode(blocks.removeLast());
            } else if (nextChunk >= 0 && chunks.get(nextChunk).lastTime >= from) {
                markBlocks(chunks.get(nextChunk--));
            } else {
                return false;
            }
        }
        return times[--index] >= from;
    }

    private void markBlocks(Chunk chunk) {
        ChunkReader reader = chunk.reader();
        blocks.add(reader.fork());
        for (int i = 1; i <= chunk.count - chunk.count % BLOCK_SAMPLES && reader.next() && reader.time < to; i++) {
            if (i % BLOCK_SAMPLES == 0) {
                blocks.add(reader.fork());
            }
        }
    }

    private void decode(ChunkReader reader) {
        while (index < BLOCK_SAMPLES && reader.next() && reader.time <= to) {
            times[index] = reader.time;
            values[index++] = reader.value;
        }
    }

    @Override
    public long time() {
        return times[index];
    }

    @Override
    public double value(int column) {
        return values[index];
    }
}

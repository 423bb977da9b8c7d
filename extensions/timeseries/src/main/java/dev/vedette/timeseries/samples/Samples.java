package dev.vedette.timeseries.samples;

import dev.vedette.keyspace.ValueMemory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The samples of one series. Timestamps are distinct and not negative.
 *
 * <p>Invariants: no chunk is empty, and only the last chunk is modified in place. A {@linkplain #sharing successor} can therefore share all others.
 */
public final class Samples {

    /** A late sample may make a chunk this much larger than its size, before the chunk is split. */
    private static final double SPLIT_RATIO = 1.2;

    /** Describes one chunk. */
    public record ChunkInfo(long firstTime, long lastTime, int count, int capacityBytes) {}

    final List<Chunk> chunks = new ArrayList<>(1);

    private final ValueMemory memory;
    private final boolean compressed;
    private int chunkBytes;
    private long count;

    public Samples(ValueMemory memory, boolean compressed, int chunkBytes) {
        this.memory = memory;
        this.compressed = compressed;
        this.chunkBytes = chunkBytes;
    }

    /** Returns a successor that uses the same blobs. This object must not be modified again. */
    public Samples sharing() {
        Samples next = new Samples(memory, compressed, chunkBytes);
        next.count = count;
        next.chunks.addAll(chunks);
        next.unshareLast();
        return next;
    }

    private void unshareLast() {
        if (!isEmpty()) {
            chunks.add(chunks.removeLast().sharing());
        }
    }

    /** Returns an independent copy. */
    public Samples copyTo(ValueMemory other) {
        Samples copy = new Samples(other, compressed, chunkBytes);
        copy.count = count;
        for (Chunk chunk : chunks) {
            Chunk copied = chunk.sharing();
            copied.data = other.copyOf(chunk.data, chunk.usedBytes());
            copy.chunks.add(copied);
        }
        return copy;
    }

    public boolean isCompressed() {
        return compressed;
    }

    public int chunkBytes() {
        return chunkBytes;
    }

    /** Sets the capacity of future chunks. */
    public void setChunkBytes(int bytes) {
        chunkBytes = bytes;
    }

    public boolean isEmpty() {
        return chunks.isEmpty();
    }

    public long count() {
        return count;
    }

    /** Returns the newest timestamp, or 0. */
    public long lastTime() {
        return isEmpty() ? 0 : chunks.getLast().lastTime;
    }

    /** Returns the newest value, or 0. */
    public double lastValue() {
        return isEmpty() ? 0 : chunks.getLast().lastValue;
    }

    /** Returns the heap size, without the blobs. */
    public long heapBytes() {
        return (long) Chunk.OBJECT_BYTES * (chunks.size() + 1);
    }

    public int chunkCount() {
        return chunks.size();
    }

    public List<ChunkInfo> describeChunks() {
        return chunks.stream()
                .map(chunk -> new ChunkInfo(chunk.firstTime, chunk.lastTime, chunk.count, chunk.capacityBytes))
                .toList();
    }

    // ------------------------------------------------------------------ reading

    /** Returns the samples between two inclusive bounds. The cursor is valid until the next change. */
    public Rows between(long from, long to, boolean reverse) {
        return reverse
                ? new BackwardCursor(chunks, indexOf(to), from, to, count)
                : new ForwardCursor(chunks, indexOf(from), from, to);
    }

    /** Returns the largest heap size of a cursor from {@link #between}. */
    public long cursorBytes(boolean reverse) {
        return reverse ? BackwardCursor.heapBytes(chunks, count) : ForwardCursor.HEAP_BYTES;
    }

    /** Returns the number of samples before a timestamp. */
    public long countBefore(long time) {
        long before = 0;
        for (int i = 0; i < chunks.size() && chunks.get(i).firstTime < time; i++) {
            Chunk chunk = chunks.get(i);
            if (chunk.lastTime < time) {
                before += chunk.count;
            } else {
                for (Rows rows = chunk.reader(); rows.next() && rows.time() < time; ) {
                    before++;
                }
            }
        }
        return before;
    }

    /** Returns the index of the last chunk that starts at or before the timestamp, or 0. */
    private int indexOf(long time) {
        int low = 0;
        for (int high = chunks.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (chunks.get(middle).firstTime <= time) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    // ------------------------------------------------------------------ writing

    /** Adds a sample that is newer than all others. If it begins a chunk, the chunks that end before {@code keptFrom} are dropped. */
    public void append(long time, double value, long keptFrom) {
        if (isEmpty() || !chunks.getLast().append(time, value)) {
            int expired = 0;
            while (expired < chunks.size() && chunks.get(expired).lastTime < keptFrom) {
                expired++;
            }
            replace(0, expired, List.of());
            chunks.add(newChunk(chunkBytes));
            chunks.getLast().appendOrGrow(time, value);
        }
        count++;
    }

    /** Adds a loaded sample to the last chunk, or to a new one if a capacity is given. */
    void appendStored(int newCapacityBytes, long time, double value) {
        if (newCapacityBytes > 0) {
            if (!isEmpty()) {
                chunks.getLast().trim();
            }
            chunks.add(newChunk(newCapacityBytes));
        }
        chunks.getLast().appendOrGrow(time, value);
        count++;
    }

    /** Inserts or replaces a sample that is not newer than the last one. This rewrites its chunk. */
    public void put(long time, double value) {
        int index = indexOf(time);
        Chunk next = spliced(chunks.get(index), time, time, new Sample(time, value));
        if (next.count > 1 && next.usedBytes() > SPLIT_RATIO * chunkBytes) {
            replace(index, index + 1, halves(next));
        } else {
            replace(index, index + 1, List.of(next));
        }
    }

    /** Removes the samples between two inclusive bounds, and returns their number. */
    public long remove(long from, long to) {
        if (isEmpty() || !between(from, to, false).next()) {
            return 0;
        }
        long before = count;
        int first = indexOf(from);
        int end = indexOf(to) + 1;
        List<Chunk> kept = new ArrayList<>();
        for (Chunk chunk : chunks.subList(first, end)) {
            if (chunk.firstTime < from || chunk.lastTime > to) {
                kept.add(spliced(chunk, from, to, null));
            }
        }
        replace(first, end, kept);
        unshareLast();
        return before - count;
    }

    /** Returns a copy of the chunk in which a sample, or nothing, replaces a range. */
    private Chunk spliced(Chunk chunk, long from, long to, @Nullable Sample replacement) {
        Chunk next = newChunk(chunk.capacityBytes);
        next.reserve(chunk.usedBytes());
        Rows rows = chunk.reader();
        boolean more = rows.next();
        for (; more && rows.time() <= to; more = rows.next()) {
            if (rows.time() < from) {
                next.appendOrGrow(rows.time(), rows.value());
            }
        }
        if (replacement != null) {
            next.appendOrGrow(replacement.time(), replacement.value());
        }
        for (; more; more = rows.next()) {
            next.appendOrGrow(rows.time(), rows.value());
        }
        next.trim();
        return next;
    }

    private List<Chunk> halves(Chunk whole) {
        List<Chunk> halves = List.of(newChunk(chunkBytes), newChunk(chunkBytes));
        Rows rows = whole.reader();
        for (int i = 0; rows.next(); i++) {
            halves.get(2L * i < whole.count ? 0 : 1).appendOrGrow(rows.time(), rows.value());
        }
        halves.forEach(Chunk::trim);
        whole.data.free();
        return halves;
    }

    private Chunk newChunk(int capacityBytes) {
        return Chunk.of(compressed, memory.allocate(0), capacityBytes);
    }

    private void replace(int from, int to, List<Chunk> replacements) {
        List<Chunk> old = chunks.subList(from, to);
        for (Chunk chunk : old) {
            count -= chunk.count;
            chunk.data.free();
        }
        old.clear();
        chunks.addAll(from, replacements);
        replacements.forEach(chunk -> count += chunk.count);
    }
}

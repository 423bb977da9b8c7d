package dev.vedette.timeseries.samples;

import dev.vedette.keyspace.Blob;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/**
 * Consecutive samples in one blob. The capacity decides when the next chunk begins, and is saved, so that replicas divide a series in the
 * same way. The blob grows up to the capacity as samples arrive.
 */
abstract sealed class Chunk permits PlainChunk, CompressedChunk {

    /** The heap size, without the blob. */
    static final int OBJECT_BYTES = 80;

    private static final int GROWTH_BYTES = 32;
    private static final byte[] ZEROS = new byte[4096];

    Blob data;
    int capacityBytes;
    int count;
    long firstTime;
    long lastTime;
    double lastValue;

    Chunk(Blob data, int capacityBytes) {
        this.data = data;
        this.capacityBytes = capacityBytes;
    }

    Chunk(Chunk original) {
        this(original.data, original.capacityBytes);
        count = original.count;
        firstTime = original.firstTime;
        lastTime = original.lastTime;
        lastValue = original.lastValue;
    }

    static Chunk of(boolean compressed, Blob data, int capacityBytes) {
        return compressed ? new CompressedChunk(data, capacityBytes) : new PlainChunk(data, capacityBytes);
    }

    /** Returns a chunk with the same state and the same blob. */
    abstract Chunk sharing();

    /** Returns the size of the encoded samples, rounded up to whole words. */
    abstract int usedBytes();

    abstract ChunkReader reader();

    /** Writes a sample's bytes. Returns false, without a change, if they exceed the capacity. */
    abstract boolean encode(long time, double value);

    /** Writes the RDB fields that precede the bytes. */
    abstract void writeHeader(ModuleWriter out) throws IOException;

    /** Adds a sample that is newer than all others. Returns false if the chunk is full. */
    final boolean append(long time, double value) {
        double canonical = Double.isNaN(value) ? Double.NaN : value;
        if (!encode(time, canonical)) {
            return false;
        }
        if (count++ == 0) {
            firstTime = time;
        }
        lastTime = time;
        lastValue = canonical;
        return true;
    }

    /** Like {@link #append}, but raises the capacity if necessary. */
    final void appendOrGrow(long time, double value) {
        while (!append(time, value)) {
            capacityBytes += GROWTH_BYTES;
        }
    }

    /** Makes the blob writable and at least this long. */
    final void reserve(int bytes) {
        data = bytes <= data.length()
                ? data.writable()
                : data.resized(Math.clamp(2L * data.length(), bytes, Math.max(bytes, capacityBytes)));
    }

    /** Frees the unused end of the blob. */
    final void trim() {
        data = data.resized(usedBytes());
    }

    /** Redis appends to the loaded bytes, so they are padded to the capacity. */
    final void write(ModuleWriter out) throws IOException {
        writeHeader(out);
        out.string(capacityBytes, sink -> {
            sink.write(data.view(0, usedBytes()));
            for (int left = capacityBytes - usedBytes(); left > 0; left -= ZEROS.length) {
                sink.write(ZEROS, 0, Math.min(left, ZEROS.length));
            }
        });
    }
}

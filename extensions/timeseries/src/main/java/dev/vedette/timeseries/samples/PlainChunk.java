package dev.vedette.timeseries.samples;

import dev.vedette.keyspace.Blob;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** A chunk that stores each sample as a little-endian timestamp and double. */
final class PlainChunk extends Chunk {

    private static final int SAMPLE_BYTES = 16;

    PlainChunk(Blob data, int capacityBytes) {
        super(data, capacityBytes);
    }

    private PlainChunk(PlainChunk original) {
        super(original);
    }

    @Override
    Chunk sharing() {
        return new PlainChunk(this);
    }

    @Override
    int usedBytes() {
        return count * SAMPLE_BYTES;
    }

    @Override
    boolean encode(long time, double value) {
        int at = usedBytes();
        if (at + SAMPLE_BYTES > capacityBytes) {
            return false;
        }
        reserve(at + SAMPLE_BYTES);
        data.setLong(at, time);
        data.setLong(at + Long.BYTES, Double.doubleToRawLongBits(value));
        return true;
    }

    @Override
    ChunkReader reader() {
        return new Reader(data, 0, usedBytes());
    }

    @Override
    void writeHeader(ModuleWriter out) throws IOException {
        out.unsigned(firstTime);
        out.unsigned(count);
        out.unsigned(capacityBytes);
    }

    /** Reads a stored chunk into a blob that belongs to no value. */
    static Chunk read(ModuleReader in) throws IOException {
        in.unsigned(); // the first timestamp, which the samples repeat
        long count = in.unsigned();
        Blob bytes = StoredChunks.bytes(in, in.unsigned());
        if (count < 0 || count > bytes.length() / SAMPLE_BYTES) {
            throw in.corrupt("a chunk has more samples than bytes");
        }
        Chunk chunk = new PlainChunk(bytes, bytes.length());
        chunk.count = (int) count;
        return chunk;
    }

    private static final class Reader extends ChunkReader {

        private final Blob data;
        private final int end;
        private int at;

        Reader(Blob data, int at, int end) {
            this.data = data;
            this.at = at;
            this.end = end;
        }

        @Override
        public boolean next() {
            if (at == end) {
                return false;
            }
            time = data.getLong(at);
            value = Double.longBitsToDouble(data.getLong(at + Long.BYTES));
            at += SAMPLE_BYTES;
            return true;
        }

        @Override
        ChunkReader fork() {
            return new Reader(data, at, end);
        }
    }
}

package dev.vedette.timeseries.samples;

import dev.vedette.keyspace.Blob;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.List;

/** The RDB form of {@link Samples}: a count, and the chunks. */
public final class StoredChunks {

    private static final int CHUNK_BYTES_MAX = 16 << 20;

    private StoredChunks() {}

    public static void write(Samples samples, ModuleWriter out) throws IOException {
        // Redis requires a chunk even in an empty series.
        List<Chunk> chunks = samples.isEmpty()
                ? List.of(Chunk.of(samples.isCompressed(), Blob.wrap(new byte[0]), samples.chunkBytes()))
                : samples.chunks;
        out.unsigned(chunks.size());
        for (Chunk chunk : chunks) {
            chunk.write(out);
        }
    }

    /** Fills empty samples. The chunks keep their boundaries, but are encoded again, so that no stored byte is trusted later. */
    public static void read(ModuleReader in, Samples into) throws IOException {
        for (long left = in.unsigned(); left != 0; left--) {
            Chunk stored = into.isCompressed() ? CompressedChunk.read(in) : PlainChunk.read(in);
            boolean begun = false;
            for (Rows rows = stored.reader(); rows.next(); ) {
                if (rows.time() < 0) {
                    throw in.corrupt("a timestamp is negative");
                }
                if (!into.isEmpty() && rows.time() <= into.lastTime()) {
                    // Redis can lose track of the newest timestamp of a rule's destination.
                    into.put(rows.time(), rows.value());
                } else {
                    into.appendStored(begun ? 0 : stored.capacityBytes, rows.time(), rows.value());
                    begun = true;
                }
            }
        }
    }

    /** Reads the bytes of a chunk, padded to whole words. */
    static Blob bytes(ModuleReader in, long size) throws IOException {
        var string = in.openString();
        if (size <= 0 || size > CHUNK_BYTES_MAX || string.length() != size) {
            throw in.corrupt("a chunk has the wrong size");
        }
        byte[] bytes = new byte[Math.ceilDiv((int) size, Long.BYTES) * Long.BYTES];
        string.readFully(bytes, 0, (int) size);
        return Blob.wrap(bytes);
    }
}

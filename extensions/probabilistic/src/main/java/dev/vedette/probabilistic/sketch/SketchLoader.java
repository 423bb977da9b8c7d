package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.util.function.Consumer;

/** Loads the bulk of one value piece by piece, and moves the value off-heap before it becomes large. */
public final class SketchLoader {

    private static final int HEAP_BYTES_MAX = 4096;

    private final ModuleReader in;
    private final Consumer<Value> attach;
    private long loadedBytes;

    SketchLoader(ModuleReader in, Consumer<Value> attach) {
        this.in = in;
        this.attach = attach;
    }

    /** Announces that the value grows by this many bytes. Once it is large, it can no longer be kept as opaque. */
    public void expect(SketchValue value, long bytes) throws IOException {
        if (bytes > Integer.MAX_VALUE - PagedBytes.PAGE_BYTES) {
            throw in.corrupt("a field of " + bytes + " bytes is too long");
        }
        if (loadedBytes <= HEAP_BYTES_MAX && loadedBytes + bytes > HEAP_BYTES_MAX) {
            in.commit();
            attach.accept(value);
        }
        loadedBytes += bytes;
    }

    /** Reads a string field into a new array of the value. Pages are allocated only as their bytes arrive. */
    public SketchBytes readArray(SketchValue value) throws IOException {
        RdbString string = in.openString();
        long precedingBytes = loadedBytes;
        expect(value, string.length());
        SketchBytes array = value.newArray(string.length(), precedingBytes);
        byte[] piece = new byte[Math.min(array.length(), PagedBytes.PAGE_BYTES)];
        for (int at = 0; at < array.length(); at += piece.length) {
            int count = Math.min(piece.length, array.length() - at);
            string.readFully(piece, 0, count);
            array.put(at, piece, 0, count);
        }
        return array;
    }
}

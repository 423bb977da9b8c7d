package dev.vedette.tools.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A hash table in a temporary file, from a key's 64-bit hash to a positive number. It uses linear probing. */
public final class KeyIndex implements AutoCloseable {

    private final ByteBuffer entry = ByteBuffer.allocate(2 * Long.BYTES);
    private final long capacity;
    private final FileChannel file;

    public KeyIndex(long keys) throws IOException {
        capacity = 2 * keys + 1;
        // The open file outlives its directory.
        try (Staging staging = Staging.temporary("compare")) {
            file = FileChannel.open(staging.file("index"), CREATE_NEW, READ, WRITE);
        }
    }

    public void put(int database, String key, long value) throws IOException {
        long hash = hash(database, key);
        long position = find(hash);
        file.write(entry.clear().putLong(value).putLong(hash).flip(), position);
    }

    /** Returns 0 for an unknown key. */
    public long get(int database, String key) throws IOException {
        find(hash(database, key));
        return entry.getLong(0);
    }

    /** Loads the hash's entry or the next free one, and returns its position. The file grows instead of wrapping around. */
    private long find(long hash) throws IOException {
        for (long position = Math.floorMod(hash, capacity) * entry.capacity(); ; position += entry.capacity()) {
            file.read(entry.clear().putLong(0, 0), position);
            if (entry.getLong(0) == 0 || entry.getLong(Long.BYTES) == hash) {
                return position;
            }
        }
    }

    private static long hash(int database, String key) {
        return Hashing.komihash5_0(database).hashCharsToLong(key);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException ignored) {
            // The file is already deleted.
        }
    }
}

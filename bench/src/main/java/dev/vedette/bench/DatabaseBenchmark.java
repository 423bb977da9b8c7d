package dev.vedette.bench;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Keyspace;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the key table with random accesses to a million 16-byte keys with 3-byte values. The times include
 * generating the key and the cache misses.
 *
 * <p>{@code make bench-micro ONLY=DatabaseBenchmark}
 */
@State(Scope.Thread)
public class DatabaseBenchmark extends MicroBenchmark {

    private static final int EXPIRING = 100;
    private static final byte[] VALUE = "abc".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LONGER = "abcdefgh".getBytes(StandardCharsets.US_ASCII);

    @Param("1000000")
    public int keys;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    private final Names names = new Names("key:");
    private final Names others = new Names("new:");
    private long oldest;
    private long newest;
    private long now;
    private boolean longer;

    /** Fills the table. */
    @Setup(Level.Trial)
    public void fill() {
        now = keyspace.nowMillis();
        for (int i = 0; i < keys; i++) {
            set(names.of(i), VALUE, -1);
        }
    }

    private void set(byte[] key, byte[] value, long expireAt) {
        database.setString(key, 0, key.length, value, 0, value.length, expireAt);
    }

    /** Looks up an existing key. */
    @Benchmark
    public @Nullable Object get() {
        byte[] key = names.any(keys);
        return database.lookup(key, 0, key.length);
    }

    /** Looks up a missing key. */
    @Benchmark
    public @Nullable Object getMissing() {
        byte[] key = others.any(keys);
        return database.lookup(key, 0, key.length);
    }

    /** Overwrites a value with one of the same length. */
    @Benchmark
    public void overwrite() {
        set(names.any(keys), VALUE, -1);
    }

    /** Overwrites a value with one of another length, which allocates a new entry. */
    @Benchmark
    public void overwriteOtherLength() {
        // Alternate the lengths, so that each random key gets both over time.
        longer = !longer;
        set(names.any(keys), longer ? LONGER : VALUE, -1);
    }

    /** Overwrites a value with an integer. */
    @Benchmark
    public void overwriteInteger() {
        byte[] key = names.any(keys);
        database.setInteger(key, 0, key.length, keys, -1);
    }

    /** Inserts a new key and deletes the one inserted 1,000 calls earlier: two operations. */
    @Benchmark
    public void insertAndDelete() {
        set(others.of(newest++), VALUE, -1);
        if (newest - oldest > 1000) {
            byte[] key = others.of(oldest++);
            database.remove(key, 0, key.length);
        }
    }

    /** Sets the TTL of a random key. After the first pass, most keys already have one. */
    @Benchmark
    public boolean expire() {
        byte[] key = names.any(keys);
        return database.setExpireAt(key, 0, key.length, now + 1_000_000);
    }

    /**
     * Inserts 100 keys with a TTL and removes them by active expiry, including the table scan. The score is per key.
     */
    @Benchmark
    @OperationsPerInvocation(EXPIRING)
    public boolean expireDue() {
        for (int i = 0; i < EXPIRING; i++) {
            set(others.of(newest++), VALUE, now + 1);
        }
        keyspace.setNowMillis(++now);
        return database.expireDue(System.nanoTime() + 1_000_000_000);
    }
}

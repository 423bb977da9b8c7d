package dev.vedette.bench;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Keyspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * Measures how an hour of overwrites and deletes affects the store's string table, without a server. Reports the time
 * per operation, the latency of batches of 64 operations, and resident memory.
 *
 * <p>85 % of the operations set a random key to a value of 3 to 64 bytes, and 15 % delete a random key. Usage: {@code
 * Churn [keys] [operations]}. The default of 72 million operations equals 20,000 per second for an hour.
 */
public final class Churn {

    private static final int BATCH = 64;
    /** As in the server, defragmentation runs for at most this long after each ten times as much work. */
    private static final long DEFRAGMENT_NANOS = 500_000;

    private static final int LENGTH_MIN = 3;
    private static final int LENGTH_MAX = 64;

    private final Keyspace keyspace = Keyspace.of(1);
    private final Database database = keyspace.database(0);
    private final int keys;
    private final Names names = new Names("key:");
    private final byte[] value = "x".repeat(LENGTH_MAX).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    private final Histogram batchNanos = new Histogram(3);

    private Churn(int keys) {
        this.keys = keys;
    }

    private int length() {
        return LENGTH_MIN + names.draw(LENGTH_MAX - LENGTH_MIN + 1);
    }

    private void set(byte[] key, int length) {
        database.setString(key, 0, key.length, value, 0, length, -1);
    }

    private void fill() {
        for (int i = 0; i < keys; i++) {
            int length = length();
            set(names.of(i), length);
        }
    }

    private void runBatch() {
        for (int i = 0; i < BATCH; i++) {
            int kind = names.draw(100);
            int length = length();
            byte[] key = names.any(keys);
            if (kind < 15) {
                database.remove(key, 0, key.length);
            } else {
                set(key, length);
            }
        }
    }

    private void run(long operations) {
        long defragmented = System.nanoTime();
        for (long done = 0; done < operations; done += BATCH) {
            long start = System.nanoTime();
            runBatch();
            if (start - defragmented > 10 * DEFRAGMENT_NANOS) {
                defragmented = System.nanoTime();
                keyspace.defragment(defragmented + DEFRAGMENT_NANOS);
            }
            batchNanos.recordValue(System.nanoTime() - start);
        }
    }

    private static long residentBytes() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
            }
        }
        throw new IOException("/proc/self/status has no VmRSS");
    }

    public static void main(String[] args) throws IOException {
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : 2_000_000;
        long operations = args.length > 1 ? Long.parseLong(args[1]) : 72_000_000;
        Churn churn = new Churn(keys);
        churn.fill();
        churn.run(operations / 10);
        churn.batchNanos.reset();
        long filled = residentBytes();
        long start = System.nanoTime();
        churn.run(operations);
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%d keys of %d: %.0f ns per operation; batch of %d: p50 %.1f us, p99.9 %.1f us, max %.1f ms;"
                        + " resident %d MB at first, %d MB at the end%n",
                churn.database.size(),
                keys,
                seconds / operations * 1e9,
                BATCH,
                churn.batchNanos.getValueAtPercentile(50) / 1e3,
                churn.batchNanos.getValueAtPercentile(99.9) / 1e3,
                churn.batchNanos.getMaxValue() / 1e6,
                filled >> 20,
                residentBytes() >> 20);
    }
}

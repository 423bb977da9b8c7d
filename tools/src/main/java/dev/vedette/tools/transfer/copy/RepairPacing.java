package dev.vedette.tools.transfer.copy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Spaces the repairs of one key in proportion to its size, because each DUMP of a large value blocks the source. One thread. */
final class RepairPacing {

    private static final long SMALL_BYTES = 64 << 10;
    private static final long BYTES_PER_MILLI = 1 << 10;
    private static final long PAUSE_MAX_MILLIS = 60_000;

    private final LongSupplier nanoTime;
    private final Map<Key, Long> dueNanos = new HashMap<>();

    RepairPacing(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records that the key has just been read with this serialized size. */
    void copied(Key key, long bytes) {
        if (bytes > SMALL_BYTES) {
            long now = nanoTime.getAsLong();
            dueNanos.values().removeIf(due -> now - due >= 0);
            dueNanos.put(key, now + TimeUnit.MILLISECONDS.toNanos(Math.min(bytes / BYTES_PER_MILLI, PAUSE_MAX_MILLIS)));
        }
    }

    boolean isDue(Key key) {
        Long due = dueNanos.get(key);
        return due == null || nanoTime.getAsLong() - due >= 0;
    }
}

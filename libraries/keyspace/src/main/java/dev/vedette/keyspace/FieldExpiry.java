package dev.vedette.keyspace;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Schedules expiry checks for the hashes in one database that have fields with a TTL.
 *
 * <p>A key's check is never later than its earliest field expiry, unless it was {@linkplain #postpone postponed}. It may be earlier, because removing or extending a
 * TTL does not update the schedule. A check that finds no expired field must reschedule the key.
 */
final class FieldExpiry {

    private record Look(long atMillis, ByteBuffer key) {}

    private final PriorityQueue<Look> queue = new PriorityQueue<>((a, b) -> Long.compare(a.atMillis, b.atMillis));
    /** The time of each key's current check. Queue entries with another time are stale. */
    private final Map<ByteBuffer, Long> next = new HashMap<>();

    private long firstMillis = Long.MAX_VALUE;
    private long postponedUntilMillis = Long.MIN_VALUE;

    /** Returns a live view of the scheduled keys. A key that has no field TTL may be removed from it. */
    Set<ByteBuffer> keys() {
        return next.keySet();
    }

    /** Returns whether any hash may have expired fields. */
    boolean mayBeOverdue(long nowMillis) {
        return isDue(nowMillis) || nowMillis <= postponedUntilMillis;
    }

    /** Schedules a later check of a key whose fields may already have expired. */
    void postpone(byte[] key, long atMillis) {
        postponedUntilMillis = atMillis;
        schedule(key, atMillis);
    }

    /** Returns whether a check is due. */
    boolean isDue(long nowMillis) {
        return firstMillis <= nowMillis;
    }

    /**
     * Schedules a check of the key, unless an earlier one is already scheduled.
     *
     * @param key must not be modified afterwards
     * @param atMillis the earliest field expiry time, or {@link Long#MAX_VALUE} if there is none
     */
    void schedule(byte[] key, long atMillis) {
        if (atMillis == Long.MAX_VALUE) {
            return;
        }
        ByteBuffer name = ByteBuffer.wrap(key);
        Long known = next.get(name);
        if (known == null || atMillis < known) {
            next.put(name, atMillis);
            queue.add(new Look(atMillis, name));
            firstMillis = Math.min(firstMillis, atMillis);
        }
    }

    /** Removes and returns a key whose check is due, or returns null. */
    byte @Nullable [] poll(long nowMillis) {
        byte[] due = null;
        Look first = queue.peek();
        while (due == null && first != null && first.atMillis <= nowMillis) {
            queue.remove();
            if (next.remove(first.key, first.atMillis)) {
                due = new byte[first.key.remaining()];
                first.key.get(due);
            }
            first = queue.peek();
        }
        firstMillis = first == null ? Long.MAX_VALUE : first.atMillis;
        return due;
    }
}

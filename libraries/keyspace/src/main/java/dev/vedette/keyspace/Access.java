package dev.vedette.keyspace;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Encodes the 24 bits of eviction metadata that each entry carries, in Redis's LRU and LFU formats.
 *
 * <p>LRU: wall-clock seconds modulo 2^24. LFU: 16 bits for the minute of the last decrement, then an 8-bit logarithmic
 * counter.
 */
public final class Access {

    private static final int BITS = 0xffffff;
    private static final int COUNTER_START = 5;

    private Access() {}

    /** Returns the access bits for a new entry. */
    public static int fresh(long nowMillis, boolean lfu) {
        return lfu ? (int) (nowMillis / 60_000 & 0xffff) << 8 | COUNTER_START : (int) (nowMillis / 1000) & BITS;
    }

    /** Returns the access bits updated for one access. */
    public static int used(int access, Keyspace keyspace) {
        long nowMillis = keyspace.nowMillis();
        if (!keyspace.isLfu()) {
            return (int) (nowMillis / 1000) & BITS;
        }
        int counter = counter(access, nowMillis, keyspace.lfuDecayMinutes());
        if (counter < 255) {
            int above = Math.max(0, counter - COUNTER_START);
            if (ThreadLocalRandom.current().nextDouble() < 1.0 / (above * (double) keyspace.lfuLogFactor() + 1)) {
                counter++;
            }
        }
        return (int) (nowMillis / 60_000 & 0xffff) << 8 | counter;
    }

    /** Returns the LFU counter, decayed by the time since the last access (OBJECT FREQ). */
    public static int counter(int access, long nowMillis, int decayMinutes) {
        int minutes = (int) (nowMillis / 60_000 & 0xffff) - (access >>> 8);
        if (minutes < 0) {
            minutes += 0x10000;
        }
        int counter = access & 0xff;
        return decayMinutes == 0 ? counter : Math.max(0, counter - minutes / decayMinutes);
    }

    /** Returns the seconds since the last access under LRU (OBJECT IDLETIME). */
    public static long idleSeconds(int access, long nowMillis) {
        return (nowMillis / 1000 & BITS) - access & BITS;
    }

    /** Returns LRU bits that represent the given idle time. */
    public static int fromIdleSeconds(long idleSeconds, long nowMillis) {
        return (int) (nowMillis / 1000 - idleSeconds & BITS);
    }

    /** Returns LFU bits with the given counter. */
    public static int fromCounter(int counter, long nowMillis) {
        return (int) (nowMillis / 60_000 & 0xffff) << 8 | counter & 0xff;
    }
}

package dev.vedette.keyspace;

import java.util.Locale;

/** The values of maxmemory-policy: which keys can be evicted, and in which order. */
public enum EvictionPolicy {
    NOEVICTION(Order.NONE, false),
    ALLKEYS_LRU(Order.IDLE, false),
    ALLKEYS_LRM(Order.IDLE, false),
    ALLKEYS_LFU(Order.FREQUENCY, false),
    ALLKEYS_RANDOM(Order.RANDOM, false),
    VOLATILE_LRU(Order.IDLE, true),
    VOLATILE_LRM(Order.IDLE, true),
    VOLATILE_LFU(Order.FREQUENCY, true),
    VOLATILE_RANDOM(Order.RANDOM, true),
    VOLATILE_TTL(Order.TTL, true);

    /** The criterion for ranking keys. */
    private enum Order {
        NONE,
        IDLE,
        FREQUENCY,
        RANDOM,
        TTL
    }

    private static final int FREQUENCY_MAX = 255;

    private final Order order;
    private final boolean onlyWithTtl;

    EvictionPolicy(Order order, boolean onlyWithTtl) {
        this.order = order;
        this.onlyWithTtl = onlyWithTtl;
    }

    /**
     * Returns the policy for a configuration value such as {@code allkeys-lru}.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static EvictionPolicy of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns whether the policy tracks access frequency instead of the last access time. */
    public boolean isLfu() {
        return order == Order.FREQUENCY;
    }

    /** Returns false only for noeviction. */
    public boolean evicts() {
        return order != Order.NONE;
    }

    boolean isRandom() {
        return order == Order.RANDOM;
    }

    /** Returns whether only keys with a TTL can be evicted. */
    public boolean isOnlyWithTtl() {
        return onlyWithTtl;
    }

    /** Returns whether the entry can be evicted under this policy. */
    boolean admits(Object entry) {
        return !onlyWithTtl || Entries.expireAt(entry) >= 0;
    }

    /**
     * Returns the eviction score; higher scores are evicted first. The score drops only when the entry is accessed or
     * modified.
     */
    long score(Object entry, Keyspace keyspace) {
        long nowMillis = keyspace.nowMillis();
        return switch (order) {
            case IDLE -> Access.idleSeconds(Entries.access(entry), nowMillis);
            case FREQUENCY ->
                FREQUENCY_MAX - Access.counter(Entries.access(entry), nowMillis, keyspace.lfuDecayMinutes());
            case TTL -> Long.MAX_VALUE - Entries.expireAt(entry);
            case NONE, RANDOM -> 0;
        };
    }
}

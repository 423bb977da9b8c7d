package dev.vedette.store.state.extension;

/**
 * Estimates the memory that an extension has yet to free for keys that were evicted. The extension frees it later, on another
 * thread; without this credit, eviction would continue meanwhile and remove too many keys.
 *
 * <p>The credit falls as the extension's memory does. It also decays, because the estimate may be too high, and because new
 * keys can hide a decrease.
 */
final class EvictionCredit {

    private static final long HALF_LIFE_MILLIS = 100;

    private long creditBytes;
    private long lastUsedBytes;
    private long decayedAtMillis;

    boolean isEmpty() {
        return creditBytes == 0;
    }

    /** Credits the evicted key's share of the extension's memory, in proportion to its share of the data. Returns that share. */
    long add(long keyBytes, long dataBytes, long usedBytes, long nowMillis) {
        if (creditBytes == 0) {
            lastUsedBytes = usedBytes;
            decayedAtMillis = nowMillis;
        }
        double fraction = Math.clamp((double) keyBytes / Math.max(1, dataBytes), 0, 1);
        long share = (long) (fraction * Math.max(0, usedBytes - creditBytes));
        creditBytes += share;
        return share;
    }

    /**
     * Returns the remaining credit.
     *
     * @param lagging whether the extension is behind, in which case the credit does not decay
     */
    long bytes(long usedBytes, long nowMillis, boolean lagging) {
        creditBytes = Math.max(0, creditBytes - Math.max(0, lastUsedBytes - usedBytes));
        lastUsedBytes = usedBytes;
        long halvings = (nowMillis - decayedAtMillis) / HALF_LIFE_MILLIS;
        if (halvings != 0) {
            decayedAtMillis = nowMillis;
            creditBytes >>= lagging ? 0 : Math.clamp(halvings, 1, Long.SIZE - 1);
        }
        return creditBytes;
    }
}

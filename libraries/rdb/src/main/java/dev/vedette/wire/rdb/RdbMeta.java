package dev.vedette.wire.rdb;

/**
 * A key's metadata in an RDB file.
 *
 * @param expireAtMillis Unix time in milliseconds at which the key expires, or -1
 * @param idleSeconds seconds since the last access (written under an LRU eviction policy), or -1
 * @param frequency LFU counter 0 to 255 (written under an LFU eviction policy), or -1
 */
public record RdbMeta(long expireAtMillis, long idleSeconds, int frequency) {

    /** No expiry and no LRU or LFU data. */
    public static final RdbMeta NONE = new RdbMeta(-1, -1, -1);
}

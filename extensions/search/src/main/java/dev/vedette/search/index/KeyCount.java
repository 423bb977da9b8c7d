package dev.vedette.search.index;

/** The number of keys that an index covers, as of the last scan. Thread: the event loop. */
final class KeyCount {

    private long version;
    private long scanVersion;
    private long scanKeys;
    private long countedVersion = -1;
    private long keys;

    void keyChanged() {
        version++;
    }

    void scanStarted() {
        scanVersion = version;
        scanKeys = 0;
    }

    void keyScanned() {
        scanKeys++;
    }

    void scanEnded() {
        countedVersion = scanVersion;
        keys = scanKeys;
    }

    long version() {
        return version;
    }

    /** Returns whether {@link #keys} includes all changes up to an earlier {@link #version}. */
    boolean includes(long earlierVersion) {
        return countedVersion >= earlierVersion;
    }

    long keys() {
        return keys;
    }
}

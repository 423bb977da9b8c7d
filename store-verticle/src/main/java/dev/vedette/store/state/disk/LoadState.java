package dev.vedette.store.state.disk;

/** The status of the current or last load. Owned by the event loop, except for {@link #advanced}. */
public final class LoadState {

    /**
     * @param totalBytes 0 if the size is unknown
     * @param usedMemoryBytes the used-mem field of the RDB
     */
    public record Progress(
            long startMillis, long totalBytes, long readBytes, long usedMemoryBytes, long keys, long expiredKeys) {}

    private boolean blocking;
    private boolean async;
    private boolean fromMaster;
    private long startMillis;
    private long totalBytes;
    private long expiredKeys;
    private volatile long readBytes;
    private volatile long usedMemoryBytes;
    private volatile long keys;

    /** Blocks commands before the load itself starts. */
    public void announce(long nowMillis) {
        startMillis = nowMillis;
        blocking = true;
    }

    public void begin(long nowMillis, long bytes, boolean fullSync, boolean servesOldData) {
        startMillis = nowMillis;
        totalBytes = bytes;
        fromMaster = fullSync;
        async |= servesOldData;
        blocking |= !servesOldData;
        expiredKeys = 0;
        advanced(0, 0, 0);
    }

    /** Called on the loader thread. */
    public void advanced(long position, long usedMemory, long loadedKeys) {
        readBytes = position;
        usedMemoryBytes = usedMemory;
        keys = loadedKeys;
    }

    /** Records how far the AOF has been replayed. */
    public void replayed(long position) {
        readBytes = position;
    }

    public void countKeys(long loaded, long expired) {
        keys = loaded;
        expiredKeys = expired;
    }

    public void end() {
        blocking = false;
        async = false;
        fromMaster = false;
    }

    /** Returns whether most commands fail with LOADING. */
    public boolean isBlocking() {
        return blocking;
    }

    /** Returns whether the old dataset is served while a new one is loaded. */
    public boolean isAsync() {
        return async;
    }

    public boolean isFromMaster() {
        return fromMaster;
    }

    public Progress progress() {
        return new Progress(startMillis, totalBytes, readBytes, usedMemoryBytes, keys, expiredKeys);
    }
}

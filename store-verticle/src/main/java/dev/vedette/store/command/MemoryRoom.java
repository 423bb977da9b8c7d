package dev.vedette.store.command;

import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.machine.MemoryBounds;
import java.lang.System.Logger.Level;

/**
 * How much data and clients may grow before the process runs out of memory, whatever {@code maxmemory} says. Near the end,
 * commands that need memory are refused. Thread: the event loop.
 */
public final class MemoryRoom {

    private static final int CLIENT_SHARE = 4;
    private static final int CLIENT_SHARE_MIN = 16;
    /**
     * While there is plenty of room, it is looked at when commands have brought so many bytes, each counting for more. A quick
     * command leaves a megabyte at most, so those between two looks cannot take more than a quarter of a large room.
     */
    private static final int BYTES_BETWEEN_LOOKS_MIN = 64 << 10;

    private static final int BYTES_BETWEEN_LOOKS_MAX = 1 << 20;
    private static final int ROOM_SHARE_BETWEEN_LOOKS = 4096;

    private static final int BYTES_OF_COMMAND = 1024;

    private static final long LOG_MILLIS = 60_000;

    private final Keyspace keyspace;
    private final ClientBytes clients;
    private final MemoryUse memory;
    private final Clock clock;
    private final System.Logger log;
    private MemoryBounds bounds = MemoryBounds.ofProcess();
    private long leftBytes = Long.MAX_VALUE;
    private int bytesToLook;
    private long loggedMillis;

    MemoryRoom(Keyspace keyspace, ClientBytes clients, MemoryUse memory, Clock clock, System.Logger log) {
        this.keyspace = keyspace;
        this.clients = clients;
        this.memory = memory;
        this.clock = clock;
        this.log = log;
    }

    /** For tests: as if the process had these. */
    public void setBounds(MemoryBounds newBounds) {
        bounds = newBounds;
        look();
    }

    /**
     * Whether commands that need memory must be refused. Cheap while there is plenty.
     *
     * @param commandBytes the length of the command that asks
     */
    boolean isFull(int commandBytes) {
        bytesToLook -= BYTES_OF_COMMAND + Math.min(commandBytes, BYTES_BETWEEN_LOOKS_MAX);
        if (bytesToLook <= 0) {
            look();
            if (leftBytes <= 0) {
                logFull();
            }
        }
        return leftBytes <= 0;
    }

    /** Whether there is room for a value that takes so much at once. */
    public boolean holds(long bytes) {
        look();
        return bytes < leftBytes;
    }

    /** A command took long, so it may have left much: the next one looks. */
    void lookSoon() {
        bytesToLook = 0;
    }

    /** Measures anew. */
    public void look() {
        leftBytes = bounds.leftBytes(heapBytes(), outsideBytes());
        bytesToLook = leftBytes < bounds.heapBytes() / 4
                ? 0
                : Math.clamp(leftBytes / ROOM_SHARE_BETWEEN_LOOKS, BYTES_BETWEEN_LOOKS_MIN, BYTES_BETWEEN_LOOKS_MAX);
    }

    private long heapBytes() {
        return dataBytes() + keyspace.leftForSnapshotsBytes() + clients.total();
    }

    /** What data takes of the heap. */
    private long dataBytes() {
        return keyspace.dataBytes() - keyspace.cellBytes();
    }

    /** Free cells do not count: new strings go there. Some always are; what is more, defragmentation gives back. */
    private long outsideBytes() {
        long cells = keyspace.cellBytes();
        return cells + cells / 8 + memory.replicationBytes();
    }

    /** How much clients may hold together: a quarter of the heap, less where data fills it, but never nothing. */
    public long clientBytesMax() {
        long heap = bounds.heapBytes();
        long besideData = heap - heap / 8 - dataBytes();
        return Math.clamp(besideData, heap / CLIENT_SHARE_MIN, heap / CLIENT_SHARE);
    }

    private void logFull() {
        long now = clock.nowMillis();
        if (now - loggedMillis > LOG_MILLIS) {
            loggedMillis = now;
            log.log(
                    Level.WARNING,
                    "Memory is nearly full, so writes are refused: data and clients take " + (heapBytes() >> 20)
                            + " MB of the heap and " + (outsideBytes() >> 20) + " MB outside of it, and there is a "
                            + bounds + ". Set maxmemory with a policy that evicts keys, or give the server more memory"
                            + " (for the heap: -Xmx in VEDETTE_JAVA_OPTS).");
        }
    }
}

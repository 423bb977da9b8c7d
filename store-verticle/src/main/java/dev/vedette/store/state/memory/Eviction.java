package dev.vedette.store.state.memory;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.EvictionPolicy;
import dev.vedette.keyspace.EvictionPool;
import dev.vedette.store.extension.FreeMemory;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.LatencyMonitor;
import dev.vedette.store.state.stats.ServerStats;
import java.util.concurrent.TimeUnit;

/**
 * Keeps memory usage ({@link MemoryUse#usedBytes}) below maxmemory. Before each command, it evicts keys according to
 * the policy until usage is within the limit or the time budget (maxmemory-eviction-tenacity) runs out. A timer then
 * continues the work between commands. A cycle first evicts as much as the last command added, and defragments if
 * gaps pile up. Otherwise large writes would outrun the eviction of small keys.
 *
 * <p>If the heap or the machine fills up before maxmemory is reached, keys are evicted to keep a reserve of it free ({@link
 * MemoryUse#shortageBytes}).
 *
 * <p>Each eviction is propagated as a DEL or UNLINK, separately from the command that triggered it. A replica evicts
 * only if replica-ignore-maxmemory is off. Nothing is evicted while data is loading or clients are paused. Thread: the
 * event loop.
 */
public final class Eviction {

    private static final int KEYS_PER_CLOCK_CHECK = 16;
    /** Limits the bytes that one cycle evicts regardless of its time budget. */
    private static final long OWED_BYTES_MAX = 2 << 20;
    /** A shortage is evicted in batches of at least this size, because measuring it costs more than an eviction. */
    private static final long SHORTAGE_BATCH_BYTES = 16 << 10;
    /** Fragmentation is checked after this many bytes have been evicted. */
    private static final long DEFRAGMENT_INTERVAL_BYTES = 64 << 10;
    /** The time to close the gap that an evicted byte leaves, by moving about ten bytes. */
    private static final long DEFRAGMENT_NANOS_PER_BYTE = 8;

    private static final long DEFRAGMENT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryUse memoryUse;
    private final MemoryHeadroom headroom;
    private final SizingLog sizing;
    private final ServerStats stats;
    private final LatencyMonitor latency;
    private final EvictionPool pool = new EvictionPool();
    private boolean continuationScheduled;
    /** Whether the last cycle ran out of evictable keys. */
    private boolean exhausted;
    /** The excess that the last cycle left, or that a lower limit caused. */
    private long backlogBytes;

    private long evictedSinceDefragmentation;

    public Eviction(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryState memory,
            ServerStats stats,
            LatencyMonitor latency) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memoryUse = memory.usage;
        this.headroom = memory.headroom;
        this.sizing = memory.sizing;
        this.stats = stats;
        this.latency = latency;
    }

    /**
     * Evicts keys if usage exceeds maxmemory, or if the process is short of memory. Call between commands, and only if maxmemory is set.
     *
     * @return false if maxmemory is exceeded and nothing more can be evicted, so commands that need memory must be
     *     rejected
     */
    public boolean evictIfNeeded() {
        if (!mayEvict()) {
            return true;
        }
        long excess = memoryUse.excessBytes(instance.settings().maxMemoryBytes);
        backlogBytes = Math.min(backlogBytes, excess);
        boolean evicts = instance.settings().evictionPolicy.evicts() && !isImporting();
        boolean room = excess == 0 || evicts && evictExcess(excess);
        if (evicts && headroom.shortageBytes() > 0) {
            evictShortage();
        }
        stats.noteEviction(excess > 0 && (!room || continuationScheduled), instance.clock.nowMillis());
        return room;
    }

    private boolean evictExcess(long excess) {
        long freed = evict(excess, Math.min(excess - backlogBytes, OWED_BYTES_MAX));
        backlogBytes = Math.max(0, excess - freed);
        return !exhausted;
    }

    /** If no key can be evicted, writes continue until the reserve is used up, as they do without a policy. */
    private void evictShortage() {
        long shortage = memoryUse.shortageBytes(0, 0);
        if (shortage > 0) {
            // Only a small shortage can wait for the next cycle: the next write may need the rest of the reserve.
            long freed = evict(shortage + SHORTAGE_BATCH_BYTES, shortage - OWED_BYTES_MAX);
            if (freed > 0 && backlogBytes == 0) {
                sizing.evictsEarly();
            }
        }
        headroom.measure();
    }

    /**
     * Evicts keys for a long request that is arriving, without a time budget. Call between commands.
     *
     * @param onHeap heap bytes that the request needs in addition to its buffers
     * @param offHeap the same for off-heap bytes
     */
    public void evictForRequest(long onHeap, long offHeap) {
        evictIfNeeded();
        long shortage = mayEvict() && !isImporting() ? memoryUse.shortageBytes(onHeap, offHeap) : 0;
        if (shortage > 0) {
            evict(shortage, shortage);
            headroom.measure();
        }
    }

    /** Returns whether the server is a cache, and these bytes would fit if it were empty. */
    public boolean canEvictFor(long onHeap, long offHeap) {
        return memoryUse.isCache()
                && onHeap < memoryUse.heapCapacityBytes()
                && offHeap < memoryUse.machineCapacityBytes();
    }

    /** See {@link dev.vedette.store.extension.ExtensionHost#evict}. */
    public boolean evictForExtension() {
        return memoryUse.isCache() && !ignoresMaxMemory() && evictIfNeeded();
    }

    public FreeMemory freeMemory() {
        long limit = instance.settings().maxMemoryBytes;
        EvictionPolicy policy = instance.settings().evictionPolicy;
        long data = limit - memoryUse.usedBytes() + memoryUse.notCountedBytes() + memoryUse.clientBytes();
        if (limit == 0) {
            limit = memoryUse.bounds.heapBytes();
            data = memoryUse.leftWithoutMaxmemory();
        } else if (ignoresMaxMemory() || policy.evicts() && !policy.isOnlyWithTtl() && !isImporting()) {
            data = memoryUse.bounds.machineBytes();
        }
        return new FreeMemory(
                memoryUse.bounds.heapLeftBytes(memoryUse.onHeapBytes()), memoryUse.machineLeftBytes(), data, limit);
    }

    private boolean ignoresMaxMemory() {
        return dataset.control.site.isStandby()
                || (dataset.replication.isReplica() && instance.settings().replicaIgnoreMaxMemory);
    }

    private boolean isImporting() {
        return instance.settings().importMode && !dataset.replication.isReplica();
    }

    private boolean mayEvict() {
        return !dataset.persistence.isLoading() && !clients.pauses.isActive() && !ignoresMaxMemory();
    }

    /**
     * Evicts {@code excess} bytes, continuing later if time runs out, and returns the bytes freed.
     *
     * @param owed the part that is evicted regardless of the time budget
     */
    private long evict(long excess, long owed) {
        long start = System.nanoTime();
        long nanosMax = nanosMax(instance.settings().evictionTenacity);
        long freed = 0;
        int keys = 0;
        exhausted = false;
        while (freed < excess && !exhausted) {
            EvictionPool.Victim victim = pool.next(
                    dataset.keyspace, instance.settings().evictionPolicy, instance.settings().maxMemorySamples);
            exhausted = victim == null;
            if (victim != null) {
                freed += remove(victim);
                if (++keys % KEYS_PER_CLOCK_CHECK == 0 && freed >= owed && System.nanoTime() - start > nanosMax) {
                    scheduleContinuation();
                    break;
                }
            }
        }
        defragmentAfter(freed);
        // Evictions are independent, so they are not wrapped in MULTI/EXEC.
        dataset.keyOffsets.endRemovals();
        clients.tracking.sendPendingBetweenCommands();
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        latency.add("eviction-cycle", millis, instance.clock.nowMillis());
        return freed;
    }

    private void defragmentAfter(long freedBytes) {
        evictedSinceDefragmentation += freedBytes;
        if (evictedSinceDefragmentation >= DEFRAGMENT_INTERVAL_BYTES) {
            if (dataset.keyspace.isFragmented()) {
                long nanos = Math.min(evictedSinceDefragmentation * DEFRAGMENT_NANOS_PER_BYTE, DEFRAGMENT_NANOS_MAX);
                dataset.keyspace.defragment(System.nanoTime() + nanos);
            }
            evictedSinceDefragmentation = 0;
        }
    }

    private long remove(EvictionPool.Victim victim) {
        Database database = victim.database();
        byte[] key = victim.key();
        long before = database.dataBytes();
        long largeBefore = dataset.keyspace.largeValuesRemoved();
        database.remove(key, 0, key.length);
        if (instance.settings().lazyfreeLazyEviction) {
            stats.add(Counter.LAZY_FREED_OBJECTS, dataset.keyspace.largeValuesRemoved() - largeBefore);
        }
        long freed = before - database.dataBytes();
        long tracked = clients.tracking.heapBytes();
        dataset.keyChanges.evicted(database, key);
        return freed + Math.max(0, tracked - clients.tracking.heapBytes()) + dataset.extensions.reportEviction();
    }

    /**
     * Returns the time budget per eviction cycle. It grows linearly to 0.5 ms at tenacity 10, then exponentially; 100
     * means no limit.
     */
    static long nanosMax(int tenacity) {
        if (tenacity <= 10) {
            return tenacity * 50_000L;
        }
        return tenacity < 100 ? (long) (500_000 * Math.pow(1.15, tenacity - 10)) : Long.MAX_VALUE;
    }

    private void scheduleContinuation() {
        if (!continuationScheduled) {
            continuationScheduled = true;
            instance.clock.after(1, this::continueEviction);
        }
    }

    private void continueEviction() {
        continuationScheduled = false;
        if (instance.settings().maxMemoryBytes > 0) {
            instance.clock.tick();
            evictIfNeeded();
        }
    }

    /**
     * Called after CONFIG SET changes maxmemory. Schedules eviction, and logs a warning if usage exceeds the new limit.
     */
    public void limitChanged() {
        long limit = instance.settings().maxMemoryBytes;
        if (limit == 0) {
            return;
        }
        long excess = memoryUse.excessBytes(limit);
        backlogBytes = excess;
        if (excess > 0) {
            instance.log.log(
                    System.Logger.Level.WARNING,
                    "The new maxmemory (" + limit + " bytes) is below the current usage (" + (limit + excess)
                            + " bytes). Depending on maxmemory-policy, keys will be evicted or writes rejected.");
        }
        scheduleContinuation();
    }
}

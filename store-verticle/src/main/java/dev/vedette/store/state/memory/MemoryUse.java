package dev.vedette.store.state.memory;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.machine.OtherParts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.platform.heap.JavaHeap;
import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes this node's memory usage for INFO, MEMORY STATS and maxmemory, without scanning the data.
 *
 * <p>As in Redis, used memory consists of data, tables, client buffers and replication buffers. JVM heap usage would be
 * unsuitable, because it includes garbage, which would cause needless eviction. {@link #heapUsedBytes} and {@link
 * #residentBytes} report the whole process.
 */
public final class MemoryUse {

    private static final long PAGE_BYTES = 4096;
    private static final Path STATM = Path.of("/proc/self/statm");
    private static final long SYSTEM_BYTES = readSystemBytes();

    /** The nominal usage of an empty server: roughly its tables, counters and settings. */
    private static final long STARTUP_BYTES = 1 << 20;

    /** The part of {@link #STARTUP_BYTES} that covers users and logs, so that an ordinary slow command evicts no key. */
    private static final long STARTUP_ADMINISTRATION_BYTES = STARTUP_BYTES / 2;

    /** Off-heap gaps are estimated at a fixed share, because new values reuse them and defragmentation releases any excess. */
    private static final int GAP_SHARE = 8;

    private final Dataset dataset;
    private final ClientBytes clients;
    private final Instance instance;
    private final ServerConfig config;
    private LongSupplier scriptBytes = () -> 0;
    private LongSupplier tableBytes = () -> 0;
    private LongSupplier administrationBytes = () -> 0;
    private long peakBytes;
    private long underestimatedBytes;
    private final MemoryBounds processBounds = MemoryBounds.ofProcess().beside(OtherParts.bytesOfProcess());
    MemoryBounds bounds = processBounds;
    /** Null if the bounds are not those of a heap that can be measured. */
    private @Nullable UncountedHeap uncounted;

    /** Null unless the process has other servers, whose memory as last read is {@link #others}. */
    private final @Nullable SharedMemory shared;

    private SharedMemory.Use others = SharedMemory.Use.NONE;

    MemoryUse(Dataset dataset, ClientBytes clients, Instance instance) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.config = instance.config;
        this.uncounted = new UncountedHeap(new JavaHeap(), instance.clock, instance.log);
        shared = config.isShardOfNode() ? SharedMemory.join() : null;
    }

    /** Exchanges the memory in use with the other servers of a sharded node. */
    public void share() {
        if (shared != null) {
            long data = countedHeapDataBytes();
            others = shared.exchange(new SharedMemory.Use(
                    data + heapBytesBesideData(),
                    data,
                    ownOffHeapBytes(dataset.keyspace.occupiedOffHeapBytes()),
                    unlimitedBytes()));
        }
    }

    /** Call when the server has stopped. */
    public void close() {
        Optional.ofNullable(shared).ifPresent(SharedMemory::leave);
    }

    /** Returns whether this server decides when to compact the heap, which only one server of a process may. */
    public boolean watchesHeap() {
        return shared == null || shared.isOldest();
    }

    /** Returns the heap memory of the data of the other servers in this process. */
    public long otherHeapDataBytes() {
        return others.heapDataBytes();
    }

    void setBounds(MemoryBounds newBounds, @Nullable JavaHeap heap) {
        bounds = newBounds;
        uncounted = heap == null ? null : new UncountedHeap(heap, instance.clock, instance.log);
    }

    /** Compares the counts with the real heap, and returns its free bytes; see {@link UncountedHeap#check}. */
    long compareWithHeap(boolean writing) {
        // The values of a load are live before they are counted.
        if (uncounted == null || dataset.persistence.isLoading()) {
            return Long.MAX_VALUE;
        }
        share();
        long data = countedHeapDataBytes();
        return uncounted.check(
                bounds,
                data + heapBytesBesideData() + others.heapBytes(),
                data + others.heapDataBytes(),
                dataset.persistence.dirty(),
                writing);
    }

    /** Sets the source of Lua's native memory. It counts against the machine's limit but, as in Redis, not maxmemory. */
    public void countScripts(LongSupplier bytes) {
        scriptBytes = bytes;
    }

    /**
     * Sets the sources of the heap memory of the server-wide tables. They are called for most commands, so they must return running
     * totals.
     *
     * @param tables the tracking table and the sources of scripts and functions
     * @param administration ACL users, the ACL log and the command logs
     */
    public void countTables(LongSupplier tables, LongSupplier administration) {
        tableBytes = tables;
        administrationBytes = administration;
    }

    /** Returns the server-wide tables' share of used_memory. */
    public long tableBytes() {
        return tableBytes.getAsLong() + Math.max(0, administrationBytes.getAsLong() - STARTUP_ADMINISTRATION_BYTES);
    }

    /** Returns used_memory, and updates the peak. */
    public long usedBytes() {
        long used = STARTUP_BYTES
                + dataset.keyspace.dataBytes()
                + dataset.extensions.memoryBytes()
                + dataset.extensions.cursorBytes()
                + tableBytes()
                + clientBytes()
                + replicationBytes();
        peakBytes = Math.max(peakBytes, used);
        return used;
    }

    /**
     * Returns the bytes by which usage exceeds the limit, or 0. Replica output beyond the backlog and output for
     * tracking clients are excluded: each eviction adds to those buffers, so counting them would create a feedback
     * loop.
     */
    public long excessBytes(long limit) {
        long used = usedBytes();
        if (used <= limit) {
            return 0;
        }
        if (used - clientBytes() <= limit) {
            // Remeasure first, so that no key is evicted because of client buffers that have since drained.
            clients.refresh();
            used = usedBytes();
        }
        return Math.max(0, used - notCountedBytes() - clients.sum().trackedOutput() - limit);
    }

    /** Returns mem_not_counted_for_evict: used memory that does not count towards maxmemory. */
    public long notCountedBytes() {
        // A cursor holds all its rows until they are read. In Redis it holds none, and evicts no keys.
        return Math.max(0, replicationBytes() - config.getLong("repl-backlog-size")) + dataset.extensions.cursorBytes();
    }

    /** Returns the highest {@link #usedBytes} observed. */
    public long peakBytes() {
        usedBytes();
        return peakBytes;
    }

    /** Returns the usage of a server without data. */
    public long startupBytes() {
        return STARTUP_BYTES;
    }

    /** Returns the totals of the clients, after bringing them up to date. */
    public ClientBytes currentClients() {
        clients.settle();
        return clients;
    }

    /** Returns the memory held by clients, as last measured. */
    public long clientBytes() {
        return clients.total();
    }

    /**
     * Returns the memory of the replication backlog and replica queues, including changes that have not reached them
     * yet.
     */
    public long replicationBytes() {
        return dataset.replication.backlog().memoryBytesAt(dataset.changes.offset());
    }

    /**
     * Returns the part of {@link #replicationBytes} that Redis would not hold: data already sent to replicas, retained
     * so that they can resume after a broken link.
     */
    public long retainedBytes() {
        return dataset.replication.backlog().retainedBytes();
    }

    /**
     * Returns the value of used_memory at which keys are evicted or writes are rejected: maxmemory, or less if the heap
     * or the machine fills up first. That part is an estimate, which becomes exact as usage approaches it.
     */
    public long limitBytes() {
        long used = usedBytes();
        // Assumes that further data has the same share on the heap.
        long heapLeft = bounds.heapLeftBytes(onHeapBytes()) - (isCache() ? bounds.heapReserveBytes() : 0);
        long untilHeapIsFull =
                (long) ((double) heapLeft * used / Math.clamp(onHeapBytes() - others.heapBytes(), 1, used));
        long untilMachineIsFull = valueLeftBytes() - (isCache() ? bounds.machineReserveBytes() : 0);
        long ofProcess = used + Math.max(0, Math.min(untilHeapIsFull, untilMachineIsFull));
        long configured = config.getLong("maxmemory");
        return configured == 0 ? ofProcess : Math.min(configured, ofProcess);
    }

    /** Returns whether the configuration asks for eviction. As in Redis, a policy has no effect without maxmemory. */
    boolean isCache() {
        return instance.settings().maxMemoryBytes > 0
                && instance.settings().evictionPolicy.evicts();
    }

    /**
     * Returns the bytes that a cache must evict to restore the reserves of the heap and the machine, or 0.
     *
     * <p>Memory that grows with each eviction is excluded, or one shortage would empty the cache: the old values of snapshots and
     * key views, and the output that {@link #excessBytes} excludes.
     *
     * @param moreOnHeap heap bytes that are about to be allocated
     * @param moreOffHeap off-heap bytes that are about to be allocated
     */
    long shortageBytes(long moreOnHeap, long moreOffHeap) {
        long data = heapDataBytes();
        long onHeap = data + clients.sum().onHeap() + others.heapBytes() + moreOnHeap;
        long offHeap = offHeapBytes(dataset.keyspace.offHeapBytes())
                - notCountedBytes()
                - clients.sum().trackedOutput()
                + moreOffHeap;
        long ofHeap = bounds.heapReserveBytes() - bounds.heapLeftBytes(onHeap);
        if (ofHeap > 0 && data > 0) {
            // An evicted key also frees its share of the uncounted heap.
            ofHeap = (long) Math.ceil(ofHeap * ((double) countedHeapDataBytes() / data));
        }
        long ofMachine = bounds.machineReserveBytes() - bounds.machineLeftBytes(onHeap, Math.max(0, offHeap));
        return Math.max(0, Math.max(ofHeap, ofMachine));
    }

    /** Returns the most off-heap data that the machine can hold. */
    long machineCapacityBytes() {
        long free = bounds.machineLeftBytes(0, 0) - (isCache() ? bounds.machineReserveBytes() : 0);
        return Math.max(0, free - free / (GAP_SHARE + 1));
    }

    /** Returns the most data that the heap can hold. */
    long heapCapacityBytes() {
        return bounds.heapLeftBytes(0) - (isCache() ? bounds.heapReserveBytes() : 0);
    }

    /** Returns how many more bytes fit into the heap and the machine, or a negative number if a limit is exceeded. */
    long leftBytes() {
        return Math.min(bounds.heapLeftBytes(onHeapBytes()), valueLeftBytes());
    }

    /**
     * Like {@link #leftBytes}, for large values. They are off-heap, but without maxmemory the size of the heap limits
     * them too: operators rely on -Xmx to keep servers that share a machine apart.
     */
    long valueLeftBytes() {
        long left = machineLeftBytes();
        return config.getLong("maxmemory") > 0 ? left : Math.min(left, leftWithoutMaxmemory());
    }

    long leftWithoutMaxmemory() {
        return bounds.heapLeftBytes(unlimitedBytes() + others.unlimitedBytes());
    }

    private long unlimitedBytes() {
        long unpacked = dataset.keyspace.dataBytes() - dataset.keyspace.packedBytes();
        long inTransit = clients.total() - clients.sum().offHeapOutput(); // direct buffers have their own limit
        return unpacked + dataset.extensions.memoryBytes() + tableBytes() + inTransit;
    }

    /** Returns the heap bytes used by data, snapshots, key views and clients, and by the other servers in this process. */
    long onHeapBytes() {
        return heapDataBytes() + heapBytesBesideData() + others.heapBytes();
    }

    private long heapBytesBesideData() {
        return dataset.keyspace.heapCopyOnWriteBytes()
                + dataset.extensions.viewBytes()
                + clients.sum().onHeap();
    }

    /** Returns the heap bytes used by data, including the extensions' state, the server-wide tables and {@link UncountedHeap}. */
    long heapDataBytes() {
        long counted = countedHeapDataBytes();
        return counted + (uncounted == null ? 0 : uncounted.bytes(counted + others.heapDataBytes()));
    }

    private long countedHeapDataBytes() {
        return dataset.keyspace.dataBytes()
                - dataset.keyspace.offHeapBytes()
                + dataset.extensions.heapBytes()
                + tableBytes();
    }

    /** Returns the off-heap usage, including that of the other servers in this process. */
    long offHeapBytes() {
        return offHeapBytes(dataset.keyspace.occupiedOffHeapBytes());
    }

    private long offHeapBytes(long valueBytes) {
        return ownOffHeapBytes(valueBytes) + others.offHeapBytes();
    }

    private long ownOffHeapBytes(long valueBytes) {
        return valueBytes
                + valueBytes / GAP_SHARE
                + dataset.extensions.offHeapBytes()
                + replicationBytes()
                + scriptBytes.getAsLong() * 5 / 4 // with the overhead of malloc
                + clients.total()
                - clients.sum().onHeap();
    }

    /** Like {@link #leftBytes}, for the machine's limit alone. */
    long machineLeftBytes() {
        return bounds.machineLeftBytes(onHeapBytes(), offHeapBytes()) - underestimatedBytes;
    }

    /**
     * Corrects {@link #machineLeftBytes} by the resident size, which also has the gaps and the garbage of heavy writes. Eviction
     * ignores the correction, because freed memory stays resident for a while.
     *
     * @param needed false ends the correction, so that memory that is about to be reused rejects no write
     */
    public void compareWithResidentSize(boolean needed) {
        underestimatedBytes = 0;
        if (needed) {
            underestimatedBytes = Math.max(0, machineLeftBytes() - residentLeftBytes());
        }
    }

    /** Asks the kernel how much the process can still grow. Without real bounds, returns the machine's size. */
    long residentLeftBytes() {
        return bounds.equals(processBounds) ? bounds.residentLeftBytes(anonymousBytes()) : bounds.machineBytes();
    }

    /** Returns the resident memory that the kernel cannot reclaim, or 0 if it is unavailable. */
    private static long anonymousBytes() {
        String[] pages = words(STATM);
        return pages.length < 3 ? 0 : (Long.parseLong(pages[1]) - Long.parseLong(pages[2])) * PAGE_BYTES;
    }

    /** Returns the limits of the heap and of the whole process. */
    public MemoryBounds bounds() {
        return bounds;
    }

    /** Returns the used Java heap, including garbage. */
    public static long heapUsedBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Returns the committed Java heap. */
    public static long heapCommittedBytes() {
        return Runtime.getRuntime().totalMemory();
    }

    /** Returns the process's resident set size, or 0 if it is unavailable. */
    public static long residentBytes() {
        String[] pages = words(STATM);
        return pages.length < 2 ? 0 : Long.parseLong(pages[1]) * PAGE_BYTES;
    }

    /** Returns the machine's physical memory, or 0 if it is unavailable. */
    public static long systemBytes() {
        return SYSTEM_BYTES;
    }

    private static long readSystemBytes() {
        String[] words = words(Path.of("/proc/meminfo"));
        return words.length < 2 ? 0 : Long.parseLong(words[1]) * 1024;
    }

    private static String[] words(Path file) {
        try {
            return Files.readString(file).trim().split("\\s+");
        } catch (IOException notThisSystem) {
            return new String[0];
        }
    }
}

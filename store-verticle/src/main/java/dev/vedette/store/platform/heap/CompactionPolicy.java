package dev.vedette.store.platform.heap;

import dev.vedette.store.platform.heap.HeapCompaction.Result;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to compact the heap ({@link HeapCompaction}). Under load it compacts when much is garbage or free.
 * On an idle server it compacts whenever memory can be returned to the OS.
 *
 * <p>The GC only considers heap occupancy, so under constant eviction it would let the handles of dead values grow to
 * several times the live ones. This class estimates the garbage as the heap usage, minus the dataset's share, minus the other
 * live objects found by the last compaction.
 *
 * <p>Runs on the event loop.
 */
public final class CompactionPolicy {

    /** Garbage that is always tolerated under load: the young generation plus the GC's headroom. */
    private static final long BUSY_BYTES_MIN = 48L << 20;

    private static final int BUSY_SHARE = 5;

    /**
     * Free heap that is always tolerated under load. G1 expands the heap when young collections are frequent. Each expansion
     * moves the young generation to new regions, and the former ones stay resident.
     */
    private static final long BUSY_FREE_BYTES_MIN = 128L << 20;

    private static final long REST_BYTES_MIN = 3L << 20;
    private static final int REST_SHARE = 16;

    /** The server is idle after this many consecutive checks below both of the following limits. */
    private static final int QUIET_LOOKS = 2;

    private static final long QUIET_COMMANDS_MAX = 100;
    private static final long QUIET_BYTES_MAX = 3L << 19;

    /**
     * The estimate of live non-data objects decays by this fraction per check, because it may reflect a temporary peak.
     */
    private static final int FADING_SHARE = 32;

    /**
     * The checks that pass between compactions of an idle server whose data has not shrunk. Its timers and monitors keep producing garbage,
     * and collecting that would take more CPU time than all its other work.
     */
    private static final List<Integer> REST_PAUSES = List.of(0, 0, 30, 600);

    private final Executor threads;
    private final Supplier<Result> collector;
    private volatile boolean collecting;
    /** The result of the last compaction, until the next check consumes it. */
    private volatile @Nullable Result result;

    /** Live bytes other than the dataset after the last compaction, decaying. */
    private long runtimeBytes;

    private long restUsedBytes;
    private long restCommittedBytes;
    private long restDataBytes;
    private long lastUsedBytes;
    private long lastCommands;
    private boolean busy = true;
    private int quietLooks;
    private boolean collectedAtRest;
    private int compactionsAtRest;
    private int looksSinceCompaction;

    /**
     * @param threads runs a task off the event loop
     * @param collector compacts the heap and blocks until done
     */
    CompactionPolicy(Executor threads, Supplier<Result> collector) {
        this.threads = threads;
        this.collector = collector;
    }

    /** Returns the watch for this process. It never compacts if the GC would have to stop the world. */
    public static CompactionPolicy ofProcess() {
        Executor threads =
                task -> Thread.ofPlatform().daemon().name("vedette-garbage").start(task);
        return new CompactionPolicy(HeapCompaction.CONCURRENT ? threads : task -> {}, HeapCompaction::run);
    }

    /**
     * Checks the heap and starts a compaction if one is due. Must be called once a second.
     *
     * @param usedBytes heap usage, including garbage
     * @param committedBytes the heap size
     * @param dataBytes the dataset's share of the heap
     * @param commands the total number of commands executed
     */
    public void look(long usedBytes, long committedBytes, long dataBytes, long commands) {
        busy = Math.abs(commands - lastCommands) > QUIET_COMMANDS_MAX;
        boolean quiet = !busy && Math.abs(usedBytes - lastUsedBytes) <= QUIET_BYTES_MAX;
        quietLooks = quiet ? Math.min(QUIET_LOOKS, quietLooks + 1) : 0;
        compactionsAtRest = busy ? 0 : compactionsAtRest;
        looksSinceCompaction++;
        lastCommands = commands;
        lastUsedBytes = usedBytes;
        runtimeBytes -= runtimeBytes / FADING_SHARE;
        if (collecting) {
            return;
        }
        Result left = result;
        if (left != null) {
            result = null;
            runtimeBytes = Math.max(0, left.usedBytes() - dataBytes);
            restUsedBytes = collectedAtRest ? left.usedBytes() : 0;
            restCommittedBytes = left.committedBytes();
            restDataBytes = Math.max(restDataBytes, dataBytes);
        } else if (quietLooks == QUIET_LOOKS
                ? isWorthItAtRest(usedBytes, committedBytes, dataBytes)
                : isWorthItUnderLoad(usedBytes, committedBytes, dataBytes)) {
            begin(quietLooks == QUIET_LOOKS);
            restDataBytes = dataBytes;
        }
    }

    /** Returns whether more than a few commands ran between the last two checks, or since the last one. */
    public boolean isBusy(long commands) {
        return busy || Math.abs(commands - lastCommands) > QUIET_COMMANDS_MAX;
    }

    public boolean isCompacting() {
        return collecting;
    }

    /** Postpones the idle compaction, because more garbage is about to be produced. */
    public void expectGarbage() {
        quietLooks = 0;
    }

    private boolean isWorthItUnderLoad(long usedBytes, long committedBytes, long dataBytes) {
        long freeBytes = committedBytes - Math.max(usedBytes, restCommittedBytes);
        return usedBytes - dataBytes - runtimeBytes > BUSY_BYTES_MIN + dataBytes / BUSY_SHARE
                || busy && freeBytes > BUSY_FREE_BYTES_MIN + 2 * dataBytes;
    }

    /**
     * Compares with the state after the last compaction, so that a heap that cannot shrink is not compacted repeatedly.
     */
    private boolean isWorthItAtRest(long usedBytes, long committedBytes, long dataBytes) {
        long allowed = REST_BYTES_MIN + dataBytes / REST_SHARE;
        long grownBytes = Math.max(usedBytes - restUsedBytes, committedBytes - restCommittedBytes);
        boolean rested = looksSinceCompaction >= REST_PAUSES.get(Math.min(compactionsAtRest, REST_PAUSES.size() - 1));
        return grownBytes > (rested ? allowed : allowed + BUSY_BYTES_MIN) || restDataBytes - dataBytes > allowed;
    }

    /**
     * Compacts now, because the whole dataset has become garbage. Does nothing if the heap is small or a compaction is
     * running.
     */
    public void collect() {
        if (!collecting && lastUsedBytes > BUSY_BYTES_MIN) {
            begin(false);
        }
    }

    private void begin(boolean atRest) {
        collecting = true;
        collectedAtRest = atRest;
        compactionsAtRest += atRest ? 1 : 0;
        looksSinceCompaction = 0;
        threads.execute(() -> {
            try {
                result = collector.get();
            } finally {
                collecting = false;
            }
        });
    }
}

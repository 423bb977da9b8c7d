package dev.vedette.store.platform.heap;

import dev.vedette.store.platform.heap.HeapCompaction.Result;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to compact the heap ({@link HeapCompaction}). Under load it compacts when there is much garbage, or when
 * a little garbage lingers. On an idle server it compacts whenever memory can be returned to the OS.
 *
 * <p>The GC only considers heap occupancy, so under constant overwrites it would let the heap grow to several times the
 * dataset. This class estimates the garbage as the heap usage, minus the dataset ({@code used_memory}), minus the other
 * live objects found by the last compaction.
 *
 * <p>Runs on the event loop.
 */
public final class CompactionPolicy {

    /** Garbage that is always tolerated under load: the young generation plus the GC's headroom. */
    private static final long BUSY_BYTES_MIN = 48L << 20;

    private static final int BUSY_SHARE = 5;

    /** Garbage above this amount is tolerated only for a limited time. */
    private static final long LINGERING_BYTES_MIN = 8L << 20;

    private static final int LINGERING_SHARE = 32;
    private static final int LINGERING_LOOKS_MIN = 15;
    /**
     * Lingering garbage is tolerated one check longer per this many bytes of data. Compaction then takes the same share
     * of time at any heap size.
     */
    private static final long LINGERING_LOOK_BYTES = 20L << 20;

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

    private final Executor threads;
    private final Supplier<Result> collector;
    private final Runnable expander;
    private volatile boolean collecting;
    /** The result of the last compaction, until the next check consumes it. */
    private volatile @Nullable Result result;

    /** Live bytes other than the dataset after the last compaction; the next field holds the decayed value. */
    private long aliveBytes;

    private long runtimeBytes;
    private int lingeringLooks;
    /** True if the lingering garbage has survived a collection, and so is in the old generation. */
    private boolean lingeringIsOld;

    private long restUsedBytes;
    private long restCommittedBytes;
    private long restDataBytes;
    private long lastUsedBytes;
    private long lastCommands;
    private boolean busy = true;
    private int quietLooks;
    private boolean collectedAtRest;
    /** When load arrives, a heap smaller than this is expanded, at most once per compaction. */
    private long roomyBytes;

    /**
     * @param threads runs a task off the event loop
     * @param collector compacts the heap and blocks until done
     * @param expander grows the heap for the young generation
     */
    CompactionPolicy(Executor threads, Supplier<Result> collector, Runnable expander) {
        this.expander = expander;
        this.threads = threads;
        this.collector = collector;
    }

    /** Returns the watch for this process. It never compacts if the GC would have to stop the world. */
    public static CompactionPolicy ofProcess() {
        Executor threads =
                task -> Thread.ofPlatform().daemon().name("vedette-garbage").start(task);
        return new CompactionPolicy(
                HeapCompaction.CONCURRENT ? threads : task -> {}, HeapCompaction::run, HeapCompaction::expand);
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
        noteLingering(usedBytes, dataBytes);
        lastCommands = commands;
        lastUsedBytes = usedBytes;
        runtimeBytes -= runtimeBytes / FADING_SHARE;
        if (collecting) {
            return;
        }
        Result left = result;
        if (left != null) {
            result = null;
            aliveBytes = Math.max(0, left.usedBytes() - dataBytes);
            runtimeBytes = aliveBytes;
            lingeringLooks = 0;
            restUsedBytes = collectedAtRest ? left.usedBytes() : 0;
            restCommittedBytes = left.committedBytes();
            roomyBytes = left.usedBytes() + HeapCompaction.YOUNG_BYTES;
            restDataBytes = Math.max(restDataBytes, dataBytes);
        } else if (quietLooks == QUIET_LOOKS
                ? isWorthItAtRest(usedBytes, committedBytes, dataBytes)
                : isWorthItUnderLoad(usedBytes, dataBytes)) {
            begin(quietLooks == QUIET_LOOKS);
            restDataBytes = dataBytes;
        } else if (busy && committedBytes < roomyBytes) {
            roomyBytes = 0;
            threads.execute(expander);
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

    private void noteLingering(long usedBytes, long dataBytes) {
        boolean lingers = usedBytes - dataBytes - aliveBytes > LINGERING_BYTES_MIN + dataBytes / LINGERING_SHARE;
        lingeringIsOld = lingers && lingeringLooks > 0 && (lingeringIsOld || usedBytes < lastUsedBytes);
        lingeringLooks = lingers ? lingeringLooks + 1 : 0;
    }

    private boolean isWorthItUnderLoad(long usedBytes, long dataBytes) {
        return usedBytes - dataBytes - runtimeBytes > BUSY_BYTES_MIN + dataBytes / BUSY_SHARE
                || lingeringIsOld && lingeringLooks >= Math.max(LINGERING_LOOKS_MIN, dataBytes / LINGERING_LOOK_BYTES);
    }

    /**
     * Compares with the state after the last compaction, so that a heap that cannot shrink is not compacted repeatedly.
     */
    private boolean isWorthItAtRest(long usedBytes, long committedBytes, long dataBytes) {
        long allowed = REST_BYTES_MIN + dataBytes / REST_SHARE;
        return usedBytes - restUsedBytes > allowed
                || committedBytes - restCommittedBytes > allowed
                || restDataBytes - dataBytes > allowed;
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
        threads.execute(() -> {
            try {
                result = collector.get();
            } finally {
                collecting = false;
            }
        });
    }
}

package dev.vedette.store;

import dev.vedette.store.machine.HeapCompaction;
import dev.vedette.store.machine.HeapCompaction.Result;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the heap is compacted ({@link HeapCompaction}): under load when it holds much more than the data, or a little
 * more for long, and at rest when there is anything worth giving back.
 *
 * <p>The collector itself goes by how full the heap is; a store that is written over and over would let the heap grow to
 * several times the data first. What the data take is known here ({@code used_memory}), and what else is alive is known
 * from the last compaction, so the rest is garbage.
 *
 * <p>Thread: the event loop.
 */
final class GarbageWatch {

    /** Garbage that is always allowed under load: the young generation, and what the collector needs to work. */
    private static final long BUSY_BYTES_MIN = 48L << 20;

    private static final int BUSY_SHARE = 5;

    /** Less garbage than that is allowed for some time only. */
    private static final long LINGERING_BYTES_MIN = 8L << 20;

    private static final int LINGERING_SHARE = 32;
    private static final int LINGERING_LOOKS_MIN = 15;
    /** A look more for so many bytes of data, so that compactions take the same share of the time in a heap of any size. */
    private static final long LINGERING_LOOK_BYTES = 20L << 20;

    private static final long REST_BYTES_MIN = 3L << 20;
    private static final int REST_SHARE = 16;

    /** A server is at rest when it stayed below both limits between two looks, so many times in a row. */
    private static final int QUIET_LOOKS = 2;

    private static final long QUIET_COMMANDS_MAX = 100;
    private static final long QUIET_BYTES_MAX = 3L << 19;

    /** What was alive besides the data fades by this share at each look: it may have been a passing peak. */
    private static final int FADING_SHARE = 32;

    private final Executor threads;
    private final Supplier<Result> collector;
    private final Supplier<Result> restCollector;
    private final Runnable expander;
    private volatile boolean collecting;
    /** What the last compaction left, until the next look takes note of it. */
    private volatile @Nullable Result result;

    /** What was alive besides the data after the last compaction, and that as it fades. */
    private long aliveBytes;

    private long runtimeBytes;
    private int lingeringLooks;
    /** A collection has not freed the lingering garbage, so it is not that of the young generation. */
    private boolean lingeringIsOld;

    private long restUsedBytes;
    private long restCommittedBytes;
    private long restDataBytes;
    private long lastUsedBytes;
    private long lastCommands;
    private boolean busy = true;
    private int quietLooks;
    private boolean collectedAtRest;
    /** A smaller heap than this is expanded when load comes, once after each compaction; after one at rest, any. */
    private long roomyBytes;

    /**
     * @param threads runs a task elsewhere than on the event loop
     * @param collector compacts the heap, and returns when that is done
     * @param restCollector the same for a server at rest
     * @param expander makes room for the young generation
     */
    GarbageWatch(Executor threads, Supplier<Result> collector, Supplier<Result> restCollector, Runnable expander) {
        this.restCollector = restCollector;
        this.expander = expander;
        this.threads = threads;
        this.collector = collector;
    }

    /** One for this process; does nothing where collecting would stop the world. */
    static GarbageWatch ofProcess() {
        return HeapCompaction.CONCURRENT
                ? new GarbageWatch(
                        task -> Thread.ofPlatform()
                                .daemon()
                                .name("vedette-garbage")
                                .start(task),
                        HeapCompaction::run,
                        HeapCompaction::runAtRest,
                        HeapCompaction::expand)
                : new GarbageWatch(task -> {}, HeapCompaction::run, HeapCompaction::runAtRest, HeapCompaction::expand);
    }

    /**
     * To be called once a second.
     *
     * @param usedBytes what the heap holds, garbage included
     * @param committedBytes the size of the heap
     * @param dataBytes what the data take of it
     * @param commands how many the server has run so far
     */
    void look(long usedBytes, long committedBytes, long dataBytes, long commands) {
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
            roomyBytes = collectedAtRest ? Long.MAX_VALUE : left.usedBytes() + HeapCompaction.YOUNG_BYTES;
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

    /** Whether more than a few commands came between the last two looks, or have come since. */
    boolean isBusy(long commands) {
        return busy || Math.abs(commands - lastCommands) > QUIET_COMMANDS_MAX;
    }

    boolean isCompacting() {
        return collecting;
    }

    /** More garbage is about to come: the compaction at rest waits for it. */
    void expectGarbage() {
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

    /** Goes by what has changed since the last time, so that a heap which cannot shrink is left alone. */
    private boolean isWorthItAtRest(long usedBytes, long committedBytes, long dataBytes) {
        long allowed = REST_BYTES_MIN + dataBytes / REST_SHARE;
        return usedBytes - restUsedBytes > allowed
                || committedBytes - restCommittedBytes > allowed
                || restDataBytes - dataBytes > allowed;
    }

    /** All data has become garbage at once: compacts now, unless the heap is small or a compaction runs. */
    void collect() {
        if (!collecting && lastUsedBytes > BUSY_BYTES_MIN) {
            begin(false);
        }
    }

    private void begin(boolean atRest) {
        collecting = true;
        collectedAtRest = atRest;
        threads.execute(() -> {
            try {
                result = (atRest ? restCollector : collector).get();
            } finally {
                collecting = false;
            }
        });
    }
}

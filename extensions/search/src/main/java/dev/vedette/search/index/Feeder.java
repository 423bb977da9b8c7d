package dev.vedette.search.index;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.store.extension.ExtensionHost;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Scans the keyspace and fills the queues of the indexes that are behind, in short slices. Thread: the event loop. */
final class Feeder {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);
    private static final int KEYS_PER_TURN = 16;

    private static final int BUILDS_MAX = Scheduler.INDEXING_THREADS - 1;

    private final ExtensionHost host;
    private final MemoryBudget budget;
    private final KeyScan scan;
    private final Consumer<LiveIndex> onAdvanced;
    private final Consumer<LiveIndex> onBuilt;
    private final AtomicBoolean sliceScheduled = new AtomicBoolean();

    /** Only the first few are fed. */
    private final SequencedSet<LiveIndex> builds = new LinkedHashSet<>();

    /** The builds for which a query has waited. They are fed out of turn. */
    private final Set<LiveIndex> awaited = new HashSet<>();

    /** The builds whose last key is queued. */
    private final Set<LiveIndex> finishing = new HashSet<>();

    /** The indexes that hold their writers, or have unqueued changes. */
    private final Set<LiveIndex> lagging = new LinkedHashSet<>();

    private volatile boolean awaitsEngines;

    /** @param onAdvanced called when waiting queries of the index may be able to start */
    Feeder(
            ExtensionHost host,
            MemoryBudget budget,
            Prefixes prefixes,
            Consumer<LiveIndex> onAdvanced,
            Consumer<LiveIndex> onBuilt) {
        this.onBuilt = onBuilt;
        this.host = host;
        this.budget = budget;
        this.onAdvanced = onAdvanced;
        scan = new KeyScan(host, prefixes, index -> host.later(() -> onAdvanced.accept(index)));
    }

    /** Returns whether the index's engine has been given all reported changes. */
    boolean hasQueuedAll(LiveIndex index) {
        return !builds.contains(index) && !lagging.contains(index);
    }

    Set<LiveIndex> builds() {
        return Collections.unmodifiableSet(builds);
    }

    boolean hasLagging() {
        return !lagging.isEmpty();
    }

    boolean holdsWriters(LiveIndex index) {
        return lagging.contains(index) && index.holdsWriters();
    }

    void build(LiveIndex index) {
        builds.add(index);
        if (index.awaitsScan()) {
            scan.add(index);
        }
        schedule();
    }

    void scan(LiveIndex index) {
        scan.add(index);
        schedule();
    }

    private void endBuild(LiveIndex index) {
        builds.remove(index);
        awaited.remove(index);
        finishing.remove(index);
    }

    void remove(LiveIndex index) {
        endBuild(index);
        lagging.remove(index);
        scan.remove(index);
        host.resumeWriters();
        host.later(() -> onAdvanced.accept(index));
    }

    void keyChanged(LiveIndex index, byte[] key) {
        index.keyChanged(key);
        if (index.holdsWriters() && lagging.add(index)) {
            schedule();
        }
    }

    /** Returns whether a barrier would now follow all keys of the index. Queues the expired keys, now or later. */
    boolean catchUp(LiveIndex index) {
        if (builds.contains(index) && awaited.add(index)) {
            schedule();
        }
        if (!lagging.contains(index)) {
            feed(index::queueChange);
            if ((index.hasUnqueuedChanges() || index.holdsWriters()) && lagging.add(index)) {
                schedule();
            }
        }
        return index.isBuildQueued() && !index.hasUnqueuedChanges();
    }

    /** Works for one index during a command. Returns false if it must wait for the engine. */
    boolean stepFor(LiveIndex index) {
        return feed(index::queueChange) || feed(index::queueScanned) || mayScan() && scan.step();
    }

    /** Gives the next build its turn, and resumes the indexes that have waited for memory. */
    void rotate() {
        if (!builds.isEmpty()) {
            builds.addLast(builds.getFirst());
        }
        engineProgressed();
    }

    /** Thread-safe. */
    void engineProgressed() {
        if (awaitsEngines) {
            schedule();
        }
    }

    private void schedule() {
        if (sliceScheduled.compareAndSet(false, true)) {
            host.later(this::slice);
        }
    }

    private void slice() {
        sliceScheduled.set(false);
        awaitsEngines = !builds.isEmpty() || !lagging.isEmpty() || !mayScan();
        long start = System.nanoTime();
        while (step()) {
            if (System.nanoTime() - start > SLICE_NANOS) {
                schedule();
                return;
            }
        }
    }

    private boolean mayScan() {
        return budget.bytes(Use.KEY_NAMES) < Math.max(MemoryBudget.RESERVE_BYTES, budget.freeBytes()) / 4;
    }

    private boolean step() {
        boolean scanned = mayScan() && scan.step();
        boolean progressed = scanned;
        for (LiveIndex index : List.copyOf(lagging)) {
            progressed |= feedChanges(index);
        }
        for (LiveIndex index : Stream.concat(awaited.stream(), builds.stream().limit(BUILDS_MAX))
                .toList()) {
            // The scan comes first, because FT.INFO waits for its count.
            if (!(scanned && index.awaitsScan())) {
                progressed |= feedBuild(index);
            }
        }
        return progressed;
    }

    private boolean feedChanges(LiveIndex index) {
        boolean fed = feed(index::queueChange);
        if (!index.hasUnqueuedChanges()) {
            onAdvanced.accept(index);
            if (!index.holdsWriters()) {
                lagging.remove(index);
                host.resumeWriters();
            }
        }
        return fed;
    }

    private boolean feedBuild(LiveIndex index) {
        boolean fed = feed(index::queueScanned);
        // The barrier would remove the cached documents whose keys the AOF has yet to load.
        if (index.isBuildQueued() && !host.isLoading() && finishing.add(index)) {
            onAdvanced.accept(index);
            index.engine()
                    .whenApplied(() -> host.later(() -> {
                        endBuild(index);
                        onBuilt.accept(index);
                        schedule();
                    }));
        }
        return fed;
    }

    private static boolean feed(BooleanSupplier queueOne) {
        int keys = 0;
        while (keys < KEYS_PER_TURN && queueOne.getAsBoolean()) {
            keys++;
        }
        return keys > 0;
    }
}

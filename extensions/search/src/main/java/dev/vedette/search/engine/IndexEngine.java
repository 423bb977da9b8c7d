package dev.vedette.search.engine;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One index's FIFO queue and its latest snapshot. It runs the {@link Indexer} on demand, one slice at a time. An unexpected failure
 * fails all later snapshots. Thread-safe. No Lucene I/O and no callback runs under its lock, so callers never wait for indexing.
 */
public final class IndexEngine implements AutoCloseable {

    /**
     * The queued work. Each kind is backed up from when it exceeds about 0.2 s, until it has fallen to half.
     *
     * @param micros a rough estimate
     */
    public record Load(long bytes, long micros, boolean buildBackedUp, boolean writesBackedUp) {}

    /** Lucene buffers about twice as many vectors, and then builds their graph in one step. */
    private static final int GRAPH_START_CHANGES = 300;

    private final String name;
    private final boolean hasGraph;
    private final Scheduler scheduler;
    private final @Nullable IndexCache cache;
    private final Runnable progressed;
    private final Consumer<Throwable> failed;
    private final MemoryEstimate memory;
    private final Failures failures = new Failures();
    private final Indexer indexer;
    private final Deque<Task> tasks = new ArrayDeque<>();

    // Separate, so that a build and the writers each get half of the indexing time.
    private final Backlog scanned;
    private final Backlog written;

    private boolean running;
    private @Nullable IndexSnapshot latest;

    /** The key of each put and removal that {@link #latest} lacks, in order. */
    private final Deque<byte[]> unpublished = new ArrayDeque<>();

    /** Once set, the queue accepts nothing. */
    private @Nullable String stopReason;

    /** @param progressed called after each slice of indexing. Both callbacks run on the scheduler's threads. */
    public IndexEngine(
            IndexDefinition definition,
            @Nullable IndexCache cache,
            Scheduler scheduler,
            MemoryBudget budget,
            Runnable progressed,
            Consumer<Throwable> failed) {
        this.name = definition.name();
        this.hasGraph = definition.attributes().stream().anyMatch(Attribute::hasGraph);
        this.scheduler = scheduler;
        this.cache = cache;
        this.progressed = progressed;
        this.failed = failed;
        this.memory = new MemoryEstimate(budget);
        this.scanned = new Backlog(definition, budget);
        this.written = new Backlog(definition, budget);
        this.indexer = new Indexer(definition, cache, scheduler, budget, this, memory, failures);
    }

    /** Replaces the key's document. If the new one is invalid or FILTER excludes it, this only removes the old one. */
    public void put(RawDocument document) {
        add(new Task.Put(document, false));
    }

    /** Like {@link #put}, for a build. */
    public void putScanned(RawDocument document) {
        add(new Task.Put(document, true));
    }

    /** Retains the array. */
    public void remove(byte[] key) {
        memory.removalQueued();
        add(new Task.Remove(key));
    }

    /**
     * Returns a snapshot of exactly the calls before this one. The future is already complete if nothing has changed since the
     * last snapshot. The caller closes the snapshot, unless it succeeds in cancelling the future. The future fails with a
     * {@code SearchException} if the index is closed or has failed.
     */
    public synchronized CompletableFuture<IndexSnapshot> snapshot() {
        if (stopReason != null) {
            return CompletableFuture.failedFuture(new SearchException(stopReason));
        } else if (latest != null && unpublished.isEmpty()) {
            return CompletableFuture.completedFuture(latest.share());
        }
        CompletableFuture<IndexSnapshot> snapshot = new CompletableFuture<>();
        add(new Task.Barrier(snapshot));
        return snapshot;
    }

    /** Runs the task, on any thread, once all earlier changes are searchable. Does not open Lucene for an empty index. */
    public void whenApplied(Runnable task) {
        if (isPublished()) {
            if (cache != null) {
                cache.skipLoad();
            }
            task.run();
        } else {
            var _ = snapshot().thenAccept(IndexSnapshot::close).thenRun(task);
        }
    }

    /** Bans the documents that have been deleted or replaced so far from the cache. The future never completes if the engine stops first. */
    public synchronized CompletableFuture<?> eraseDeleted() {
        CompletableFuture<?> done = new CompletableFuture<>();
        if (stopReason == null && (latest != null || running)) {
            add(new Task.Erase(done));
        } else {
            Objects.requireNonNull(cache).eraseAll();
            done.complete(null);
        }
        return done;
    }

    private synchronized boolean isPublished() {
        return unpublished.isEmpty();
    }

    /** Returns the snapshot of the last refresh, which the caller closes. Returns null before the first one. */
    public synchronized @Nullable IndexSnapshot latest() {
        return latest == null ? null : latest.share();
    }

    /** Returns the keys that have changed since the last refresh. */
    public synchronized List<byte[]> unpublishedKeys() {
        return List.copyOf(unpublished);
    }

    public synchronized Load load() {
        return new Load(
                scanned.bytes() + written.bytes(),
                scanned.micros() + written.micros(),
                scanned.isBackedUp(),
                written.isBackedUp());
    }

    public boolean isMerging() {
        return indexer.isMerging();
    }

    /** As of the last refresh. */
    public long documents() {
        return memory.documents();
    }

    /** Returns the live documents' share of the segments. */
    public long memoryBytes() {
        return memory.bytes();
    }

    /** Returns the size of the vectors and their graphs, as of the last refresh. */
    public synchronized long vectorBytes() {
        return latest == null ? 0 : latest.vectorBytes();
    }

    /** Returns the number of puts whose document was invalid. */
    public long failures() {
        return failures.count();
    }

    /** Returns the last ten invalid documents, the latest last: the key with one byte per char, and the reason. */
    public List<Map.Entry<String, String>> recentFailures() {
        return failures.recent();
    }

    /** Discards the queue and fails the pending snapshots. Open snapshots stay usable. Lucene closes in the background. */
    @Override
    public void close() {
        stop("Index " + name + " was dropped or rebuilt during the query");
    }

    // ------------------------------------------------------------------ the queue

    synchronized void add(Task task) {
        if (stopReason != null) {
            return;
        }
        tasks.addLast(task);
        backlog(task).add(task);
        if (task instanceof Task.Put put) {
            unpublished.add(put.document().key());
        } else if (task instanceof Task.Remove(byte[] key)) {
            unpublished.add(key);
        }
        wake();
    }

    private Backlog backlog(Task task) {
        return task instanceof Task.Put put && put.scanned() ? scanned : written;
    }

    /** Takes over a snapshot with {@code appliedChanges} further changes, and closes the previous one. */
    void publish(@Nullable IndexSnapshot snapshot, long appliedChanges) {
        IndexSnapshot previous;
        synchronized (this) {
            previous = latest;
            latest = snapshot;
            for (long i = 0; i < appliedChanges; i++) {
                unpublished.poll();
            }
        }
        if (previous != null) {
            previous.close();
        }
    }

    /** Records that the oldest unpublished put has changed nothing, so that it causes no barrier. */
    synchronized void publishUnchanged() {
        unpublished.poll();
    }

    /** Returns the next task, which stays queued until {@link #done}. */
    synchronized @Nullable Task peek() {
        return tasks.peekFirst();
    }

    /** Removes the task that {@link #peek} has returned. */
    synchronized void done() {
        Task task = tasks.pollFirst();
        if (task != null) {
            backlog(task).remove(task);
        }
    }

    /** Schedules the next slice if there is more to do. */
    synchronized void endSlice() {
        running = false;
        if (!tasks.isEmpty() || stopReason != null) {
            wake();
        }
    }

    synchronized boolean isStopped() {
        return stopReason != null;
    }

    void fail(Throwable cause) {
        if (!isStopped()) {
            failed.accept(cause);
            stop("Index " + name + " has failed with " + cause.getClass().getSimpleName());
        }
    }

    /** Discards all tasks, and fails the pending and future snapshots. A last slice then closes Lucene. */
    private void stop(String reason) {
        List<Task> discarded;
        synchronized (this) {
            if (stopReason != null) {
                return;
            }
            stopReason = reason;
            discarded = List.copyOf(tasks);
            tasks.clear();
            unpublished.clear();
            discarded.forEach(task -> backlog(task).remove(task));
            wake();
        }
        memory.release();
        for (Task task : discarded) {
            if (task instanceof Task.Barrier barrier) {
                barrier.snapshot().completeExceptionally(new SearchException(reason));
            }
        }
    }

    private void wake() {
        if (!running) {
            running = true;
            if (hasGraph && unpublished.size() > GRAPH_START_CHANGES) {
                scheduler.indexGraph(this::index);
            } else {
                scheduler.index(0, this::index);
            }
        }
    }

    private void index() {
        indexer.runSlice();
        progressed.run();
    }
}

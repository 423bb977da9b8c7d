package dev.vedette.search.engine;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.schema.IndexDefinition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One index. Changes take effect in the order of the calls, on the scheduler's threads. Thread-safe, and no
 * method waits for indexing. An unexpected failure fails all later snapshots.
 */
public final class IndexEngine implements AutoCloseable {

    /**
     * The queued work. Each kind is backed up from when it exceeds about 0.2 s, until it has fallen to half.
     *
     * @param micros a rough estimate
     */
    public record Load(long bytes, long micros, boolean buildBackedUp, boolean writesBackedUp) {}

    private final String name;
    private final @Nullable IndexCache cache;
    private final Runnable progressed;
    private final Consumer<Throwable> failed;
    private final MemoryEstimate memory;
    private final Failures failures = new Failures();
    private final TaskQueue queue;
    private final Indexer indexer;

    /** @param progressed called after each slice of indexing. Both callbacks run on the scheduler's threads. */
    public IndexEngine(
            IndexDefinition definition,
            @Nullable IndexCache cache,
            Scheduler scheduler,
            MemoryBudget budget,
            Runnable progressed,
            Consumer<Throwable> failed) {
        this.name = definition.name();
        this.cache = cache;
        this.progressed = progressed;
        this.failed = failed;
        this.memory = new MemoryEstimate(budget);
        this.queue = new TaskQueue(definition, budget, () -> scheduler.index(0, this::index));
        this.indexer = new Indexer(definition, cache, scheduler, budget, queue, memory, failures, this::fail);
    }

    /** Replaces the key's document. If the new one is invalid or FILTER excludes it, this only removes the old one. */
    public void put(RawDocument document) {
        queue.add(new Task.Put(document, false));
    }

    /** Like {@link #put}, for a build. */
    public void putScanned(RawDocument document) {
        queue.add(new Task.Put(document, true));
    }

    /** Retains the array. */
    public void remove(byte[] key) {
        memory.removalQueued();
        queue.add(new Task.Remove(key));
    }

    /**
     * Returns a snapshot of exactly the calls before this one. The future is already complete if nothing has changed since the
     * last snapshot. The caller closes the snapshot, unless it succeeds in cancelling the future. The future fails with a
     * {@code SearchException} if the index is closed or has failed.
     */
    public CompletableFuture<IndexSnapshot> snapshot() {
        return queue.snapshot();
    }

    /** Runs the task, on any thread, once all earlier changes are searchable. Does not open Lucene for an empty index. */
    public void whenApplied(Runnable task) {
        if (unpublishedKeys().isEmpty()) {
            if (cache != null) {
                cache.skipLoad();
            }
            task.run();
        } else {
            var _ = snapshot().thenAccept(IndexSnapshot::close).thenRun(task);
        }
    }

    /** Returns the snapshot of the last refresh, which the caller closes. Returns null before the first one. */
    public @Nullable IndexSnapshot latest() {
        return queue.latest();
    }

    /** Returns the keys that have changed since the last refresh. */
    public List<byte[]> unpublishedKeys() {
        return queue.unpublishedKeys();
    }

    public Load load() {
        return queue.load();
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
        queue.stop("Index " + name + " was dropped or rebuilt during the query");
        memory.release();
    }

    private void index() {
        indexer.runSlice();
        progressed.run();
    }

    private void fail(Throwable cause) {
        if (!queue.isStopped()) {
            failed.accept(cause);
            queue.stop("Index " + name + " has failed with " + cause.getClass().getSimpleName());
            memory.release();
        }
    }
}

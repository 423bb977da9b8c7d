package dev.vedette.search.engine;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.schema.IndexDefinition;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * One index. Changes take effect in the order of the calls, on a thread that exists only while there is work. Thread-safe, and no
 * method waits for indexing. An unexpected failure is logged, and fails all later snapshots.
 */
public final class IndexEngine implements AutoCloseable {

    private final String name;
    private final System.Logger log;
    private final Runnable drained;
    private final MemoryEstimate memory = new MemoryEstimate();
    private final Failures failures = new Failures();
    private final Backlog backlog;
    private final TaskQueue queue;
    private final Indexer indexer;

    /** @param drained called on any thread when {@link #isBackedUp} becomes false, except by {@link #close} */
    public IndexEngine(IndexDefinition definition, System.Logger log, Runnable drained) {
        this.name = definition.name();
        this.log = log;
        this.drained = drained;
        this.backlog = new Backlog(definition);
        this.queue = new TaskQueue(backlog, this::index, drained);
        this.indexer = new Indexer(definition, queue, memory, failures, this::fail);
    }

    /** Replaces the key's document. If the new one is invalid or FILTER excludes it, this only removes the old one. */
    public void put(RawDocument document) {
        memory.putQueued(document.bytes());
        queue.add(new Task.Put(document));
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

    /** Returns true from when the queue exceeds about 0.2 s of work or 32 MB, until it has fallen to half. */
    public boolean isBackedUp() {
        return backlog.isBackedUp();
    }

    /** Returns the estimated memory of the live documents. Deleted documents and the copies of a running merge do not count. */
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

    /** Discards the queue and fails the pending snapshots. Open snapshots stay usable. The threads end in the background. */
    @Override
    public void close() {
        queue.stop("Index " + name + " was dropped or rebuilt during the query");
        memory.release();
    }

    private void index() {
        indexer.run();
    }

    private void fail(Throwable cause) {
        queue.stop("Index " + name + " has failed with " + cause.getClass().getSimpleName()
                + "; see the log, then drop and recreate the index");
        memory.release();
        log.log(Level.ERROR, "Search index " + name + " has failed; drop and recreate it", cause);
        drained.run();
    }
}

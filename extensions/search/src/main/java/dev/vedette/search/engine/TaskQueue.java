package dev.vedette.search.engine;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An index's FIFO queue and its latest snapshot. It schedules a slice of indexing on demand, and at most one at a time.
 * Thread-safe. No Lucene I/O and no callback runs under its lock, so callers never wait for indexing.
 */
final class TaskQueue {

    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Runnable scheduleSlice;

    // Separate, so that a build and the writers each get half of the indexing time.
    private final Backlog scanned;
    private final Backlog written;

    private boolean running;
    private @Nullable ReaderSnapshot latest;

    /** The key of each put and removal that {@link #latest} lacks, in order. */
    private final Deque<byte[]> unpublished = new ArrayDeque<>();

    /** Once set, the queue accepts nothing. */
    private @Nullable String stopReason;

    TaskQueue(IndexDefinition definition, MemoryBudget budget, Runnable scheduleSlice) {
        this.scheduleSlice = scheduleSlice;
        scanned = new Backlog(definition, budget);
        written = new Backlog(definition, budget);
    }

    private Backlog backlog(Task task) {
        return task instanceof Task.Put put && put.scanned() ? scanned : written;
    }

    synchronized IndexEngine.Load load() {
        return new IndexEngine.Load(
                scanned.bytes() + written.bytes(),
                scanned.micros() + written.micros(),
                scanned.isBackedUp(),
                written.isBackedUp());
    }

    synchronized List<byte[]> unpublishedKeys() {
        return List.copyOf(unpublished);
    }

    synchronized @Nullable IndexSnapshot latest() {
        return latest == null ? null : latest.share();
    }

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

    synchronized CompletableFuture<IndexSnapshot> snapshot() {
        if (stopReason != null) {
            return CompletableFuture.failedFuture(new SearchException(stopReason));
        } else if (latest != null && unpublished.isEmpty()) {
            return CompletableFuture.completedFuture(latest.share());
        }
        CompletableFuture<IndexSnapshot> snapshot = new CompletableFuture<>();
        add(new Task.Barrier(snapshot));
        return snapshot;
    }

    /** Takes over a snapshot with {@code appliedChanges} further changes, and closes the previous one. */
    void publish(@Nullable ReaderSnapshot snapshot, long appliedChanges) {
        ReaderSnapshot previous;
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

    /** Discards all tasks, and fails the pending and future snapshots. A last slice then closes Lucene. */
    void stop(String reason) {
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
        for (Task task : discarded) {
            if (task instanceof Task.Barrier barrier) {
                barrier.snapshot().completeExceptionally(new SearchException(reason));
            }
        }
    }

    private void wake() {
        if (!running) {
            running = true;
            scheduleSlice.run();
        }
    }
}

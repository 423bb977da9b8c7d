package dev.vedette.search.engine;

import dev.vedette.search.limits.SearchException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An index's FIFO queue and its latest snapshot. It starts the indexing thread on demand, and at most one runs at a time.
 * Thread-safe. No Lucene I/O and no callback runs under its lock, so callers never wait for indexing.
 */
final class TaskQueue {

    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Backlog backlog;
    private final Runnable indexing;
    private final Runnable drained;
    private boolean running;

    /** The number of puts and removals ever added. */
    private long changes;

    private @Nullable ReaderSnapshot latest;
    private long changesInLatest;

    /** Once set, the queue accepts nothing. */
    private @Nullable String stopReason;

    /** @param indexing the body of the indexing thread */
    TaskQueue(Backlog backlog, Runnable indexing, Runnable drained) {
        this.backlog = backlog;
        this.indexing = indexing;
        this.drained = drained;
    }

    synchronized void add(Task task) {
        if (stopReason != null) {
            return;
        }
        tasks.addLast(task);
        backlog.add(task);
        if (task instanceof Task.Put || task instanceof Task.Remove) {
            changes++;
        }
        wake();
    }

    synchronized CompletableFuture<IndexSnapshot> snapshot() {
        if (stopReason != null) {
            return CompletableFuture.failedFuture(new SearchException(stopReason));
        } else if (latest != null && changesInLatest == changes) {
            return CompletableFuture.completedFuture(latest.share());
        }
        CompletableFuture<IndexSnapshot> snapshot = new CompletableFuture<>();
        add(new Task.Barrier(snapshot));
        return snapshot;
    }

    /** Takes over a snapshot of the first {@code appliedChanges} changes, and closes the previous one. */
    void publish(@Nullable ReaderSnapshot snapshot, long appliedChanges) {
        ReaderSnapshot previous;
        synchronized (this) {
            previous = latest;
            latest = snapshot;
            changesInLatest = appliedChanges;
        }
        if (previous != null) {
            previous.close();
        }
    }

    /** Returns the next task, which stays queued until {@link #done}. Returns null after the wait, or once stopped. */
    synchronized @Nullable Task peek(long waitMillis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        while (tasks.isEmpty() && stopReason == null && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return tasks.peekFirst();
    }

    /** Removes the task that {@link #peek} has returned. */
    void done() {
        boolean hasDrained;
        synchronized (this) {
            Task task = tasks.pollFirst();
            hasDrained = task != null && backlog.remove(task);
        }
        if (hasDrained) {
            drained.run();
        }
    }

    /** Returns true if the indexing thread must end now. The next task then starts another. */
    synchronized boolean retire() {
        running = !tasks.isEmpty() || stopReason != null;
        return !running;
    }

    synchronized boolean isStopped() {
        return stopReason != null;
    }

    /** Discards all tasks, and fails the pending and future snapshots. The indexing thread then closes Lucene. */
    void stop(String reason) {
        List<Task> discarded;
        synchronized (this) {
            if (stopReason != null) {
                return;
            }
            stopReason = reason;
            discarded = List.copyOf(tasks);
            tasks.clear();
            discarded.forEach(backlog::remove);
            if (running || latest != null) {
                wake();
            }
        }
        for (Task task : discarded) {
            if (task instanceof Task.Barrier barrier) {
                barrier.snapshot().completeExceptionally(new SearchException(reason));
            }
        }
    }

    private void wake() {
        if (running) {
            notifyAll();
            return;
        }
        Thread thread = Thread.ofPlatform()
                .daemon()
                .name("vedette-search-index")
                .inheritInheritableThreadLocals(false)
                .unstarted(indexing);
        thread.setContextClassLoader(TaskQueue.class.getClassLoader());
        thread.start();
        running = true;
    }
}

package dev.vedette.search.limits;

import dev.vedette.store.extension.Lane;
import dev.vedette.store.extension.QueryThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The threads that all indexes of a server share. Each kind of work has its own, so that the OS preempts long work in favour of
 * short work, also on one core. Threads start on demand and end when idle. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** Several even on one core, because a slice cannot interrupt a refresh or the start of a graph. */
    public static final int INDEXING_THREADS = Math.clamp(CORES / 2, 4, 8);

    private static final int MERGE_THREADS = Math.clamp(CORES / 4, 2, 4);
    private static final long IDLE_MILLIS = 10_000;
    private static final long IDLE_MILLIS_AFTER_CLOSE = 10;

    private final ScheduledThreadPoolExecutor indexing = pool("index", INDEXING_THREADS);
    private final ScheduledThreadPoolExecutor shortMerges = pool("merge", MERGE_THREADS);
    private final ScheduledThreadPoolExecutor longMerges = pool("long-merge", MERGE_THREADS);
    private final QueryThreads queries;
    private final Lane graphs = new Lane(indexing, INDEXING_THREADS - 1);
    private final Semaphore longMergeSlots = new Semaphore(MERGE_THREADS);

    public Scheduler(QueryThreads queries) {
        this.queries = queries;
    }

    private static ScheduledThreadPoolExecutor pool(String name, int threads) {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(threads, task -> {
            Thread thread = Thread.ofPlatform()
                    .daemon()
                    .name("vedette-search-" + name)
                    .inheritInheritableThreadLocals(false)
                    .unstarted(task);
            thread.setContextClassLoader(Scheduler.class.getClassLoader());
            return thread;
        });
        pool.setKeepAliveTime(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Runs a few milliseconds of one index's work. */
    public void index(long delayMillis, Runnable slice) {
        var _ = indexing.schedule(slice, delayMillis, TimeUnit.MILLISECONDS);
    }

    /** Runs a slice that may take seconds. Such slices leave one thread for the others. */
    public void indexGraph(Runnable slice) {
        graphs.execute(slice);
    }

    public void shortMerge(Runnable merge) {
        shortMerges.execute(merge);
    }

    /** Starts the merge, or returns false if no thread is free. */
    public boolean tryLongMerge(Runnable merge) {
        if (!longMergeSlots.tryAcquire()) {
            return false;
        }
        var _ = CompletableFuture.runAsync(merge, longMerges).whenComplete((_, _) -> longMergeSlots.release());
        return true;
    }

    /** Returns an executor for the queries of one index. */
    public Executor newQueryLane() {
        return queries.newLane();
    }

    /** Lets the threads end as soon as they have closed the indexes. Does not wait. */
    @Override
    public void close() {
        List.of(indexing, shortMerges, longMerges)
                .forEach(pool -> pool.setKeepAliveTime(IDLE_MILLIS_AFTER_CLOSE, TimeUnit.MILLISECONDS));
    }
}

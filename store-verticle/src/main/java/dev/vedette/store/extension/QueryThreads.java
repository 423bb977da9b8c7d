package dev.vedette.store.extension;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that all long queries of a server share. They start on demand and end when idle. Thread-safe. */
public final class QueryThreads implements AutoCloseable {

    /** Half of the threads, so that one source of queries cannot occupy all of them. */
    public static final int THREADS_PER_LANE = Math.clamp(Runtime.getRuntime().availableProcessors(), 4, 16);

    private static final long IDLE_MILLIS = 10_000;
    private static final long IDLE_MILLIS_AFTER_CLOSE = 10;

    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
            2 * THREADS_PER_LANE,
            2 * THREADS_PER_LANE,
            IDLE_MILLIS,
            TimeUnit.MILLISECONDS,
            new LinkedBlockingQueue<>(),
            QueryThreads::newThread);

    public QueryThreads() {
        pool.allowCoreThreadTimeOut(true);
    }

    private static Thread newThread(Runnable task) {
        Thread thread = Thread.ofPlatform()
                .daemon()
                .name("vedette-search-query")
                .inheritInheritableThreadLocals(false)
                .unstarted(task);
        thread.setContextClassLoader(QueryThreads.class.getClassLoader());
        return thread;
    }

    /** Returns an executor for one source of queries, such as an index. */
    public Executor newLane() {
        return new Lane(pool, THREADS_PER_LANE);
    }

    /** Lets the threads end as soon as they are idle. Does not wait. */
    @Override
    public void close() {
        pool.setKeepAliveTime(IDLE_MILLIS_AFTER_CLOSE, TimeUnit.MILLISECONDS);
    }
}

package dev.vedette.search;

import dev.vedette.search.limits.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Occupies all indexing threads until it is closed. */
public final class PausedIndexing implements AutoCloseable {

    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    public PausedIndexing(Scheduler scheduler) {
        Semaphore occupied = new Semaphore(0);
        for (int i = 0; i < Scheduler.INDEXING_THREADS; i++) {
            scheduler.index(0, () -> {
                occupied.release();
                resumed.join();
            });
        }
        occupied.acquireUninterruptibly(Scheduler.INDEXING_THREADS);
    }

    @Override
    public void close() {
        resumed.complete(true);
    }
}

package dev.vedette.consensus;

import dev.vedette.file.Disk;
import dev.vedette.file.FileErrors;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs blocking calls off the event loop, and completes their futures on the context. It has threads of its own, so
 * that a heartbeat never waits for Vert.x's worker pool. Threads and queue are bounded, because a hung disk blocks every call.
 */
final class Workers {

    private static final int THREADS = 4;
    private static final int QUEUED_CALLS = 1024;

    private final Context context;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(QUEUED_CALLS),
            Thread.ofPlatform().daemon().name("vedette-sentinel-raft-", 0).factory());

    Workers(Context context) {
        this.context = context;
        threads.allowCoreThreadTimeOut(true);
    }

    Future<Void> run(Disk.Task task) {
        return call(() -> {
                    task.run();
                    return true;
                })
                .mapEmpty();
    }

    <T> Future<T> call(Callable<T> call) {
        return await(() -> CompletableFuture.completedFuture(call.call()));
    }

    /** Runs a call that may block before it returns its future. */
    <T> Future<T> await(Callable<CompletableFuture<T>> call) {
        try {
            CompletableFuture<T> result =
                    CompletableFuture.supplyAsync(() -> invoke(call), threads).thenCompose(Function.identity());
            return Future.fromCompletionStage(result, context).recover(failure -> Future.failedFuture(unwrap(failure)));
        } catch (RejectedExecutionException closed) {
            return Future.failedFuture(new ConsensusException("the voter has stopped, or is waiting for its disk"));
        }
    }

    private static <T> CompletableFuture<T> invoke(Callable<CompletableFuture<T>> call) {
        try {
            return call.call();
        } catch (Exception failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static Throwable unwrap(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof IOException io ? new ConsensusException(FileErrors.describe(io)) : cause;
    }

    void close() {
        threads.shutdownNow();
    }
}

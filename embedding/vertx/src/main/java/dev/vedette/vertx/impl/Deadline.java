package dev.vedette.vertx.impl;

import dev.vedette.net.NodeProcess;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Bounds blocking waits. They ignore interrupts but keep the thread's flag, so that a test that has timed out can still
 * close its deployment.
 */
final class Deadline {

    private final long millis;
    private final long endNanos;

    Deadline(long millis) {
        this.millis = millis;
        this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private interface Wait<T> {
        T run(long nanos) throws InterruptedException, ExecutionException, TimeoutException;
    }

    boolean hasPassed() {
        return System.nanoTime() - endNanos > 0;
    }

    <T> T await(Future<T> future) throws IOException {
        CompletableFuture<T> result = future.toCompletionStage().toCompletableFuture();
        return uninterruptibly(nanos -> result.get(nanos, TimeUnit.NANOSECONDS));
    }

    /** Waits until the process has closed its sockets and its threads have ended. */
    void join(NodeProcess process) throws IOException {
        await(process.closed());
        for (Thread thread : process.threads()) {
            join(thread);
        }
    }

    private void join(Thread thread) throws IOException {
        // A group lists a thread that is just starting or ending, which join(Duration) may reject as not started.
        boolean ended = uninterruptibly(nanos -> {
            TimeUnit.NANOSECONDS.timedJoin(thread, nanos);
            return !thread.isAlive();
        });
        if (!ended) {
            throw new IOException("the thread " + thread.getName() + " has not ended after " + millis + " ms");
        }
    }

    void sleep(long sleepMillis) throws IOException {
        uninterruptibly(nanos -> {
            Thread.sleep(sleepMillis);
            return true;
        });
    }

    private <T> T uninterruptibly(Wait<T> wait) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.run(endNanos - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException(cause instanceof Error ? cause.toString() : cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new IOException("timed out after " + millis + " ms", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

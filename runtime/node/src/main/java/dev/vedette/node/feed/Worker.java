package dev.vedette.node.feed;

import dev.vedette.file.FileErrors;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/** A thread that repeats a task until it is stopped, with a growing pause after each failure. Thread-safe. */
public final class Worker {
    private static final long PAUSE_MILLIS_MIN = 100;
    private static final long PAUSE_MILLIS_MAX = 3000;

    /** A failover causes shorter failures, which are not worth a report. */
    private static final long REPORTED_PAUSE_MILLIS = 800;

    @FunctionalInterface
    public interface Task {
        /** @param worker whose {@link #succeeded} a task calls if it does not return soon */
        void run(Worker worker) throws IOException, InterruptedException;
    }

    private final String subject;
    private final System.Logger log;
    private final Thread thread;
    private volatile boolean stopped;
    private volatile String problem = "";
    private long pauseMillis = PAUSE_MILLIS_MIN;

    /** @param subject completes "Cannot ..." in the log */
    public Worker(String threadName, String subject, System.Logger log, Task task) {
        this.subject = subject;
        this.log = log;
        thread = Thread.ofPlatform().daemon().name(threadName).unstarted(() -> repeat(task));
    }

    public Worker start() {
        thread.start();
        return this;
    }

    private void repeat(Task task) {
        try {
            while (!stopped) {
                try {
                    task.run(this);
                    succeeded();
                } catch (IOException failure) {
                    failed(FileErrors.describe(failure));
                } catch (RuntimeException bug) {
                    failed(bug.toString());
                }
            }
        } catch (InterruptedException stop) {
            // Only stop() interrupts this thread.
        }
    }

    private void failed(String cause) throws InterruptedException {
        String line = cause.replaceAll("\\s+", " ");
        if (!stopped && pauseMillis >= REPORTED_PAUSE_MILLIS) {
            if (problem.isEmpty()) {
                log.log(System.Logger.Level.WARNING, "Cannot " + subject + ": " + line);
            }
            problem = "cannot " + subject + ": " + line;
        }
        pause(Duration.ofMillis(stopped ? 0 : pauseMillis));
        pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    }

    /** Ends the problem. Only the task may call this. */
    public void succeeded() {
        if (!problem.isEmpty()) {
            log.log(System.Logger.Level.INFO, "Can " + subject + " again");
        }
        problem = "";
        pauseMillis = PAUSE_MILLIS_MIN;
    }

    /** Returns the lasting failure as one line, or an empty string. */
    public String problem() {
        return problem;
    }

    /** Interrupts the task, without waiting for it. */
    public void stop() {
        stopped = true;
        thread.interrupt();
    }

    /** Only a task may call this, because it has a thread of its own. */
    public static void pause(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    /** Waits for the result of an event loop. */
    public static <T> T await(Future<T> result) throws IOException, InterruptedException {
        try {
            return result.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause
                    ? cause
                    : new IOException(
                            Objects.requireNonNullElse(failure.getCause(), failure)
                                    .getMessage(),
                            failure);
        }
    }
}

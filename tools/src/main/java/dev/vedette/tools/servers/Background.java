package dev.vedette.tools.servers;

import dev.vedette.tools.command.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;

/** A task on a thread of its own, whose failure is thrown to the thread that polls it. */
public final class Background<T> {

    /** The work. */
    @FunctionalInterface
    public interface Task<T> {
        T run() throws ToolException, IOException;
    }

    private static final Duration CANCEL_WAIT = Duration.ofSeconds(5);

    private final FutureTask<T> future;
    private final Thread thread;

    public Background(Task<T> task) {
        future = new FutureTask<>(task::run);
        thread = Thread.ofPlatform().daemon().name("vedette-shard").start(future);
    }

    /** Returns whether the task has succeeded, and throws if it has failed. */
    public boolean isDone() throws ToolException {
        if (future.state() != java.util.concurrent.Future.State.FAILED) {
            return future.state() == java.util.concurrent.Future.State.SUCCESS;
        }
        throw switch (future.exceptionNow()) {
            case ToolException failure -> failure;
            case IOException failure -> ToolException.failed("cannot write a snapshot", failure);
            case OutOfMemoryError full -> throw full;
            case Throwable bug -> throw new IllegalStateException(bug);
        };
    }

    /** Returns the result of a task that {@link #isDone}. */
    public T result() {
        return future.resultNow();
    }

    /** Waits until the task ends, the time has passed or the caller is interrupted. */
    public void join(Duration limit) {
        try {
            thread.join(limit);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Interrupts the task and waits a few seconds for it to end, even if the caller has been interrupted. */
    public void cancel() {
        boolean interrupted = Thread.interrupted();
        thread.interrupt();
        join(CANCEL_WAIT);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

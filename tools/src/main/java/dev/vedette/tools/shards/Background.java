package dev.vedette.tools.shards;

import dev.vedette.tools.backup.ToolException;
import java.io.IOException;
import java.util.concurrent.FutureTask;

/** A task on a thread of its own, whose failure is thrown to the thread that polls it. */
final class Background<T> {

    /** The work. */
    @FunctionalInterface
    interface Task<T> {
        T run() throws ToolException, IOException;
    }

    private final FutureTask<T> future;

    Background(Task<T> task) {
        future = new FutureTask<>(task::run);
        Thread.ofPlatform().daemon().name("vedette-shard").start(future);
    }

    /** Returns whether the task has succeeded, and throws if it has failed. */
    boolean isDone() throws ToolException {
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
    T result() {
        return future.resultNow();
    }
}

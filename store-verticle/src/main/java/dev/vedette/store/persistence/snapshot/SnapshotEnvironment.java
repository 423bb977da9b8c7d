package dev.vedette.store.persistence.snapshot;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The threads, clock and log that saving and loading need.
 *
 * @param loop runs tasks in order on the store's event loop; thread-safe
 * @param workers runs each task on its own thread, because tasks block on disks and slow replicas
 * @param later schedules a task on the event loop; must be called on the event loop
 * @param wallMillis the wall clock
 * @param usedMemoryBytes INFO used_memory
 * @param pid the process ID, for temporary file names and log lines
 * @param log a thread-safe log
 */
public record SnapshotEnvironment(
        Executor loop,
        Executor workers,
        Later later,
        LongSupplier wallMillis,
        LongSupplier usedMemoryBytes,
        long pid,
        System.Logger log) {

    /** An event-loop timer. */
    @FunctionalInterface
    public interface Later {
        /** Runs the task once after the delay, which is at least one millisecond. */
        void after(long delayMillis, Runnable task);
    }
}

package dev.vedette.store.state.instance;

/** Schedules tasks on the store's event loop. Tests implement it with a virtual clock. */
public interface Timers {

    /** Runs {@code task} once after the delay, which is at least one millisecond. */
    Timer after(long delayMillis, Runnable task);

    /** A scheduled task. */
    interface Timer {
        /** Cancels the task. Has no effect if it has already run. */
        void cancel();
    }
}

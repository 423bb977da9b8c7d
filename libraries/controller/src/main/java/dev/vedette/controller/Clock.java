package dev.vedette.controller;

/** The time and timers of one event loop. */
public interface Clock {
    /** Returns the time in milliseconds. Only differences are meaningful. */
    long nowMs();

    /** Runs the task after the delay, or in the next iteration if that is 0. The returned action cancels a delayed task. */
    Runnable after(long delayMs, Runnable task);
}

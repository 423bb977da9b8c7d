package dev.vedette.store.platform.thread;

import java.time.Duration;

/**
 * Splits a background thread's work into short bursts.
 *
 * <p>A long time slice alone does not protect an event loop. Once the background thread runs, a waking thread that has used
 * its share of the core must wait for the scheduler's next tick, which is up to 10 ms away. A short sleep after each burst
 * releases the core sooner.
 *
 * <p>Thread: the background thread.
 */
public final class BackgroundPace {

    private static final Duration SHORTEST_SLEEP = Duration.ofNanos(1);

    /** Much longer than the kernel's timer slack of 50 µs, which every sleep adds to a snapshot. */
    private static final long BURST_NANOS = 800_000;

    private long burstBeganNanos = System.nanoTime();

    /** Sleeps briefly if the current burst is over. Call it after every few microseconds of work. Keeps an interrupt pending. */
    public void step() {
        if (System.nanoTime() - burstBeganNanos >= BURST_NANOS) {
            try {
                Thread.sleep(SHORTEST_SLEEP);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            burstBeganNanos = System.nanoTime();
        }
    }
}

package dev.vedette.store.platform.thread;

import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Wakes an event loop to drain its {@link Mailbox}es. Wake-ups are coalesced: while a drain is scheduled or running,
 * ringing costs nothing.
 */
public final class Doorbell {

    /**
     * After this many batches, the loop yields to its sockets and timers. Netty would otherwise keep running tasks for
     * up to a second.
     */
    private static final int BATCHES_PER_ITERATION = 8;

    private final EventLoop loop;
    private final BooleanSupplier hasMail;
    private final Runnable readMail;
    private final AtomicBoolean rung = new AtomicBoolean();
    private final Runnable drain = this::drain;
    private int batches;

    /** Both callbacks run on {@code loop}. */
    public Doorbell(EventLoop loop, BooleanSupplier hasMail, Runnable readMail) {
        this.loop = loop;
        this.hasMail = hasMail;
        this.readMail = readMail;
    }

    /** Schedules a drain. Call after publishing. Thread-safe. */
    public void ring() {
        if (!rung.get() && rung.compareAndSet(false, true)) {
            try {
                loop.execute(drain);
            } catch (RejectedExecutionException ended) {
                // The loop has shut down, so there is no reader to wake.
            }
        }
    }

    private void drain() {
        try {
            readMail.run();
        } finally {
            if (++batches % BATCHES_PER_ITERATION == 0) {
                runNextIteration(loop, drain);
            } else {
                rung.set(false);
                if (hasMail.getAsBoolean()) {
                    ring();
                }
            }
        }
    }

    /**
     * Schedules a task for the next event-loop iteration, after the loop has polled for I/O. Call from a task on that
     * loop. An ordinary task would run before the poll, when io_uring has not yet submitted the flushed writes.
     */
    public static void runNextIteration(EventLoop loop, Runnable task) {
        loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }
}

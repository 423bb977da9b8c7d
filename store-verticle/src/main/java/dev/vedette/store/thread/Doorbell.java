package dev.vedette.store.thread;

import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Has an event loop read its {@link Mailbox}es. While it is doing so, or about to, ringing costs no task and no wake-up. */
public final class Doorbell {

    /**
     * Netty runs tasks for up to a second while new ones keep coming. After so many batches the loop's own sockets and timers
     * get their turn.
     */
    private static final int BATCHES_PER_TURN = 8;

    private final EventLoop loop;
    private final BooleanSupplier hasMail;
    private final Runnable readMail;
    private final AtomicBoolean rung = new AtomicBoolean();
    private final Runnable answer = this::answer;
    private int batches;

    /** Both functions are called on {@code loop}. */
    public Doorbell(EventLoop loop, BooleanSupplier hasMail, Runnable readMail) {
        this.loop = loop;
        this.hasMail = hasMail;
        this.readMail = readMail;
    }

    /** To be called after publishing, from any thread. */
    public void ring() {
        if (!rung.get() && rung.compareAndSet(false, true)) {
            try {
                loop.execute(answer);
            } catch (RejectedExecutionException ended) {
                // The loop has been shut down: there is no reader any more.
            }
        }
    }

    private void answer() {
        try {
            readMail.run();
        } finally {
            if (++batches % BATCHES_PER_TURN == 0) {
                nextTurn(loop, answer);
            } else {
                rung.set(false);
                if (hasMail.getAsBoolean()) {
                    ring();
                }
            }
        }
    }

    /**
     * From a task of that loop: runs another after the loop has been to the kernel. An ordinary task would run before, and with
     * io_uring the writes flushed so far would not have been submitted.
     */
    public static void nextTurn(EventLoop loop, Runnable task) {
        loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }
}

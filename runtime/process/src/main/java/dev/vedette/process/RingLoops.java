package dev.vedette.process;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * io_uring event loops that let their sockets finish closing before shutdown. Closing takes several loop iterations:
 * the pending read is cancelled first, then the socket is closed. If the loop stops in between, the socket leaks until
 * the process exits.
 *
 * <p>The extra iterations run before Netty's shutdown begins. Running them afterwards, through a quiet period, corrupts
 * the malloc heap with Netty 4.2.18.
 */
final class RingLoops extends MultiThreadIoEventLoopGroup {

    private static final int CLOSING_ITERATIONS = 4;

    private final AtomicBoolean ending = new AtomicBoolean();

    RingLoops(int threads, ThreadFactory threadFactory, IoHandlerFactory rings) {
        super(threads, threadFactory, rings);
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        if (ending.compareAndSet(false, true)) {
            for (EventExecutor loop : this) {
                after(CLOSING_ITERATIONS, loop, () -> loop.shutdownGracefully(quietPeriod, timeout, unit));
            }
        }
        return terminationFuture();
    }

    /**
     * Runs the task after the given number of loop iterations. A task scheduled by another task runs in a later
     * iteration.
     */
    private static void after(int iterations, EventExecutor loop, Runnable task) {
        loop.schedule(iterations == 1 ? task : () -> after(iterations - 1, loop, task), 0, TimeUnit.NANOSECONDS);
    }
}

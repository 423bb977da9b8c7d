package dev.vedette.launcher.node;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Event loops on io_uring that let their sockets finish closing before they end. That takes turns: a socket's read is cancelled,
 * then it is closed. If the loop ends between the two, the socket stays open for as long as the process lives.
 *
 * <p>The turns come before the shutdown begins. Further turns after that, as a quiet period gives, have corrupted
 * malloc's memory with Netty 4.2.18.
 */
final class RingLoops extends MultiThreadIoEventLoopGroup {

    private static final int CLOSING_TURNS = 4;

    private final AtomicBoolean ending = new AtomicBoolean();

    RingLoops(int threads, ThreadFactory threadFactory, IoHandlerFactory rings) {
        super(threads, threadFactory, rings);
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        if (ending.compareAndSet(false, true)) {
            for (EventExecutor loop : this) {
                after(CLOSING_TURNS, loop, () -> loop.shutdownGracefully(quietPeriod, timeout, unit));
            }
        }
        return terminationFuture();
    }

    /** What a task schedules runs in a later turn. */
    private static void after(int turns, EventExecutor loop, Runnable task) {
        loop.schedule(turns == 1 ? task : () -> after(turns - 1, loop, task), 0, TimeUnit.NANOSECONDS);
    }
}

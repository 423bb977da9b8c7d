package dev.vedette.launcher.node;

import io.netty.channel.EventLoopGroup;
import io.vertx.core.impl.transports.IoUringTransport;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Builds all io_uring event loops of a process, those of Vert.x and the I/O threads, as {@link RingLoops}. The first group
 * also accepts connections, as in Redis. A dedicated acceptor loop costs 5 % more CPU per connection.
 */
final class OneRingTransport extends IoUringTransport {

    private @Nullable EventLoopGroup loops;

    @Override
    public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory threadFactory, int ioRatio) {
        if (type == ACCEPTOR_EVENT_LOOP_GROUP && loops != null) {
            return loops;
        }
        EventLoopGroup group = new RingLoops(threads, threadFactory, ioHandlerFactory());
        loops = loops == null ? group : loops;
        return group;
    }
}

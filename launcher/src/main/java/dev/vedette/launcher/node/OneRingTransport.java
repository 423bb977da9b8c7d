package dev.vedette.launcher.node;

import io.netty.channel.EventLoopGroup;
import io.vertx.core.impl.transports.IoUringTransport;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * io_uring for one Vert.x instance, whose event loops accept connections themselves, as Redis's does. A loop for that alone
 * would take a megabyte, and its making would hold up the start.
 */
final class OneRingTransport extends IoUringTransport {

    private @Nullable EventLoopGroup loops;

    @Override
    public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory threadFactory, int ioRatio) {
        if (type == ACCEPTOR_EVENT_LOOP_GROUP && loops != null) {
            return loops;
        }
        loops = new RingLoops(threads, threadFactory, ioHandlerFactory());
        return loops;
    }
}

package dev.vedette.wire.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;

/** Creates the TLS handlers for one direction, incoming or outgoing. Thread-safe. */
sealed interface TlsEngine permits BoringSslEngine, JdkEngine {

    /** Returns the handler for an accepted connection. */
    SslHandler serverHandler(ByteBufAllocator allocator);

    /**
     * Returns the handler for an outgoing connection.
     *
     * @param host sent as SNI unless it is an IP address
     */
    SslHandler clientHandler(ByteBufAllocator allocator, String host);
}

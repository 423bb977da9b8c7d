package dev.vedette.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLSession;

/** Both ends of an in-memory connection, after a handshake that succeeded or failed. */
record Handshake(EmbeddedChannel server, EmbeddedChannel client, Future<Channel> accepted, Future<Channel> connected) {

    /** The handshake futures report the errors. */
    private static final class IgnoreErrors extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {}
    }

    static Handshake of(Encryption accepting, Encryption connecting) {
        return of(accepting, connecting, "127.0.0.1");
    }

    static Handshake of(Encryption accepting, Encryption connecting, String host) {
        return of(accepting, connecting, host, false);
    }

    /** Connects as a sentinel does. */
    static Handshake withRetries(Encryption accepting, Encryption connecting) {
        return of(accepting, connecting, "127.0.0.1", true);
    }

    private static Handshake of(Encryption accepting, Encryption connecting, String host, boolean retries) {
        EmbeddedChannel client = new EmbeddedChannel(new IgnoreErrors());
        EmbeddedChannel server = new EmbeddedChannel(new IgnoreErrors());
        Handshake handshake =
                new Handshake(server, client, accepting.accept(server), connecting.connect(client, host, retries));
        handshake.transfer();
        return handshake;
    }

    /** Moves bytes in both directions until neither end has any to send. */
    void transfer() {
        boolean moved = true;
        while (moved) {
            moved = transfer(client, server);
            moved |= transfer(server, client);
        }
    }

    private static boolean transfer(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        boolean moved = false;
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            moved = true;
            if (to.isOpen()) {
                to.writeInbound(bytes);
            } else {
                bytes.release();
            }
        }
        return moved;
    }

    /** Asserts that the client's data arrives, and that its close_notify closes the server's end. */
    void assertCarriesDataAndCloses() {
        client.writeOutbound(Unpooled.copiedBuffer("PING", StandardCharsets.US_ASCII));
        transfer();
        ByteBuf arrived = server.readInbound();
        assertEquals("PING", arrived.toString(StandardCharsets.US_ASCII));
        arrived.release();
        client.close();
        transfer();
        assertFalse(server.isOpen());
    }

    /** Returns "up", or the reason for the failure. */
    String outcome() {
        if (accepted.isSuccess() && connected.isSuccess()) {
            return "up";
        }
        return "server: " + describe(accepted) + "; client: " + describe(connected);
    }

    private static String describe(Future<Channel> end) {
        return end.cause() == null ? "no error" : Encryption.reason(end.cause());
    }

    boolean isUp() {
        return outcome().equals("up");
    }

    SSLSession serverSession() {
        return server.pipeline().get(SslHandler.class).engine().getSession();
    }

    SSLSession clientSession() {
        return client.pipeline().get(SslHandler.class).engine().getSession();
    }

    /** Returns the libraries of the server and the client, such as "jdk boringssl", or the reason for the failure. */
    String libraries() {
        return isUp() ? library(server) + " " + library(client) : outcome();
    }

    private static String library(EmbeddedChannel end) {
        return end.pipeline().get(SslHandler.class).engine() instanceof OpenSslEngine ? "boringssl" : "jdk";
    }

    /** Returns the negotiated cipher's IANA name, or "refused". */
    String cipher() {
        return isUp() ? clientSession().getCipherSuite() : "refused";
    }
}

package dev.vedette.node;

import dev.vedette.client.ShardedGroups;
import dev.vedette.net.VertxInternals;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Objects;
import java.util.Optional;

/** Replies to every command at the master port of a sharded group with an error that says what to use instead. */
record MasterPortSign(NodeBase node) {
    /** The clients need no password, so they get little time. */
    private static final long OPEN_MILLIS = 5000;

    void accept(NetSocket socket) {
        Optional.ofNullable(node.access().encryption()).ifPresent(tls -> tls.accept(VertxInternals.channel(socket)));
        Vertx vertx = node.loop().owner();
        long timer = vertx.setTimer(OPEN_MILLIS, _ -> socket.close());
        socket.closeHandler(_ -> vertx.cancelTimer(timer)).exceptionHandler(_ -> socket.close());
        CommandDecoder decoder = new CommandDecoder();
        decoder.authenticationMissing(true);
        socket.handler(bytes -> {
            decoder.feed(bytes);
            try {
                while (!socket.writeQueueFull() && decoder.next() != null) {
                    socket.write(error());
                }
            } catch (RespFormatException tooLarge) {
                socket.pause().end(error());
            }
            if (socket.writeQueueFull()) {
                socket.pause().close();
            }
        });
    }

    private Buffer error() {
        String seed = Objects.requireNonNull(node.follower().view()).master();
        return Buffer.buffer("-" + ShardedGroups.masterPortError(seed) + "\r\n");
    }
}

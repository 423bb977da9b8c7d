package dev.vedette.replication.node;

import dev.vedette.net.HostNames;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;

/** Sends commands to a master or replica on a separate connection, because a replication link carries no replies. */
public final class PeerQuery {

    /** Limits how long a slow peer can delay a sync. */
    private static final int TIMEOUT_MILLIS = 2000;

    private static final int REPLY_BYTES_MAX = 1024 * 1024;

    private final List<List<String>> commands;
    private final List<Reply> replies = new ArrayList<>();
    private final RespDecoder decoder = new RespDecoder(REPLY_BYTES_MAX, 100);
    private final Promise<List<Reply>> result = Promise.promise();

    private PeerQuery(List<List<String>> commands) {
        this.commands = commands;
    }

    /**
     * Pipelines the commands on the caller's event loop and returns one reply for each. The future fails on a timeout, a
     * network error or a protocol error.
     *
     * @param commands arguments with one byte per char
     */
    public static Future<List<Reply>> send(
            Vertx vertx, ReplicationConfig config, String host, int port, List<List<String>> commands) {
        if (port < 1 || port > 65535) {
            return Future.failedFuture("invalid port");
        }
        PeerQuery query = new PeerQuery(commands);
        NetClientOptions options = new NetClientOptions().setConnectTimeout(TIMEOUT_MILLIS);
        String from = config.bindSourceAddr();
        if (from != null) {
            options.setLocalAddress(from);
        }
        NetClient client = vertx.createNetClient(options);
        long timer = vertx.setTimer(TIMEOUT_MILLIS, late -> query.result.tryFail("timed out"));
        HostNames.connect(client, host, port)
                .compose(opened -> Encryption.secure(config.encryption(), opened, host))
                .onSuccess(query::begin)
                .onFailure(query.result::tryFail);
        return query.result.future().onComplete(done -> {
            vertx.cancelTimer(timer);
            client.close();
        });
    }

    private void begin(NetSocket socket) {
        socket.handler(this::read).closeHandler(closed -> result.tryFail("the peer closed the connection"));
        Buffer request = Buffer.buffer();
        for (List<String> command : commands) {
            request.appendBuffer(
                    RespEncoder.command(command.stream().map(ByteText::bytes).toArray(byte[][]::new)));
        }
        socket.write(request);
    }

    private void read(Buffer bytes) {
        decoder.feed(bytes);
        try {
            for (Reply reply = decoder.next(); reply != null; reply = decoder.next()) {
                replies.add(reply);
                if (replies.size() == commands.size()) {
                    result.tryComplete(List.copyOf(replies));
                }
            }
        } catch (RespFormatException invalid) {
            result.tryFail(invalid);
        }
    }
}

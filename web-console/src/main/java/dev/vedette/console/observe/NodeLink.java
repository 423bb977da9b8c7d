package dev.vedette.console.observe;

import dev.vedette.console.settings.Addresses;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.net.HostNames;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A RESP2 client connection to a node. Commands are pipelined and replies are matched in order. Runs on the event loop
 * that opened it.
 */
public final class NodeLink {

    /** Maximum size of a bulk string in a reply, in bytes. */
    static final int REPLY_BYTES_MAX = 64 << 20;

    /** Maximum number of elements in a reply. */
    static final int REPLY_PARTS_MAX = 1_000_000;

    private static final int LOGIN_SECONDS_MAX = 30;

    /** Part of the error that AUTH returns on a node without a password. */
    private static final String NO_PASSWORD = "without any password configured";

    private final NetSocket socket;
    private final Deque<Promise<Reply>> waiting = new ArrayDeque<>();
    private final RespDecoder reader = new RespDecoder(REPLY_BYTES_MAX, REPLY_PARTS_MAX, REPLY_BYTES_MAX);
    private Consumer<Reply> unasked = answer -> {};
    private final Promise<Void> end = Promise.promise();
    private long bytesLeft = Long.MAX_VALUE;
    private boolean closed;

    private NodeLink(NetSocket socket) {
        this.socket = socket;
    }

    private static NodeLink on(NetSocket socket) {
        NodeLink link = new NodeLink(socket);
        socket.handler(link::read);
        socket.closeHandler(gone -> link.fail(new IOException("connection closed by the node")));
        socket.exceptionHandler(link::fail);
        return link;
    }

    /** Connects, and authenticates if the login has a password. Also succeeds if the node requires no password. */
    public static Future<NodeLink> open(
            NetClient client, @Nullable Encryption encryption, String address, NodeLogin login) {
        return Future.succeededFuture(address) // A malformed address fails the future instead of throwing.
                .compose(to -> HostNames.connect(client, Addresses.hostOf(to), Addresses.portOf(to)))
                .compose(opened -> Encryption.secure(encryption, opened, Addresses.hostOf(address)))
                .map(NodeLink::on)
                .compose(link -> {
                    if (login.password().isEmpty()) {
                        return Future.succeededFuture(link);
                    }
                    return link.call(login(login.user(), login.password()))
                            .timeout(LOGIN_SECONDS_MAX, TimeUnit.SECONDS)
                            .onFailure(silent -> link.close())
                            .compose(answer -> {
                                if (answer instanceof Reply.Error error
                                        && !error.value().contains(NO_PASSWORD)) {
                                    link.close();
                                    return Future.failedFuture(new IOException(error.value()));
                                }
                                return Future.succeededFuture(link);
                            });
                });
    }

    private static List<String> login(String user, String password) {
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    /** Sends a command, one byte per char. The future fails if the connection closes before the reply. */
    Future<Reply> call(List<String> arguments) {
        return pipeline(List.of(arguments)).map(List::getFirst);
    }

    /** Sends several commands in one write. The replies are in the same order. */
    public Future<List<Reply>> pipeline(List<List<String>> commands) {
        if (closed) {
            return Future.failedFuture(new IOException("connection is closed"));
        }
        Buffer bytes = Buffer.buffer();
        List<Future<Reply>> replies = new ArrayList<>();
        for (List<String> command : commands) {
            Promise<Reply> promise = Promise.promise();
            waiting.addLast(promise);
            replies.add(promise.future());
            bytes.appendBuffer(RespEncoder.command(ByteText.bytes(command)));
        }
        socket.write(bytes);
        return Future.all(replies).map(all -> all.list());
    }

    /** Closes the connection if the node sends more than this many further bytes. */
    public void limitInput(long bytes) {
        bytesLeft = bytes;
    }

    /** Returns whether the connection was closed because of {@link #limitInput}. */
    public boolean isOverLimit() {
        return bytesLeft < 0;
    }

    /** Completes when the connection has ended, for whatever reason. */
    public Future<Void> ended() {
        return end.future();
    }

    /** Sets the handler for replies that belong to no pending command, such as Pub/Sub and MONITOR messages. */
    public void onUnasked(Consumer<Reply> handler) {
        unasked = handler;
    }

    /** Returns this end's address as the node's MONITOR shows it, unless there is NAT in between. */
    public String localAddress() {
        return socket.localAddress().hostAddress() + ":" + socket.localAddress().port();
    }

    public boolean isClosed() {
        return closed;
    }

    public void close() {
        socket.close();
        fail(new IOException("connection is closed"));
    }

    private void read(Buffer bytes) {
        bytesLeft -= bytes.length();
        if (isOverLimit()) {
            fail(new IOException("the reply is too large for the console"));
            socket.close();
            return;
        }
        try {
            reader.feed(bytes);
            for (Reply answer = reader.next(); answer != null; answer = reader.next()) {
                Promise<Reply> promise = answer instanceof Reply.Push ? null : waiting.pollFirst();
                if (promise == null) {
                    unasked.accept(answer);
                } else {
                    promise.complete(answer);
                }
            }
        } catch (RespFormatException notResp) {
            fail(new IOException(notResp.getMessage(), notResp));
            socket.close();
        }
    }

    private void fail(Throwable cause) {
        closed = true;
        end.tryComplete();
        while (!waiting.isEmpty()) {
            waiting.removeFirst().tryFail(cause);
        }
    }
}

package dev.vedette.sentinel.control;

import dev.vedette.client.Connection;
import dev.vedette.controller.Transport;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to one RESP server. Each command in progress has its own connection, so a long poll or a slow reply
 * never delays another command.
 *
 * <p>Only a few connections are opened at a time, and one that opens late serves the next command. Otherwise the TLS
 * handshakes of commands that have timed out would keep a slow peer too busy to finish any in time.
 */
final class CommandPool {

    private static final int MAX_IN_PROGRESS = 32;
    private static final int MAX_IDLE = 3;

    /** More than one, so that an attempt that hangs does not prevent the next. */
    private static final int MAX_OPENING = 2;

    /** A command that has no reply yet. */
    private static final class Call {
        final List<String> command;
        final Promise<Reply> reply = Promise.promise();

        @Nullable
        Connection connection;

        Call(List<String> command) {
            this.command = command;
        }
    }

    private final Vertx vertx;
    private final Supplier<Future<Connection>> connect;
    private final Supplier<List<List<String>>> handshake;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Deque<Call> waiting = new ArrayDeque<>();
    private final IdentityHashMap<Connection, Call> busy = new IdentityHashMap<>();
    private int opening;
    private boolean closed;

    /**
     * Creates a pool without connections.
     *
     * @param handshake returns the commands that start a new connection, such as AUTH; their replies are ignored
     */
    CommandPool(Vertx vertx, Supplier<Future<Connection>> connect, Supplier<List<List<String>>> handshake) {
        this.vertx = vertx;
        this.connect = connect;
        this.handshake = handshake;
    }

    /**
     * Sends a command whose words have one byte per char. An error reply completes the future normally; a lost
     * connection or the timeout fails it.
     */
    Future<Reply> call(List<String> command, long timeoutMs) {
        if (closed || waiting.size() + busy.size() >= MAX_IN_PROGRESS) {
            return Future.failedFuture(closed ? "the link is closed" : "too many commands await a reply");
        }
        Call call = new Call(command);
        long timer = vertx.setTimer(timeoutMs, late -> abandon(call, "no reply within " + timeoutMs + " ms"));
        if (idle.isEmpty()) {
            waiting.add(call);
            open();
        } else {
            send(call, idle.pop());
        }
        return call.reply.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void open() {
        if (opening == MAX_OPENING) {
            return;
        }
        opening++;
        connect.get().onComplete(attempt -> {
            opening--;
            if (attempt.succeeded()) {
                connected(attempt.result());
            } else if (!waiting.isEmpty()) {
                String reason = String.valueOf(attempt.cause().getMessage());
                waiting.remove()
                        .reply
                        .fail(
                                attempt.cause() instanceof ConnectException
                                        ? new Transport.PortClosed(reason)
                                        : attempt.cause());
            }
            if (waiting.size() > opening) {
                open();
            }
        });
    }

    private void connected(Connection connection) {
        if (closed) {
            connection.close();
            return;
        }
        connection.onMessage(message -> discard(connection, "unexpected reply"));
        connection.onLost(failure -> discard(connection, String.valueOf(failure.getMessage())));
        handshake.get().forEach(connection::send);
        release(connection);
    }

    private void release(Connection connection) {
        if (!waiting.isEmpty()) {
            send(waiting.remove(), connection);
        } else if (idle.size() < MAX_IDLE) {
            idle.push(connection);
        } else {
            connection.closeGracefully();
        }
    }

    private void send(Call call, Connection connection) {
        call.connection = connection;
        busy.put(connection, call);
        connection.send(call.command).onSuccess(answer -> replied(call, connection, answer));
    }

    private void replied(Call call, Connection connection, Reply answer) {
        if (!busy.remove(connection, call)) {
            return;
        }
        // After an error, the next command logs in again: the credentials may have been corrected.
        if (answer.isError()) {
            connection.closeGracefully();
        } else {
            release(connection);
        }
        call.reply.complete(answer);
    }

    private void abandon(Call call, String reason) {
        if (waiting.remove(call)) {
            call.reply.fail(reason);
        } else if (call.connection != null && !call.reply.future().isComplete()) {
            discard(call.connection, reason);
        }
    }

    private void discard(Connection connection, String reason) {
        Call call = busy.remove(connection);
        idle.remove(connection);
        connection.closeGracefully();
        if (call != null) {
            // A network partition breaks the idle connections too, without closing them.
            List.copyOf(idle).forEach(other -> discard(other, reason));
            call.reply.fail(reason);
        }
    }

    /** Closes all connections and fails the commands in progress. */
    void close() {
        closed = true;
        List.copyOf(idle).forEach(connection -> discard(connection, ""));
        List.copyOf(waiting).forEach(call -> abandon(call, "the link is closed"));
        List.copyOf(busy.keySet()).forEach(connection -> discard(connection, "the link is closed"));
    }
}

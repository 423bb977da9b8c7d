package dev.vedette.sentinel.control;

import dev.vedette.client.Connection;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to one RESP server. Each command in progress has its own connection, so a long poll or a slow reply
 * never delays another command.
 */
final class CommandPool {

    private static final int MAX_IN_PROGRESS = 32;
    private static final int MAX_IDLE = 3;

    /** A connection, and the command that is waiting for its reply. */
    private static final class Slot {
        @Nullable
        Connection connection;

        @Nullable
        Promise<Reply> reply;
    }

    private final Vertx vertx;
    private final Supplier<Future<Connection>> connect;
    private final Supplier<List<List<String>>> handshake;
    private final Deque<Slot> idle = new ArrayDeque<>();
    private final Set<Slot> busy = new HashSet<>();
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
        if (closed || busy.size() >= MAX_IN_PROGRESS) {
            return Future.failedFuture(closed ? "the link is closed" : "too many commands await a reply");
        }
        Promise<Reply> reply = Promise.promise();
        Slot slot = idle.isEmpty() ? new Slot() : idle.pop();
        slot.reply = reply;
        busy.add(slot);
        long timer = vertx.setTimer(timeoutMs, late -> discard(slot, "no reply within " + timeoutMs + " ms"));
        Connection open = slot.connection;
        if (open != null) {
            open.send(command).onSuccess(answer -> replied(slot, answer));
        } else {
            connect.get()
                    .onSuccess(connection -> connected(slot, connection, command))
                    .onFailure(failure -> discard(slot, String.valueOf(failure.getMessage())));
        }
        return reply.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void connected(Slot slot, Connection connection, List<String> command) {
        if (!busy.contains(slot)) {
            connection.close();
            return;
        }
        connection.onMessage(message -> discard(slot, "unexpected reply"));
        connection.onLost(failure -> discard(slot, String.valueOf(failure.getMessage())));
        slot.connection = connection;
        handshake.get().forEach(connection::send);
        connection.send(command).onSuccess(answer -> replied(slot, answer));
    }

    private void replied(Slot slot, Reply answer) {
        Promise<Reply> reply = slot.reply;
        slot.reply = null;
        // After an error, the next command logs in again: the credentials may have been corrected.
        if (answer.isError() || idle.size() >= MAX_IDLE) {
            discard(slot, "");
        } else {
            busy.remove(slot);
            idle.push(slot);
        }
        if (reply != null) {
            reply.complete(answer);
        }
    }

    private void discard(Slot slot, String reason) {
        busy.remove(slot);
        idle.remove(slot);
        if (slot.connection != null) {
            slot.connection.closeGracefully();
        }
        Promise<Reply> reply = slot.reply;
        slot.reply = null;
        if (reply != null) {
            // A network partition breaks the idle connections too, without closing them.
            List.copyOf(idle).forEach(other -> discard(other, reason));
            reply.fail(reason);
        }
    }

    /** Closes all connections and fails the commands in progress. */
    void close() {
        closed = true;
        List.copyOf(idle).forEach(slot -> discard(slot, ""));
        List.copyOf(busy).forEach(slot -> discard(slot, "the link is closed"));
    }
}

package dev.vedette.sentinel.observe;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An open connection to an instance. Pipelines commands and passes each reply to its command's callback. */
public final class Connection {

    private final NetSocket socket;
    private final Consumer<Reply> unsolicited;
    private final Consumer<String> lost;
    private final RespDecoder decoder = new RespDecoder();
    private final Deque<Consumer<Reply>> waiting = new ArrayDeque<>();
    private boolean closed;

    private Connection(NetSocket socket, Consumer<Reply> unsolicited, Consumer<String> lost) {
        this.socket = socket;
        this.unsolicited = unsolicited;
        this.lost = lost;
    }

    /**
     * Wraps an open socket.
     *
     * @param unsolicited receives replies that belong to no pending command, such as Pub/Sub messages
     * @param lost receives the reason when the connection is lost; not called after {@link #close()}
     */
    public static Connection over(NetSocket socket, Consumer<Reply> unsolicited, Consumer<String> lost) {
        Connection connection = new Connection(socket, unsolicited, lost);
        socket.handler(connection::received);
        socket.exceptionHandler(failure -> connection.lose(String.valueOf(failure.getMessage())));
        socket.closeHandler(gone -> connection.lose("Server closed the connection"));
        return connection;
    }

    /** Returns the socket's local IP address. */
    public String localHost() {
        @Nullable String host = socket.localAddress().hostAddress();
        return host == null ? socket.localAddress().host() : host;
    }

    int pending() {
        return waiting.size();
    }

    public void send(List<String> command, Consumer<Reply> answer) {
        if (!closed) {
            waiting.add(answer);
            socket.write(RespEncoder.command(ByteText.bytes(command)));
        }
    }

    /** Sends a command such as SUBSCRIBE, whose replies go to the handler for unsolicited replies. */
    void sendWithoutCallback(List<String> command) {
        if (!closed) {
            socket.write(RespEncoder.command(ByteText.bytes(command)));
        }
    }

    private void received(Buffer bytes) {
        try {
            decoder.feed(bytes);
            while (!closed) {
                @Nullable Reply reply = decoder.next();
                if (reply == null) {
                    return;
                }
                @Nullable Consumer<Reply> asker = waiting.poll();
                (asker == null ? unsolicited : asker).accept(reply);
            }
        } catch (RespFormatException broken) {
            lose(String.valueOf(broken.getMessage()));
            socket.close();
        }
    }

    /** Closes the connection and reports it as lost. */
    public void fail(String reason) {
        lose(reason);
        socket.close();
    }

    private void lose(String reason) {
        if (!closed) {
            closed = true;
            lost.accept(reason);
        }
    }

    /** Closes the connection. No callback runs after this. */
    public void close() {
        closed = true;
        socket.close();
    }
}

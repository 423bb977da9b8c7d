package dev.vedette.tools.cli;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ServerConnection;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A blocking connection to one server or sentinel. It sends nothing of its own. Commands have one byte per char. */
final class CliConnection implements AutoCloseable {

    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private final ServerAddress endpoint;
    private final NetClient client;
    private final ServerConnection socket;
    private final Input input = new Input();

    private CliConnection(ServerAddress endpoint, NetClient client, ServerConnection socket) {
        this.endpoint = endpoint;
        this.client = client;
        this.socket = socket;
    }

    static CliConnection open(Vertx vertx, ServerAddress endpoint, NetClientOptions options, int timeoutSeconds)
            throws IOException {
        NetClient client = vertx.createNetClient(options);
        CompletableFuture<ServerConnection> opened = new CompletableFuture<>();
        vertx.runOnContext(start -> Future.succeededFuture()
                .compose(ready -> client.connect(endpoint.socketAddress()))
                .map(socket -> ServerConnection.over(socket, endpoint.toString(), timeoutSeconds))
                .onComplete(opened::complete, opened::completeExceptionally));
        try {
            return new CliConnection(
                    endpoint,
                    client,
                    opened.orTimeout(timeoutSeconds, TimeUnit.SECONDS).join());
        } catch (CompletionException failure) {
            client.close();
            String reason = failure.getCause() instanceof TimeoutException
                    ? noReply(timeoutSeconds)
                    : Encryption.reason(failure);
            throw new IOException("cannot connect to " + endpoint + ": " + reason, failure);
        }
    }

    private static String noReply(long seconds) {
        return "no reply within " + seconds + " s";
    }

    ServerAddress endpoint() {
        return endpoint;
    }

    /** Sends a command and returns the next reply, which may be an error or a message. */
    Frame call(List<String> command, long timeoutSeconds) throws IOException {
        socket.send(RespEncoder.command(ByteText.bytes(command)));
        return next(timeoutSeconds);
    }

    Frame next(long timeoutSeconds) throws IOException {
        input.timeoutSeconds = timeoutSeconds;
        try {
            return Frame.read(input);
        } catch (IOException failure) {
            throw named(failure);
        }
    }

    /** Returns whether a reply begins to arrive within the time limit. */
    boolean awaitInput(long millis) throws IOException {
        try {
            return input.fill(millis);
        } catch (IOException failure) {
            throw named(failure);
        }
    }

    private IOException named(IOException failure) {
        return new IOException(endpoint + ": " + failure.getMessage(), failure);
    }

    boolean isOpen() {
        return !socket.hasEnded();
    }

    @Override
    public void close() {
        client.close();
    }

    /** The received bytes. The end of the connection is an exception. */
    private final class Input extends InputStream {
        long timeoutSeconds;
        private ByteBuffer chunk = ByteBuffer.allocate(0);

        boolean fill(long millis) throws IOException {
            while (!chunk.hasRemaining()) {
                Buffer received = socket.poll(millis);
                if (received == null) {
                    return false;
                }
                chunk = ByteBuffer.wrap(received.getBytes());
            }
            return true;
        }

        private ByteBuffer filled() throws IOException {
            if (!fill(TimeUnit.SECONDS.toMillis(timeoutSeconds))) {
                throw new IOException(noReply(timeoutSeconds));
            }
            return chunk;
        }

        @Override
        public int read() throws IOException {
            return Byte.toUnsignedInt(filled().get());
        }

        @Override
        public int read(byte[] array, int offset, int length) throws IOException {
            int count = length == 0 ? 0 : Math.min(length, filled().remaining());
            chunk.get(array, offset, count);
            return count;
        }
    }
}

package dev.vedette.launcher.node;

import dev.vedette.syntax.Words;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A blocking RESP client for a node on the loopback interface. Not thread-safe. */
public final class LoopbackClient implements AutoCloseable {

    private final Socket socket = new Socket();
    private final RespDecoder decoder = new RespDecoder();

    /**
     * Connects to the port.
     *
     * @param timeoutMillis the timeout for connecting and for each read
     */
    public LoopbackClient(int port, int timeoutMillis) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    /**
     * Sends a command and returns its reply, which may be an error.
     *
     * @param command a command line in redis-cli syntax, including quoting
     */
    public Reply ask(String command) throws IOException {
        send(List.of(command));
        return answer();
    }

    /** Sends commands as one pipeline. Call {@link #answer} once for each. */
    public void send(List<String> commands) throws IOException {
        Buffer bytes = Buffer.buffer();
        for (String command : commands) {
            List<byte[]> words = Words.split(command.getBytes(StandardCharsets.UTF_8));
            if (words == null) {
                throw new IllegalArgumentException("unbalanced quotes in " + command);
            }
            bytes.appendBuffer(RespEncoder.command(words.toArray(new byte[0][])));
        }
        send(bytes.getBytes());
    }

    /** Sends raw bytes. */
    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Reads the next reply, which may be an error. */
    public Reply answer() throws IOException {
        try {
            return decoder.next(socket.getInputStream());
        } catch (RespFormatException foreign) {
            throw new IOException("the reply is not valid RESP", foreign);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

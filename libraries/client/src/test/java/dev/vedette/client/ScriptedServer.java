package dev.vedette.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.RespEncoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The server end of one loopback connection, driven by the test's thread. Text has one byte per char. */
final class ScriptedServer implements AutoCloseable {

    static final int WAIT_MILLIS = 60_000;

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    private @Nullable Socket accepted;

    ScriptedServer() throws IOException {
        listener.setSoTimeout(WAIT_MILLIS);
    }

    Endpoint.Tcp endpoint() {
        return Endpoint.of("127.0.0.1", listener.getLocalPort());
    }

    Socket socket() throws IOException {
        if (accepted == null) {
            accepted = listener.accept();
            accepted.setSoTimeout(WAIT_MILLIS);
        }
        return accepted;
    }

    /** Asserts that the next bytes are exactly this command. */
    ScriptedServer expect(String... command) throws IOException {
        byte[] expected = RespEncoder.command(ByteText.bytes(List.of(command))).getBytes();
        assertEquals(
                ByteText.of(expected), ByteText.of(socket().getInputStream().readNBytes(expected.length)));
        return this;
    }

    void expectEnd() throws IOException {
        assertEquals(-1, socket().getInputStream().read());
    }

    void write(String bytes) throws IOException {
        socket().getOutputStream().write(ByteText.bytes(bytes));
    }

    @Override
    public void close() throws IOException {
        listener.close();
        if (accepted != null) {
            accepted.close();
        }
    }
}

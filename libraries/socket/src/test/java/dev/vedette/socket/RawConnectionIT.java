package dev.vedette.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The test plays the server, over TCP and over a Unix socket. */
@ParameterizedClass
@EnumSource(names = {"INET", "UNIX"})
class RawConnectionIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final RawConnection client;
    private final SocketChannel server;

    RawConnectionIT(StandardProtocolFamily family, @TempDir Path directory) throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open(family)) {
            if (family == StandardProtocolFamily.UNIX) {
                listener.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
                client = RawConnection.unix(directory.resolve("s"), TIMEOUT);
            } else {
                listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                client = RawConnection.open("localhost", listener.socket().getLocalPort(), null, TIMEOUT);
            }
            server = listener.accept();
        }
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private void serverSends(String bytes) throws IOException {
        server.write(ISO_8859_1.encode(bytes));
    }

    @Test
    void aRejectedLoginClosesTheConnectionAndHidesThePassword() throws IOException {
        serverSends("-ERR unknown command 'AUTH', with args beginning with: 'ann' '\303\251'\r\n");
        IOException rejected = assertThrows(RawConnection.LoginException.class, () -> client.login("ann", "\303\251"));
        assertEquals("authentication failed: ERR unknown command 'AUTH'", rejected.getMessage());
        assertFalse(client.channel().isOpen());
        assertEquals(
                "*3\r\n$4\r\nAUTH\r\n$3\r\nann\r\n$2\r\n\303\251\r\n",
                new String(Channels.newInputStream(server).readAllBytes(), ISO_8859_1));
    }

    @Test
    void skipsKeepalivesAndKeepsTheBytesAfterAReply() throws IOException {
        serverSends("\n\n+FULLRESYNC id 0\r\n$5\r\nREDIS");
        server.close();
        assertEquals("FULLRESYNC id 0", client.reply().text());
        assertEquals("$5\r\nREDIS", new String(client.read(), ISO_8859_1));
        assertThrows(EOFException.class, client::read);
    }

    @Test
    void staysUsableAfterATimeout() throws IOException {
        assertFalse(client.awaitInput(Duration.ofMillis(1)));
        client.setTimeout(Duration.ofMillis(1));
        assertThrows(SocketTimeoutException.class, client::reply);
        client.setTimeout(TIMEOUT);
        serverSends("+PONG\r\n");
        assertEquals("PONG", client.call("PING").text());
    }

    @Test
    void limitsEachReplySeparately() throws IOException {
        client.limitReplies(7);
        serverSends("+PONG\r\n$1\r\na\r\n$2\r\nab\r\n");
        assertEquals("PONG", client.reply().text());
        assertEquals("a", client.reply().text());
        assertEquals(
                "the reply is too long",
                assertThrows(IOException.class, client::reply).getMessage());
    }

    @Test
    void noticesACloseBehindUnreadInputAndKeepsThatInput() throws IOException {
        serverSends("+first\r\n+sec");
        assertEquals("first", client.reply().text());
        client.checkOpen(Duration.ofMillis(1));
        serverSends("ond\r\n");
        server.close();
        assertThrows(EOFException.class, () -> client.checkOpen(TIMEOUT));
        assertEquals("second", client.reply().text());
    }
}

package dev.vedette.tools.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SentinelLookupIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<ServerSocket> listeners = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }

    /** Starts a peer that sends these lines to its first client. */
    private Endpoint replying(String lines) throws IOException {
        ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        listeners.add(listener);
        Thread.startVirtualThread(() -> {
            try (Socket client = listener.accept()) {
                client.getOutputStream().write(lines.replace(" ", "\r\n").getBytes(US_ASCII));
                client.getInputStream().readAllBytes();
            } catch (IOException closed) {
                // The test has ended.
            }
        });
        return Endpoint.of("127.0.0.1", listener.getLocalPort());
    }

    private static SentinelLookup lookup(Endpoint... sentinels) {
        return new SentinelLookup(List.of(sentinels), "m", List.of(Login.NONE), Transport.PLAIN, TIMEOUT);
    }

    @Test
    void outranksAnOutdatedFirstSentinelAndDoesNotWaitForAnUnresponsiveOne() throws IOException {
        SentinelLookup.View view = lookup(
                        replying("*2 +config-epoch +2 *2 +old +6379 *0 "),
                        replying(""),
                        replying("*2 +config-epoch +3 *2 +new +6379 *1 *4 +ip +old +port +6379 "))
                .view();
        assertEquals(Endpoint.of("new", 6379), view.claim().master());
        assertEquals(Endpoint.of("old", 6379), view.replicas().getFirst().address());
    }

    @Test
    void needsOnlyTheAddressFromASentinelButRefusesAReplica() throws IOException {
        Endpoint replica = replying("*1 +slave ");
        SentinelLookup lookup = lookup(replying("-NOPERM *2 +127.0.0.1 +" + replica.port() + " -NOPERM "));
        IOException refused = assertThrows(IOException.class, () -> lookup.openMaster(Login.NONE, TIMEOUT));
        assertTrue(
                String.valueOf(refused.getMessage()).endsWith(replica + ", which is not a master"), refused.toString());
    }
}

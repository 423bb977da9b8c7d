package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortsTest {

    @Test
    void aServerListensAtAReservedPortAgainAndAgain() throws Exception {
        int port = Ports.reserve();
        InetAddress here = InetAddress.getLoopbackAddress();
        for (int start = 0; start < 3; start++) {
            Ports.assertClosed(port);
            try (ServerSocket server = new ServerSocket(port, 1, start == 0 ? null : here);
                    Socket client = new Socket(here, port);
                    Socket accepted = server.accept()) {
                assertEquals(port, accepted.getLocalPort());
                assertThrows(BindException.class, () -> new ServerSocket(port).close());
                assertTrue(client.isConnected());
            }
        }
    }

    @Test
    void aPortIsSkippedIfItsClusterPortIsInUse() throws Exception {
        int first = Ports.withClusterPort();
        try (ServerSocket _ = new ServerSocket(first + 1 + 10_000)) {
            int second = Ports.withClusterPort();
            assertTrue(second > first + 1, "port " + second + " was not skipped");
            assertTrue(second + 10_000 < 30_000, "the cluster port is ephemeral or belongs to Ports.range");
        }
    }

    @Test
    void nobodyGetsAPortTwice() throws Exception {
        Set<Integer> ports = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            assertTrue(ports.add(Ports.reserve()));
            try (ServerSocket any = new ServerSocket(0)) {
                assertTrue(!ports.contains(any.getLocalPort()), "a reserved port was given away");
            }
        }
    }
}

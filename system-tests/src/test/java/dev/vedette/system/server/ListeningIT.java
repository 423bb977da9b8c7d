package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The addresses on which a server listens after CONFIG SET, compared with Redis. */
class ListeningIT {

    @ParameterizedTest
    @EnumSource(Maker.class)
    void itListensWhereItWasToldToAndNowhereElse(Maker maker, @TempDir Path folder) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node server = servers.start(maker);
            try (TestClient client = server.connect()) {
                String refusal = String.valueOf(
                        client.call("CONFIG", "SET", "bind", "203.0.113.77").text());
                assertTrue(refusal.contains("Failed to bind to specified addresses"), refusal);
                assertEquals("PONG", TestClient.text(server.port(), "PING"));

                client.text("CONFIG", "SET", "bind", "");
                Eventually.holds("the port is closed", () -> Ports.assertClosed(server.port()));

                client.text("CONFIG", "SET", "bind", "127.0.0.1");
                int other = Ports.reserve();
                client.text("CONFIG", "SET", "port", Integer.toString(other));
                assertEquals("PONG", TestClient.text(other, "PING"));
            }
        }
    }
}

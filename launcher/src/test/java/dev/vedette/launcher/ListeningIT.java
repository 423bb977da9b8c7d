package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.launcher.nodes.Maker;
import dev.vedette.launcher.nodes.Node;
import dev.vedette.launcher.nodes.Servers;
import dev.vedette.launcher.nodes.Talk;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import java.net.ConnectException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Where a server listens after CONFIG SET, ours as Redis's. */
class ListeningIT {

    @ParameterizedTest
    @EnumSource(Maker.class)
    void itListensWhereItWasToldToAndNowhereElse(Maker maker, @TempDir Path folder) throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node server = servers.start(maker);
            try (Talk talk = server.talk()) {
                String refusal = String.valueOf(
                        talk.ask("CONFIG", "SET", "bind", "203.0.113.77").text());
                assertTrue(refusal.contains("Failed to bind to specified addresses"), refusal);
                assertEquals("PONG", Ask.text(server.port(), "PING"));

                talk.text("CONFIG", "SET", "bind", "");
                Eventually.holds(
                        "nobody can connect",
                        () -> assertThrows(
                                ConnectException.class, () -> server.talk().close()));

                talk.text("CONFIG", "SET", "bind", "127.0.0.1");
                int other = Ports.reserve();
                talk.text("CONFIG", "SET", "port", Integer.toString(other));
                assertEquals("PONG", Ask.text(other, "PING"));
            }
        }
    }
}

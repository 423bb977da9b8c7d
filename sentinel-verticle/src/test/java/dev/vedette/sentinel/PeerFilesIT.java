package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a sentinel from the files that Redis 8.8 and Valkey 9.1 wrote (scripts/record-peer-configuration.py). */
@ExtendWith(VertxExtension.class)
class PeerFilesIT {

    private static final Path PEERS = Path.of("src", "test", "resources", "peers");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"redis8", "valkey9"})
    void servesThePeersCommandsWithItsUsers(String peer, Vertx vertx) throws Exception {
        int port = Ports.reserve();
        String text = "port " + port + "\n" + Files.readString(PEERS.resolve(peer + ".conf"));
        Path file = Files.writeString(directory.resolve("sentinel.conf"), text);
        DeployedSentinel.deploy(vertx, file, () -> {}).await();

        try (TestClient client = new TestClient(port)) {
            Set<String> missing = new TreeSet<>(Files.readAllLines(PEERS.resolve(peer + "-commands.txt")));
            client.call("COMMAND", "LIST").elements().forEach(name -> missing.remove(name.text()));
            assertEquals(Set.of(), missing);
            assertEquals(
                    client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m"),
                    client.call("SENTINEL", "GET-PRIMARY-ADDR-BY-NAME", "m"));
            assertEquals(
                    "ERR Unknown failover option specified",
                    client.call("SENTINEL", "FAILOVER", "m", "x").text());

            assertEquals(
                    "OK",
                    client.call("ACL", "SETUSER", "app", "(db=1 +subscribe &+sdown)")
                            .text());
            assertTrue(client.call("SENTINEL", "CONFIG", "SET", "loglevel", "debug", "announce-port", "x")
                    .isError());
            assertEquals(
                    "nothing",
                    client.call("SENTINEL", "CONFIG", "GET", "loglevel")
                            .elements()
                            .getLast()
                            .text());
            assertEquals(
                    "OK",
                    client.call("SENTINEL", "CONFIG", "SET", "loglevel", "warning", "announce-port", "1")
                            .text());
            String saved = Files.readString(file);
            assertTrue(saved.contains("\nloglevel warning\n") && saved.contains(" db=1 -@all +subscribe)\n"), saved);
            assertFalse(saved.contains("alldbs") || saved.contains("primary-reboot"), saved);

            assertEquals("OK", client.call("AUTH", "app", "secret").text());
            assertEquals(1, client.call("SENTINEL", "MASTERS").elements().size());
            assertEquals(
                    "NOPERM User app has no permissions to run the 'sentinel|remove' command",
                    client.call("SENTINEL", "REMOVE", "m").text());
            assertEquals(
                    "NOPERM No permissions to access a channel",
                    client.call("SUBSCRIBE", "+odown").text());
            assertFalse(client.call("SUBSCRIBE", "+sdown").isError());
        }
    }
}

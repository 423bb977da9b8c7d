package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MIGRATE, to a real redis-server and to an unresponsive peer. */
class MigrateIT {

    @TempDir
    Path here;

    @TempDir
    Path there;

    private Node server;
    private TestClient client;

    @BeforeEach
    void start() throws Exception {
        server = InProcess.server(Maker.VEDETTE, here, "save \"\"");
        client = server.connect();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void keysMoveWithTheirTimeToLive() throws Exception {
        try (Node redis = Node.server(Maker.REDIS, there, "requirepass secret")) {
            String port = String.valueOf(redis.port());
            client.text("SET", "string", "value", "EX", "1000");
            client.text("RPUSH", "list", "a", "b");
            assertEquals(
                    "ERR Target instance replied with error: NOAUTH Authentication required.",
                    client.call("MIGRATE", "127.0.0.1", port, "string", "0", "5000")
                            .text());
            assertEquals(
                    "OK",
                    client.text(
                            "MIGRATE", "127.0.0.1", port, "", "3", "5000", "AUTH", "secret", "KEYS", "string", "no"));
            assertEquals(
                    "OK", client.text("MIGRATE", "127.0.0.1", port, "list", "3", "5000", "COPY", "AUTH", "secret"));
            assertEquals("1", client.text("DBSIZE"));
            assertEquals("1", client.text("EXISTS", "list"));
            try (TestClient other = redis.connect()) {
                other.text("AUTH", "secret");
                other.text("SELECT", "3");
                assertEquals("value", other.text("GET", "string"));
                assertTrue(Long.parseLong(other.text("TTL", "string")) > 900);
                assertEquals("2", other.text("LLEN", "list"));
            }
        }
    }

    @Test
    void onlyWritesToTheKeyWaitForAServerThatIsSilent() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestClient writer = server.connect();
                TestClient other = server.connect()) {
            client.text("SET", "key", "old");
            client.send("MIGRATE", "127.0.0.1", String.valueOf(silent.getLocalPort()), "key", "0", "3000");
            Eventually.equal("blocked clients", "1", () -> other.info("clients", "blocked_clients"));
            writer.send("SET", "key", "new");
            assertEquals("OK", other.text("SET", "another", "x"));
            assertEquals("old", other.text("GET", "key"));
            assertEquals(
                    "IOERR error or timeout writing to target instance",
                    client.read().text());
            assertEquals("OK", writer.read().text());
            assertEquals("new", other.text("GET", "key"));
        }
    }
}

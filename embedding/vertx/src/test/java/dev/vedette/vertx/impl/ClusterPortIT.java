package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster port follows the ACL as the client port does. */
class ClusterPortIT {
    private static String poll(TestClient peer) throws IOException {
        return String.valueOf(peer.call("OBSERVE", "POLL", "-1", "0").text());
    }

    @Test
    void aConnectionEndsWithItsUsersPermissionAndFailedLoginsAreLogged(@TempDir Path directory) throws IOException {
        int port = Ports.reserve();
        int clusterPort = Ports.reserve();
        Vertx vertx = Vertx.vertx();
        String[] lines = {
            "port " + port, "bind 127.0.0.1", "cluster-enabled yes", "cluster-port " + clusterPort, "requirepass s"
        };
        vertx.deployVerticle(new EmbeddedServer(
                        () -> ServerConfig.of(directory, lines), System::getLogger, () -> 0, () -> {}))
                .await();
        try (TestClient admin = new TestClient(port)) {
            admin.text("AUTH", "s");
            for (String revocation : List.of("ACL SETUSER u -control", "ACL SETUSER u off", "ACL DELUSER u")) {
                admin.text("ACL", "SETUSER", "u", "on", ">p", "+control");
                try (TestClient peer = new TestClient(clusterPort)) {
                    assertEquals("OK", peer.text("AUTH", "u", "p"));
                    admin.text("ACL", "SETUSER", "u", "resetpass", ">rotated");
                    assertTrue(poll(peer).startsWith("{"));
                    admin.text(revocation.split(" "));
                    assertTrue(poll(peer).startsWith("NOPERM"), revocation);
                    assertEquals("", peer.readToEnd());
                }
            }
            try (TestClient peer = new TestClient(clusterPort)) {
                assertTrue(peer.call("AUTH", "u", "mistyped").isError());
            }
            assertEquals("1", admin.info("stats", "acl_access_denied_auth"));
            assertEquals(1, ((Reply.Array) admin.call("ACL", "LOG")).values().size());
        } finally {
            vertx.close().await();
        }
    }
}

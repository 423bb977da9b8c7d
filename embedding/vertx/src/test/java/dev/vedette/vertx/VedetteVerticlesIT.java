package dev.vedette.vertx;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Ports;
import dev.vedette.testkit.QuickRound;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Timeout(60)
@QuickRound
class VedetteVerticlesIT {

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private ServerOptions options(String name) throws IOException {
        return new ServerOptions()
                .setPort(Ports.reserve())
                .setDirectory(Files.createDirectory(directory.resolve(name)));
    }

    @Test
    void undeployingSavesAndShutdownUndeploys() throws IOException {
        ServerOptions options = options("server");
        String id = vertx.deployVerticle(VedetteVerticles.server(options)).await();
        try (Jedis jedis = new Jedis("127.0.0.1", options.getPort())) {
            jedis.set("key", "v");
        }
        vertx.undeploy(id).await();
        vertx.deployVerticle(VedetteVerticles.server(options)).await();
        try (Jedis jedis = new Jedis("127.0.0.1", options.getPort())) {
            assertEquals("v", jedis.get("key"));
            jedis.shutdown();
        }
        await().until(() -> vertx.deploymentIDs().isEmpty());
    }

    @Test
    void aReplicaAndASentinelShareTheInstance() throws IOException {
        ServerOptions master = options("master");
        ServerOptions replica = options("replica").addConfig("replicaof 127.0.0.1 " + master.getPort());
        int port = Ports.reserve();
        Path file = Files.writeString(
                directory.resolve("sentinel.conf"),
                "bind 127.0.0.1\nport " + port + "\nsentinel monitor m 127.0.0.1 " + master.getPort() + " 1\n");
        vertx.deployVerticle(VedetteVerticles.server(master.addConfig("repl-diskless-sync-delay 0")))
                .await();
        vertx.deployVerticle(VedetteVerticles.server(replica)).await();
        try (Jedis jedis = new Jedis("127.0.0.1", master.getPort())) {
            await().until(() -> jedis.info("replication").contains("state=online"));
        }
        vertx.deployVerticle(VedetteVerticles.sentinel(file)).await();
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            await().until(() -> jedis.sentinelReplicas("m").size() == 1);
        }
    }

    @Test
    void refusesASharedPortAWorkerAndABadDirective() throws IOException {
        ServerOptions options = options("server");
        DeploymentOptions worker = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER);
        assertFails("EVENT_LOOP", vertx.deployVerticle(VedetteVerticles.server(options), worker));
        vertx.deployVerticle(VedetteVerticles.server(options)).await();
        assertFails("already listens", vertx.deployVerticle(VedetteVerticles.server(options)));
        assertFails("nonsense", vertx.deployVerticle(VedetteVerticles.server(options.addConfig("nonsense"))));
    }

    /** Otherwise the application's clients would reach that other server. */
    @Test
    void refusesThePortOfAnotherServer() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            ServerOptions options = options("server").setPort(other.getLocalPort());
            assertFails(Integer.toString(other.getLocalPort()), vertx.deployVerticle(VedetteVerticles.server(options)));
        }
    }

    private static void assertFails(String part, Future<String> deployment) {
        String message =
                String.valueOf(assertThrows(Throwable.class, deployment::await).getMessage());
        assertTrue(message.contains(part), message);
    }
}

package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.KeepAliveTimer;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.QuickRound;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.junit5.Timeout;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys one sentinel, without servers. */
@ExtendWith(VertxExtension.class)
@Timeout(value = 2, timeUnit = TimeUnit.MINUTES)
@QuickRound
class SentinelVerticleIT {

    private static final int SILENCE_MILLIS = 300;

    private final int port = Ports.reserve();
    private Path file;
    private RedisAPI client;

    @BeforeEach
    void configure(Vertx vertx, @TempDir Path directory) throws IOException {
        file = Files.write(
                directory.resolve("sentinel.conf"),
                List.of(
                        "port " + port,
                        "bind 127.0.0.1",
                        "sentinel deny-scripts-reconfig no",
                        "sentinel monitor m 127.0.0.1 " + Ports.reserve() + " 2"));
        client = RedisAPI.api(Redis.createClient(vertx, "redis://127.0.0.1:" + port));
    }

    @Test
    void repliesOnlyOnceItsIdIsOnDisk(Vertx vertx) throws Exception {
        CountDownLatch diskWorks = new CountDownLatch(1);
        WorkerExecutor disk = vertx.createSharedWorkerExecutor("vedette-sentinel-disk-" + port, 1);
        Future<Boolean> held = disk.executeBlocking(() -> diskWorks.await(2, TimeUnit.MINUTES));
        Promise<Void> listening = Promise.promise();
        Future<DeployedSentinel> deployed = DeployedSentinel.deploy(vertx, file, listening::complete);
        listening.future().await(2, TimeUnit.MINUTES);

        Future<Response> reply = client.ping(List.of());
        assertThrows(TimeoutException.class, () -> reply.await(SILENCE_MILLIS, TimeUnit.MILLISECONDS));
        diskWorks.countDown();

        assertEquals("PONG", reply.await(2, TimeUnit.MINUTES).toString());
        assertTrue(Files.readString(file).contains("sentinel myid "));
        assertTrue(deployed.compose(_ -> held).await(2, TimeUnit.MINUTES), "the disk was held until its release");
        disk.close().await(); // Otherwise Vert.x closes the executor at any time once it is unreferenced.
    }

    @Test
    void aClientsSocketHasTheConfiguredKeepAlive(Vertx vertx) throws Exception {
        Files.writeString(file, "tcp-keepalive 60\n", StandardOpenOption.APPEND);
        DeployedSentinel.deploy(vertx, file, () -> {}).await(2, TimeUnit.MINUTES);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            KeepAliveTimer.awaitAtPeerOf(socket, 60);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MONITOR a\nb 127.0.0.1 PORT 2",
                "CONFIG SET announce-ip a\nb",
                "SET m notification-script a\nb",
                "SET m rename-command CONFIG a\nb"
            })
    void namesWithControlCharactersAreRefused(String command, Vertx vertx, VertxTestContext test) throws IOException {
        String[] arguments = command.replace("PORT", Integer.toString(port)).split(" ");

        DeployedSentinel.deploy(vertx, file, () -> {})
                .compose(_ -> client.send(Command.SENTINEL, arguments))
                .onComplete(test.failing(error -> {
                    assertTrue(error.toString().contains("must not contain control characters"), error::toString);
                    test.completeNow();
                }));
    }
}

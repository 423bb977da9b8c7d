package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentinelVerticleTest {

    private static final long LIMIT_S = Eventually.LIMIT.toSeconds();
    private static final int SILENCE_MILLIS = 300;
    private static final String PONG = "+PONG\r\n";

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    @AfterEach
    void end() throws Exception {
        get(vertx.close());
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(LIMIT_S, TimeUnit.SECONDS);
    }

    @Test
    void whoConnectsBeforeTheIdIsOnDiskIsAnsweredAfterIt() throws Exception {
        int port = Ports.reserve();
        String lines = "port " + port + "\nbind 127.0.0.1\n";
        Path file = Files.writeString(directory.resolve("sentinel.conf"), lines);
        SentinelConfigReader.Outcome.Read read = assertInstanceOf(
                SentinelConfigReader.Outcome.Read.class, SentinelConfigReader.read(lines, "", directory));
        CountDownLatch listening = new CountDownLatch(1);
        CountDownLatch diskIsHeld = new CountDownLatch(1);
        CountDownLatch diskWorks = new CountDownLatch(1);
        WorkerExecutor disk = vertx.createSharedWorkerExecutor("vedette-sentinel-disk-" + port, 1);
        Future<Boolean> held = disk.executeBlocking(() -> {
            diskIsHeld.countDown();
            return diskWorks.await(LIMIT_S, TimeUnit.SECONDS);
        });
        assertTrue(diskIsHeld.await(LIMIT_S, TimeUnit.SECONDS));
        Future<String> deployed = vertx.deployVerticle(new SentinelVerticle(
                new SentinelOptions(
                        read.config(), file, "vedette-sentinel", "test", listening::countDown, status -> {}),
                System.getLogger("test")));
        assertTrue(listening.await(LIMIT_S, TimeUnit.SECONDS));
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            client.setSoTimeout(SILENCE_MILLIS);
            assertThrows(
                    SocketTimeoutException.class, () -> client.getInputStream().read());
            diskWorks.countDown();
            client.setSoTimeout((int) TimeUnit.SECONDS.toMillis(LIMIT_S));
            byte[] answer = client.getInputStream().readNBytes(PONG.length());
            assertEquals(PONG, new String(answer, StandardCharsets.US_ASCII));
            assertTrue(Files.readString(file).contains("sentinel myid "));
        }
        get(deployed);
        assertTrue(get(held), "the disk was held for as long as the test needed that");
        get(disk.close()); // Otherwise Vert.x closes the executor at any time once it is unreferenced.
    }
}

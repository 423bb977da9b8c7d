package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.ProcessLimits;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single lookup of a missing service or class opens all jars, which slows the start and takes memory permanently. */
class LeanStartIT {

    @Test
    void aServerOpensAllJarsOnlyBeforeDescriptorsRunShort(@TempDir Path directory) throws Exception {
        List<Socket> clients = new ArrayList<>();
        int port = Ports.reserve();
        try (RunningProgram server =
                RunningProgram.server(directory, "--port", Integer.toString(port), "--warm-up", "no")) {
            server.awaitPong(port);
            assertEquals("OK", TestClient.text(port, "SET", "key", "value"));
            assertEquals("off", TestClient.info(port, "server").get("warm_up"));
            Set<String> open = openFiles(server.pid());
            assertTrue(open.contains("vertx-core.jar"), open::toString);
            assertEquals(ProcessLimits.descriptors() <= 2048, open.contains("hazelcast.jar"), open::toString);
            while (clients.size() < 300) {
                clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            Eventually.holds(
                    Duration.ofSeconds(30),
                    "all jars are open",
                    () -> assertTrue(openFiles(server.pid()).contains("hazelcast.jar")));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static Set<String> openFiles(long pid) throws IOException {
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    names.add(String.valueOf(Files.readSymbolicLink(descriptor).getFileName()));
                } catch (NoSuchFileException closed) {
                    // A connection has just been closed.
                }
            }
        }
        return names;
    }
}

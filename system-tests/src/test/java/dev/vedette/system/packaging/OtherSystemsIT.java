package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything starts where there is no /proc and no native transport, as on a Mac: here both are hidden. An installation
 * without Netty's libraries runs in a mount namespace of its own, which takes root.
 */
@Needs(Need.MOUNTS)
class OtherSystemsIT {

    @TempDir
    Path directory;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectories(directory.resolve("installation/bin"));
        for (String program : List.of("vedette-env.sh", "vedette-server", "vedette-sentinel", "vedette-console")) {
            Files.copy(Checkout.bin(program), bin.resolve(program));
        }
        Path lib = Files.createDirectories(directory.resolve("installation/lib"));
        copy(Path.of("..", "launcher", "target", "dist", "lib"), lib);
        copy(Path.of("..", "launcher", "target", "dist", "lib", "jvm"), Files.createDirectory(lib.resolve("jvm")));
        copy(
                Path.of("..", "launcher", "target", "dist", "lib", "native"),
                Files.createDirectory(lib.resolve("native")));
    }

    /** Lists a directory, without Netty's native libraries. */
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (!name.contains("-native-") && !name.startsWith("libnetty")) {
                    Files.copy(file, to.resolve(name));
                }
            }
        }
    }

    private RunningProgram start(String program, String... arguments) throws IOException {
        Path java = Path.of(System.getProperty("java.home"));
        List<String> command = new ArrayList<>(List.of(
                "--mount",
                "sh",
                "-c",
                // Without /proc, the dynamic loader cannot find the libraries beside a program.
                "mount -t tmpfs none /proc && export JAVA_HOME=" + java + " LD_LIBRARY_PATH=" + java + "/lib:" + java
                        + "/lib/server && exec \"$0\" \"$@\"",
                directory.resolve("installation/bin/" + program).toString()));
        command.addAll(List.of(arguments));
        return Program.of("unshare", command)
                .in(Files.createDirectories(directory.resolve(program)))
                .start();
    }

    @Test
    void aServerASentinelAndTheConsoleStart() throws Exception {
        int port = Ports.reserve();
        int sentinelPort = Ports.reserve();
        int page = Ports.reserve();
        Path file = Files.writeString(
                directory.resolve("sentinel.conf"),
                "port " + sentinelPort + "\nsentinel monitor mymaster 127.0.0.1 " + port + " 1\n");
        try (RunningProgram server = start("vedette-server", "--port", port + "", "--loglevel", "debug");
                RunningProgram sentinel = start("vedette-sentinel", file.toString());
                RunningProgram console = start("vedette-console", "--port", page + "", "--node", "127.0.0.1:" + port)) {
            server.awaitPong(port);
            assertTrue(server.out().contains("Network transport: nio"), server.out());
            try (TestClient client = new TestClient(port)) {
                assertEquals("OK", client.text("SET", "a", "1"));
                assertEquals("2", client.text("EVAL", "return redis.call('incr', 'a')", "0"));
                assertTrue(client.text("INFO").contains("used_memory_rss:"));
                assertEquals("OK", client.text("SAVE"));
            }
            sentinel.awaitPong(sentinelPort);
            Eventually.holds(
                    "the console's page is there",
                    () -> URI.create("http://127.0.0.1:" + page + "/health")
                            .toURL()
                            .openStream()
                            .close());
            server.signal("TERM");
            assertEquals(0, server.awaitExit());
            assertEquals("", server.err() + sentinel.err() + console.err());
        }
    }
}

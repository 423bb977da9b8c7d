package dev.vedette.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One search for a service or class that is not there opens all jars, which slows the start and takes memory for good. */
class LeanStartIT {

    @Test
    void aServerDoesNotSearchTheWholeClassPath(@TempDir Path directory) throws Exception {
        int port = RunningProgram.freePort();
        try (RunningProgram server =
                RunningProgram.server(directory, "--port", Integer.toString(port), "--warm-up", "no")) {
            server.awaitPong(port);
            assertEquals("OK", Ask.text(port, "SET", "key", "value"));
            assertEquals("off", Ask.info(port, "server").get("warm_up"));
            Set<String> open = openFiles(server.pid());
            assertTrue(open.contains("vertx-core.jar"), open::toString);
            assertFalse(open.contains("hazelcast.jar"), open::toString);
        }
    }

    private static Set<String> openFiles(long pid) throws IOException {
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    names.add(String.valueOf(Files.readSymbolicLink(descriptor).getFileName()));
                } catch (NoSuchFileException closed) {
                    // A connection has just ended.
                }
            }
        }
        return names;
    }
}

package dev.vedette.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The container's entry point, and the takeover from Debian's redis-server, with programs that only say their arguments. */
class ScriptsTest {

    private static final Path PACKAGING =
            Path.of("..", "packaging").toAbsolutePath().normalize();

    @TempDir
    Path directory;

    @BeforeEach
    void standInPrograms() throws IOException {
        for (String name : List.of("vedette-server", "vedette-sentinel", "redis-server", "vedette", "other", "chown")) {
            Path program = Files.createDirectories(directory.resolve("bin")).resolve(name);
            Files.writeString(program, "#!/bin/sh\necho \"${0##*/} $*\"\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private String run(Map<String, String> environment, Path program, String... arguments)
            throws IOException, InterruptedException {
        return Program.of(program, List.of(arguments))
                .in(directory)
                .env(environment)
                .env("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"))
                .output();
    }

    @ParameterizedTest
    @CsvSource({
        "'', vedette-server",
        "--appendonly yes, vedette-server --appendonly yes",
        "--version, vedette-server --version",
        "redis.conf --port 1, vedette-server redis.conf --port 1",
        "redis-server redis.conf, redis-server redis.conf",
        "vedette-sentinel s.conf, vedette-sentinel s.conf",
        "other --port 1, other --port 1"
    })
    void theContainerRuns(String arguments, String command) throws Exception {
        String[] words = arguments.isEmpty() ? new String[0] : arguments.split(" ");
        assertEquals(
                command,
                run(Map.of(), PACKAGING.resolve("container/entrypoint"), words).strip());
    }

    @Test
    void aTakeoverCopiesOnce() throws Exception {
        write("etc/redis/redis.conf", "dir /var/lib/redis\naclfile /etc/redis/users.acl\n");
        write("etc/redis/users.acl", "user default on\n");
        write("var/lib/redis/dump.rdb", "old");
        write("etc/vedette/redis.conf", "port 1\n");
        write("var/lib/vedette/appendonlydir/a", "of a first try");

        takeOver();
        assertEquals("dir /var/lib/vedette\naclfile /etc/vedette/users.acl\n", read("etc/vedette/redis.conf"));
        assertEquals("old", read("var/lib/vedette/dump.rdb"));
        // It would be loaded instead of the dump.
        assertFalse(Files.exists(directory.resolve("var/lib/vedette/appendonlydir")));
        assertEquals(List.of("a"), namesBelow("var/lib/vedette/", "/appendonlydir/a"));
        assertEquals(
                Path.of("/usr/lib/systemd/system/vedette-server.service"),
                Files.readSymbolicLink(directory.resolve("etc/systemd/system/redis-server.service")));

        write("var/lib/vedette/dump.rdb", "newer");
        String out = takeOver();
        assertTrue(out.contains("copied before"), out);
        assertEquals("newer", read("var/lib/vedette/dump.rdb"));

        takeOver("--back");
        assertFalse(Files.isSymbolicLink(directory.resolve("etc/systemd/system/redis-server.service")));
        assertEquals("old", read("var/lib/redis/dump.rdb"));
    }

    @Test
    void aTakeoverFollowsIncludesAndKeepsDataOnItsDisk() throws Exception {
        write(
                "etc/redis/redis.conf",
                "requirepass /etc/redis/x\ndir /var/lib/redis\n  INCLUDE /etc/redis/conf.d/*.inc");
        write("etc/redis/conf.d/a.inc", "dir '/var/lib/redis-big/'\r\naclfile users.acl\r\n");
        write("var/lib/redis-big/dump.rdb", "data");

        takeOver();
        assertEquals("data", read("var/lib/redis-big/vedette/dump.rdb"));
        String configuration = read("etc/vedette/redis.conf");
        for (String line : List.of(
                "requirepass /etc/redis/x",
                "  INCLUDE /etc/vedette/conf.d/*.inc",
                "dir \"/var/lib/redis-big/vedette\"",
                "aclfile \"/var/lib/redis-big/users.acl\"")) {
            assertTrue(configuration.lines().anyMatch(line::equals), line + " is missing in:\n" + configuration);
        }
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        write("etc/redis/redis.conf", "port 1\n");
        takeOver("--dry-run");
        assertEquals(List.of(), namesBelow("etc/", "vedette"));
        assertEquals(List.of(), namesBelow("etc/", "system"));
    }

    private String takeOver(String... arguments) throws IOException, InterruptedException {
        return run(
                Map.of("VEDETTE_ROOT", directory.toString()), PACKAGING.resolve("debian/vedette-takeover"), arguments);
    }

    private void write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    /** Returns the names of all files below a directory whose path has this suffix. */
    private List<String> namesBelow(String folder, String end) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(end))
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }
}

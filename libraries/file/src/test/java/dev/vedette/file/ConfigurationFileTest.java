package dev.vedette.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationFileTest {

    private static final byte[] OLD = "port 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NEXT = "port 2\nmasterauth secret\n".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path folder;

    @Test
    void aPrivateFileStaysPrivate() throws IOException {
        Path path = Files.write(folder.resolve("redis.conf"), OLD);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r-----"));
        new ConfigurationFile(path).write(NEXT);
        assertArrayEquals(NEXT, Files.readAllBytes(path));
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        assertOnlyFile();
    }

    @Test
    void aFileOfDirectivesBecomesPrivateOnlyWithAPassword() throws IOException {
        for (String line : List.of(
                "requirepass x",
                "  MASTERAUTH \"a b\"",
                "primaryauth x",
                "tls-key-file-pass x",
                "sentinel auth-pass group x",
                "sentinel sentinel-pass x",
                "user ann on #5e88 ~*",
                "user ann on >x")) {
            assertEquals("rw-------", modeAfterRewriting(line), line);
        }
        for (String line : List.of(
                "# requirepass x", "requirepass \"\"", "tls-auth-clients no", "user default on nopass ~* &* +@all")) {
            assertEquals("rw-r--r--", modeAfterRewriting(line), line);
        }
    }

    private String modeAfterRewriting(String line) throws IOException {
        Path path = Files.write(folder.resolve("redis.conf"), OLD);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r--r--"));
        new ConfigurationFile(path).rewrite(("port 2\n" + line + "\n").getBytes(StandardCharsets.US_ASCII));
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aSymbolicLinkStaysOne() throws IOException {
        Path target = Files.write(Files.createDirectory(folder.resolve("etc")).resolve("redis.conf"), OLD);
        Path link = Files.createSymbolicLink(folder.resolve("redis.conf"), target);
        new ConfigurationFile(link).write(NEXT);
        assertTrue(Files.isSymbolicLink(link));
        assertArrayEquals(NEXT, Files.readAllBytes(target));
    }

    @Test
    void aNewFileIsMadeAndAFolderIsRefused() throws IOException {
        Path path = folder.resolve("users.acl");
        new ConfigurationFile(path).write(NEXT);
        assertArrayEquals(NEXT, new ConfigurationFile(path).read());
        assertOnlyFile();
        IOException refused = assertThrows(IOException.class, () -> new ConfigurationFile(folder).write(NEXT));
        assertEquals("Is a directory", ConfigurationFile.reason(refused));
    }

    @Test
    void readingFinishesAWriteThatACrashInterrupted() throws IOException {
        Path path = folder.resolve("sentinel.conf");
        ByteArrayOutputStream disk = new ByteArrayOutputStream();
        disk.writeBytes(OLD);
        disk.writeBytes(((InPlaceWrite.Step.Write) InPlaceWrite.steps(OLD, NEXT).getFirst()).bytes());
        Files.write(path, disk.toByteArray());
        assertArrayEquals(NEXT, new ConfigurationFile(path).read());
        assertArrayEquals(NEXT, Files.readAllBytes(path));
    }

    private void assertOnlyFile() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(1, files.count(), "a draft was left behind");
        }
    }
}

package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.vedette.file.LocalDisk;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.PathGlob;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.testkit.filesystem.WindowsRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the file layer with Windows's path syntax and refusals. */
class WindowsFilesTest {
    private final FileSystem windows = WindowsRules.applyTo(Jimfs.newFileSystem(Configuration.windows()));
    private final Path directory = windows.getPath("C:\\Users\\Zoë 漢\\new data");
    private final Path file = directory.resolve("file");
    private final LocalDisk local = new LocalDisk(Runnable::run, Runnable::run);
    private final DirectoryDisk disk = new DirectoryDisk(directory);

    @BeforeEach
    void create() throws IOException {
        local.createDirectories(directory);
        local.write(file, "old");
    }

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    @Test
    void theFixtureRefusesUnixOperations() throws IOException {
        assertThrows(AccessDeniedException.class, () -> FileChannel.open(directory));
        assertThrows(UnsupportedOperationException.class, () -> Files.getAttribute(file, "unix:ino"));
        Path other = Files.createFile(directory.resolve("other"));
        try (FileChannel _ = FileChannel.open(file)) {
            assertThrows(
                    AccessDeniedException.class, () -> Files.move(other, file, StandardCopyOption.REPLACE_EXISTING));
            Files.delete(file);
            assertThrows(AccessDeniedException.class, () -> Files.createFile(file));
        }
    }

    @Test
    void anOpenFileIsReplacedAndItsReaderKeepsTheOldContents() throws IOException {
        try (InputStream reader = Files.newInputStream(file)) {
            local.replace(file, "new");
            assertEquals("old", ByteText.of(reader.readAllBytes()));
        }
        assertEquals("new", local.read(file));
        assertEquals(List.of(file), PathGlob.files(directory, "*"));
    }

    @Test
    void aFailedReplacementKeepsTheTarget() throws IOException {
        try (FileChannel _ = FileChannel.open(file)) {
            assertThrows(NoSuchFileException.class, () -> disk.rename("missing", "file"));
        }
        assertEquals("old", local.read(file));
    }

    @Test
    void aDeletedNameCanBeReusedImmediately() throws IOException {
        for (int i = 0; i < 20; i++) {
            disk.delete("file");
            disk.open("file", false).close();
        }
        assertEquals(0, disk.size("file"));
    }

    @Test
    void anAofIsFoundWithoutInodesOrLinkCounts() throws IOException {
        assertEquals("", disk.fileId("file"));
        StoredFiles found = StoredFiles.in(directory.resolve("aof"), "file", file, new RecordingLog());
        assertEquals(3, found.baseBytes());
    }

    @Test
    void pathsInConfigurationFilesAreUtf8WithEitherSeparator() {
        Path elsewhere = windows.getPath("C:\\work");
        assertEquals(ByteText.encode("C:\\Users\\Zoë 漢\\new data\\file"), BytePath.text(file));
        assertEquals(file, BytePath.resolve(elsewhere, BytePath.text(file)));
        assertEquals(List.of(file), PathGlob.files(elsewhere, "C:\\Users\\Z*/new data\\f?le"));
    }
}

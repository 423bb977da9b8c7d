package dev.vedette.testkit.filesystem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.filesystem.FaultyDisk.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the writer of a stored file, with each {@link Fault} at each of its operations. A failure must leave the old or the new state, a
 * success must leave the new state fsynced and private, and the next write on a working disk must succeed.
 */
public final class StoredFileContract {

    /** Stores version 1 or 2 of some state in a directory, or throws. */
    public interface Writer {
        void write(Path directory, int version) throws IOException;
    }

    /** Returns the stored state, as a restarted process would find it. */
    public interface Reader {
        Object read(Path directory) throws IOException;
    }

    private StoredFileContract() {}

    /** Checks the first write into an empty directory, and then the replacement. */
    public static void check(Path home, Writer writer, Reader reader) throws IOException {
        for (int version = 1; version <= 2; version++) {
            FaultyDisk sound = prepare(home, writer, version);
            Object before = reader.read(sound.root());
            int start = sound.operations();
            writer.write(sound.root(), version);
            int operations = sound.operations() - start;
            Object after = reader.read(sound.root());
            assertNotEquals(before, after);
            assertTrue(operations > 0, "the writer bypasses the faulty disk");
            assertStored(sound, after, reader);

            for (int operation = 0; operation < operations; operation++) {
                for (Fault fault : Fault.values()) {
                    FaultyDisk disk = prepare(home, writer, version);
                    disk.fail(operation, fault, 31L * operation + fault.name().hashCode());
                    try {
                        writer.write(disk.root(), version);
                        disk.heal();
                    } catch (IOException reported) {
                        disk.heal();
                        Object found = reader.read(disk.root());
                        assertTrue(found.equals(before) || found.equals(after), disk + " left " + found);
                        writer.write(disk.root(), version);
                    }
                    assertStored(disk, after, reader);
                }
            }
        }
    }

    private static FaultyDisk prepare(Path home, Writer writer, int version) throws IOException {
        FaultyDisk disk = FaultyFileSystem.mount(Files.createTempDirectory(home, "disk"));
        if (version > 1) {
            writer.write(disk.root(), version - 1);
        }
        return disk;
    }

    private static void assertStored(FaultyDisk disk, Object state, Reader reader) throws IOException {
        List<Path> unsynced = disk.unsynced();
        assertEquals(
                List.of(),
                unsynced.stream().filter(file -> !disk.isUndeleted(file)).toList(),
                "acknowledged without an fsync, after " + disk);
        assertEquals(List.of(), exposed(disk.root()), "open to every account, after " + disk);
        assertEquals(state, reader.read(disk.root()), disk::toString);
        if (!unsynced.isEmpty()) {
            // The writer has tried to delete these files. A power loss may remove them, so the state must not need
            // them.
            for (Path leftover : unsynced) {
                assertTrue(Files.isRegularFile(leftover), leftover + " has no fsync, after " + disk);
                Files.delete(leftover);
            }
            assertEquals(state, reader.read(disk.root()), "depends on " + unsynced + ", after " + disk);
        }
    }

    /** Returns the entries below a directory, at any depth, whose permissions let every account read them. */
    public static List<Path> exposed(Path directory) throws IOException {
        List<Path> exposed = new ArrayList<>();
        try (Stream<Path> entries = Files.walk(directory)) {
            for (Path entry : entries.skip(1).toList()) {
                if (Files.getPosixFilePermissions(entry, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OTHERS_READ)) {
                    exposed.add(directory.relativize(entry));
                }
            }
        }
        return exposed;
    }

    /** Returns the text of a file, for a {@link Reader}. */
    public static String text(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "(no file)";
    }
}

package dev.vedette.system.model;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The port and the disk of one server, reused by consecutive sequences. The disk is a small tmpfs if this user may mount one,
 * and otherwise a plain directory, which cannot be filled.
 */
record Host(int port, Path disk, boolean canFill) implements AutoCloseable {

    private static final int DISK_BYTES = 1 << 20;
    private static final byte[] FILLER = new byte[DISK_BYTES + 1];

    static Host create(Path disk) throws IOException {
        Files.createDirectories(disk);
        return new Host(
                Ports.reserve(), disk, shell("mount -t tmpfs -o size=" + DISK_BYTES + " none \"$1\"", disk) == 0);
    }

    /** Uses up all free space. */
    void fill() {
        assertThrows(IOException.class, () -> Files.write(filler(), FILLER, CREATE, APPEND));
    }

    /** Returns whether visible files occupy the whole disk. A deleted file keeps its space until it is closed. */
    boolean isFull() throws IOException {
        long blockBytes = Files.getFileStore(disk).getBlockSize();
        long blocks = 0;
        for (Path file : DirectoryImage.list(disk)) {
            blocks += Math.ceilDiv(Files.size(file), blockBytes);
        }
        return blocks * blockBytes == DISK_BYTES;
    }

    /** Undoes {@link #fill}, and returns whether the disk was full. */
    boolean free() throws IOException {
        return Files.deleteIfExists(filler());
    }

    private Path filler() {
        return disk.resolve("filler");
    }

    @Override
    public void close() throws IOException {
        if (canFill) {
            assertEquals(0, shell("umount --lazy \"$1\"", disk));
        }
    }

    private static int shell(String script, Path argument) throws IOException {
        return Program.shell(script, argument).run().status();
    }
}

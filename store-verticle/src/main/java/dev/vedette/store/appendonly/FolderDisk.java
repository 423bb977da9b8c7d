package dev.vedette.store.appendonly;

import dev.vedette.store.thread.Scheduling;
import dev.vedette.wire.syntax.BytePath;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** A real folder. */
final class FolderDisk implements Disk {

    private final Path folder;

    FolderDisk(Path folder) {
        this.folder = folder;
    }

    private Path file(String name) {
        return BytePath.resolve(folder, name);
    }

    @Override
    public void makeFolder() throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
    }

    @Override
    public boolean has(String name) {
        return Files.exists(file(name));
    }

    @Override
    public long size(String name) throws IOException {
        return Files.size(file(name));
    }

    @Override
    public byte[] read(String name) throws IOException {
        return Files.readAllBytes(file(name));
    }

    @Override
    public Growing open(String name, boolean fresh) throws IOException {
        Set<OpenOption> options = fresh
                ? Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
                : Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileChannel channel = FileChannel.open(file(name), options);
        channel.position(channel.size());
        return new Growing() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }

            @Override
            public void truncate(long bytes) throws IOException {
                channel.truncate(bytes);
                channel.position(bytes);
            }

            @Override
            public void force() throws IOException {
                channel.force(false);
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(file(from), file(to), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Freeing a large file's blocks takes tenths of a second. That is done by whoever closes it last: another thread. */
    @Override
    public void delete(String name) throws IOException {
        FileChannel held;
        try {
            held = FileChannel.open(file(name), StandardOpenOption.READ);
        } catch (IOException missingOrUnreadable) {
            Files.deleteIfExists(file(name));
            return;
        }
        try {
            Files.deleteIfExists(file(name));
        } finally {
            Thread.ofPlatform().daemon().name("vedette-unlink").start(() -> close(held));
        }
    }

    private static void close(FileChannel deleted) {
        Scheduling.yieldToOthers();
        try {
            deleted.close();
        } catch (IOException ignored) {
            // Nothing was written, and the descriptor is released in any case.
        }
    }

    @Override
    public void forceNames() throws IOException {
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** A second name costs nothing; where the file is on another volume it is copied. */
    @Override
    public void link(Path file, String name) throws IOException {
        Files.deleteIfExists(file(name));
        try {
            Files.createLink(file(name), file);
        } catch (IOException | UnsupportedOperationException otherVolume) {
            Files.copy(file, file(name));
        }
        try (FileChannel there = FileChannel.open(file(name), StandardOpenOption.WRITE)) {
            there.force(true);
        }
    }
}

package dev.vedette.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The file system as a {@link Disk}. Background tasks run on {@code workers}, and their callbacks on {@code loop}. */
public record LocalDisk(Executor workers, Executor loop) implements Disk {
    @Override
    public @Nullable String read(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            PrivateFiles.restrict(file);
        }
        return Files.exists(file) ? new String(new ConfigurationFile(file).read(), UTF_8) : null;
    }

    @Override
    public void write(Path file, String text) throws IOException {
        // Truncating first would give up the file's blocks, which a full disk might not return.
        try (FileChannel channel = PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            AtomicFile.writeFully(channel, UTF_8.encode(text));
            channel.truncate(channel.position()).force(true);
        }
        Fsync.parentOf(file);
    }

    @Override
    public void replace(Path file, String text) throws IOException {
        new ConfigurationFile(file).write(text.getBytes(UTF_8));
    }

    @Override
    public void delete(Path file) throws IOException {
        // A missing file may have been deleted by a call whose fsync failed.
        if (Files.deleteIfExists(file) || Files.isDirectory(Fsync.parent(file))) {
            Fsync.parentOf(file);
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        PrivateFiles.restrict(PrivateFiles.createDirectories(directory));
    }

    @Override
    public String inode(Path file) {
        try {
            return PortableFiles.inode(file);
        } catch (IOException none) {
            return "";
        }
    }

    @Override
    public String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException notLinux) {
            return "";
        }
    }

    @Override
    public void inBackground(Task task, Consumer<@Nullable String> done) {
        workers.execute(() -> {
            try {
                task.run();
                loop.execute(() -> done.accept(null));
            } catch (IOException e) {
                loop.execute(() -> done.accept(ConfigurationFile.reason(e)));
            }
        });
    }
}

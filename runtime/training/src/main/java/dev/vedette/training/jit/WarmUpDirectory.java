package dev.vedette.training.jit;

import dev.vedette.file.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The temporary directory of a {@link WarmUp}. It is deleted by {@link #close} or at process exit. If the process is
 * killed, a later warm-up deletes it.
 */
public final class WarmUpDirectory implements AutoCloseable {

    private static final String NAME = "vedette-warm-up";
    /** The age at which a leftover directory is deleted. Far longer than any warm-up. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(10);

    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private final Path path;

    private WarmUpDirectory(Path path) {
        this.path = path;
    }

    /** Creates a directory under {@code temporary}, after deleting stale ones there. */
    static WarmUpDirectory create(Path temporary) throws IOException {
        removeStale(temporary);
        Path path = Files.createTempDirectory(temporary, NAME);
        OPEN.add(path);
        return new WarmUpDirectory(path);
    }

    Path path() {
        return path;
    }

    @Override
    public void close() {
        delete(path);
        OPEN.remove(path);
    }

    /** Deletes this process's directories just before it exits. Thread-safe. */
    public static void removeAll() {
        OPEN.forEach(WarmUpDirectory::delete);
    }

    private static void removeStale(Path temporary) throws IOException {
        Instant old = Instant.now().minus(STALE_AFTER);
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, NAME + "*")) {
            for (Path directory : folders) {
                if (Files.getLastModifiedTime(directory).toInstant().isBefore(old)) {
                    delete(directory);
                }
            }
        } catch (DirectoryIteratorException | NoSuchFileException others) {
            // Another process is deleting them concurrently.
        }
    }

    private static void delete(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException | UncheckedIOException goneOrKept) {
            // Best effort: leftovers are in the system's temporary directory.
        }
    }
}

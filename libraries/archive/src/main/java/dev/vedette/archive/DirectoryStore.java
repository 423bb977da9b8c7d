package dev.vedette.archive;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An {@link ObjectStore} in a directory. That must exist, so that a volume that is not mounted is an error. */
public record DirectoryStore(Path root) implements ObjectStore {
    /** Starts the name of a file that is being written. */
    private static final String PARTIAL = ".partial-";

    /** Returns the path of an object. */
    public Path path(String name) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(root + " is not a directory");
        }
        return root.resolve(name);
    }

    @Override
    public void put(String name, Path file) throws IOException {
        Path target = path(name);
        Path partial = PrivateFiles.createDirectories(Fsync.parent(target)).resolve(PARTIAL + UUID.randomUUID());
        try {
            Files.copy(file, partial);
            AtomicFile.publish(partial, target);
        } catch (FileSystemException failure) {
            // A failed copy names its source first.
            throw failure.getOtherFile() == null
                    ? failure
                    : new IOException(root + ": " + failure.getReason(), failure);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Like {@link #put}, but moves a file of the same file system. */
    public void move(String name, Path file) throws IOException {
        PrivateFiles.createDirectories(Fsync.parent(path(name)));
        AtomicFile.publish(file, path(name));
    }

    @Override
    public void get(String name, Path file) throws IOException {
        Files.copy(path(name), file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public List<Entry> list(String directory, String prefix) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Path file : Directories.list(path(directory))) {
            String name = file.getFileName().toString();
            if (name.startsWith(prefix) && Files.isRegularFile(file)) {
                entries.add(new Entry(name, file.toFile().length()));
            }
        }
        return entries;
    }

    @Override
    public List<String> directories(String directory) throws IOException {
        return Directories.list(path(directory)).stream()
                .filter(Files::isDirectory)
                .map(entry -> entry.getFileName().toString())
                .toList();
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(path(name));
    }

    @Override
    public void close() {}
}

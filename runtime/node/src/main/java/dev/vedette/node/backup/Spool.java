package dev.vedette.node.backup;

import dev.vedette.archive.Archive;
import dev.vedette.archive.DirectoryStore;
import dev.vedette.archive.Part;
import dev.vedette.file.Directories;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The part of the archive that a node has not uploaded yet. It has the archive's layout. Thread-safe; all methods block. */
final class Spool {
    private static final long BYTES_MAX = 1L << 30;
    private static final String UNFINISHED = "unfinished-";

    final Archive archive;
    private final DirectoryStore store;
    private final Semaphore added = new Semaphore(0);

    Spool(Path directory, String groupId) {
        store = new DirectoryStore(directory);
        archive = new Archive(store, groupId);
    }

    /** Creates the directory, and deletes the files that an earlier run was writing. */
    void prepare() throws IOException {
        for (Path file : Directories.list(PrivateFiles.createDirectories(store.root()))) {
            if (file.getFileName().toString().startsWith(UNFINISHED)) {
                Files.deleteIfExists(file);
            }
        }
    }

    Path directory() {
        return store.root();
    }

    Path newFile() throws IOException {
        return Files.createTempFile(store.root(), UNFINISHED, null);
    }

    /** Moves a finished file into the spool, durably. */
    void add(String shardId, Part part, Path file) throws IOException {
        store.move(archive.nameOf(shardId, part), file);
        added.release();
    }

    /** Throws if the spool has reached its limit, or a quarter of the disk's free space. */
    void requireSpace() throws IOException {
        long bytes = 0;
        for (String shardId : archive.shardIds()) {
            bytes += archive.list(shardId).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
        if (bytes >= Math.min(BYTES_MAX, store.root().toFile().getUsableSpace() / 4)) {
            throw new IOException(store.root() + " is full");
        }
    }

    /** Uploads and deletes all files, each shard's in order. */
    void drainTo(Archive target, BiConsumer<String, Part> uploaded) throws IOException {
        added.drainPermits();
        for (String shardId : Stream.concat(Stream.of(Archive.SETTINGS), archive.shardIds().stream())
                .toList()) {
            for (Part part : archive.list(shardId).keySet()) {
                String name = archive.nameOf(shardId, part);
                target.store().put(name, store.path(name));
                store.delete(name);
                uploaded.accept(shardId, part);
            }
        }
    }

    /** Waits until a file has been added since the start of the last {@link #drainTo}. */
    void awaitFile() throws InterruptedException {
        added.acquire();
    }
}

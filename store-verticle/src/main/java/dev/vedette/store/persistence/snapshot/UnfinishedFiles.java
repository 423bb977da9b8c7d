package dev.vedette.store.persistence.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the temporary files that this process is writing, so that they can be deleted when it exits. Thread-safe. */
public final class UnfinishedFiles {

    private static final Set<Path> FILES = ConcurrentHashMap.newKeySet();

    private UnfinishedFiles() {}

    static void add(Path file) {
        FILES.add(file);
    }

    static void remove(Path file) {
        FILES.remove(file);
    }

    /** Deletes all tracked files. Call just before the process exits. */
    public static void removeAll() {
        for (Path file : FILES) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException left) {
                // Harmless: the file is never read, and the next start deletes it.
            }
        }
    }
}

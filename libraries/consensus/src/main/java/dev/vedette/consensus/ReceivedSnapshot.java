package dev.vedette.consensus;

import dev.vedette.file.Directories;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a voter's own snapshots until the leader's is durable. Ratis receives that one in a subdirectory of {@code tmp}, and renames it to
 * {@code sm}. It fsyncs nothing, and deletes an existing {@code sm} even if the renames fail. All methods block.
 */
final class ReceivedSnapshot {

    /** Ratis's name for the replaced directory also starts with this. */
    private static final String REPLACED = "sm.tmp";

    private ReceivedSnapshot() {}

    /** Call before Ratis's rename. Fsyncs the received files, and moves the old snapshots out of its reach. */
    static void prepare(Path groupDirectory) throws IOException {
        PrivateFiles.restrict(groupDirectory);
        for (Path received : Directories.list(groupDirectory.resolve("tmp"))) {
            for (Path file : Directories.list(received)) {
                Fsync.path(file);
            }
            Fsync.path(received);
        }
        if (Files.exists(groupDirectory.resolve("sm"))) {
            Files.move(groupDirectory.resolve("sm"), groupDirectory.resolve(REPLACED));
        }
    }

    /** Makes a finished installation durable, or undoes an unfinished one. Then deletes the replaced snapshots. */
    static void settle(Path groupDirectory) throws IOException {
        List<Path> replaced = Directories.list(groupDirectory).stream()
                .filter(entry -> String.valueOf(entry.getFileName()).startsWith(REPLACED))
                .toList();
        if (!replaced.isEmpty() && !Files.exists(groupDirectory.resolve("sm"))) {
            Files.move(replaced.getLast(), groupDirectory.resolve("sm"));
        }
        Fsync.path(groupDirectory);
        for (Path directory : replaced) {
            Directories.delete(directory);
        }
    }
}

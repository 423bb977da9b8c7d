package dev.vedette.tools.cluster;

import dev.vedette.tools.command.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Remembers that new shards await their slots. The cluster cannot show that: a half-filled shard looks like one with a low weight. */
final class PendingRebalance {
    private final @Nullable Path file;
    private boolean due;

    /** @param file the empty file that carries the state to the next run, or null */
    PendingRebalance(@Nullable Path file) throws ToolException {
        this.file = file;
        due = file != null && Files.exists(file);
        if (file != null && due && !(Files.isRegularFile(file) && file.toFile().length() == 0)) {
            throw ToolException.refused(file + " exists and is not an empty file; choose another --state-file");
        }
    }

    boolean isDue() {
        return due;
    }

    void begin() throws ToolException {
        try {
            if (file != null && !due) {
                Files.createFile(file);
            }
            due = true;
        } catch (IOException failure) {
            throw ToolException.failed("cannot create " + file, failure);
        }
    }

    void finish() throws ToolException {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
            due = false;
        } catch (IOException failure) {
            throw ToolException.failed("cannot delete " + file, failure);
        }
    }
}

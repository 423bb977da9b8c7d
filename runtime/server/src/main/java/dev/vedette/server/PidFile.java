package dev.vedette.server;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Creates and removes the PID file. A null path means that none is configured. */
public final class PidFile {

    private PidFile() {}

    public static @Nullable Path of(ServerConfig config) {
        return config.getString("pidfile").isEmpty() ? null : config.getPath("pidfile");
    }

    /** Writes the file. As in Redis, a failure is only logged. */
    public static void create(@Nullable Path file, System.Logger log) {
        if (file == null) {
            return;
        }
        try {
            Files.writeString(file, ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Failed to write PID file " + file + ": " + ConfigurationFile.reason(e));
        }
    }

    public static void remove(@Nullable Path file, System.Logger log) {
        if (file == null) {
            return;
        }
        log.log(System.Logger.Level.INFO, "Removing the pid file.");
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Failed to remove PID file " + file + ": " + ConfigurationFile.reason(e));
        }
    }
}

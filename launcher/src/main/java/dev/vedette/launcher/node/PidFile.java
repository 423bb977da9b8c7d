package dev.vedette.launcher.node;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates and removes the PID file. */
final class PidFile {

    private PidFile() {}

    /** Writes the file. As in Redis, a failure is only logged. */
    static void create(Path file, System.Logger log) {
        try {
            Files.writeString(file, ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Failed to write PID file " + file + ": " + ConfigurationFile.reason(e));
        }
    }

    static void remove(Path file, System.Logger log) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.log(
                    System.Logger.Level.WARNING,
                    "Failed to remove PID file " + file + ": " + ConfigurationFile.reason(e));
        }
    }
}

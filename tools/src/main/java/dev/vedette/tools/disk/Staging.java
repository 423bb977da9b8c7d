package dev.vedette.tools.disk;

import dev.vedette.file.Directories;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.TemporaryServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A private, hidden directory for unfinished files, on the same file system as their destination. It is deleted on close
 * and on SIGINT or SIGTERM.
 */
public final class Staging implements AutoCloseable {

    private final Path directory;
    private final Thread onSignal;

    private Staging(Path directory) {
        this.directory = directory;
        this.onSignal = new Thread(() -> delete(directory));
    }

    /** The directory's name prefix for the given command. */
    public static String prefix(String command) {
        return ".vedette-" + command + "-";
    }

    public static Staging in(Path destination, String command) throws IOException {
        Staging staging = new Staging(Files.createTempDirectory(destination, prefix(command)));
        Runtime.getRuntime().addShutdownHook(staging.onSignal);
        return staging;
    }

    /** Creates the directory in TMPDIR, for files that have no destination. */
    public static Staging temporary(String command) throws IOException {
        return in(Path.of(System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir"))), command);
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() {
        delete(directory);
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException exiting) {
            // The hook is already running.
        }
    }

    private static void delete(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException | UncheckedIOException leftBehind) {
            // Nothing reads these files, and the command's own result matters more.
        }
    }

    /** Creates a server without data or sockets in this directory, without starting it. */
    public TemporaryServer emptyServer() throws IOException, InvalidConfigException {
        return ServerEngine.get()
                .config(Files.createDirectory(file("server")), "port 0", "save \"\"")
                .newServer(Files.createFile(file("log")));
    }
}

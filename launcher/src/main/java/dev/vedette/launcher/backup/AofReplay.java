package dev.vedette.launcher.backup;

import dev.vedette.store.DataNotLoadedException;
import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Converts an AOF into an RDB file. A temporary server in this process loads a copy and saves it, so this needs as much
 * memory as the data set. The server listens on no socket and has no replication position.
 */
final class AofReplay {

    /** MOVE, COPY and SWAPDB can reach databases that the AOF never selects. */
    private static final int DATABASES_MIN = 256;

    private AofReplay() {}

    /** Replays the usable part of each file in a new directory, and returns the RDB file in that directory. */
    static Path toRdb(List<FileReport> reports, ServerConfig target, Path directory) throws IOException, ToolException {
        copy(reports, Files.createDirectories(directory.resolve("appendonlydir")));
        Path logFile = Files.createFile(directory.resolve("log"));
        ServerConfig config = configuration(reports, target, directory);
        try (TemporaryServer server = new TemporaryServer(config, logFile);
                Progress _ = Progress.of(() -> "Replaying the AOF")) {
            server.await(node -> node.start().compose(loaded -> node.shutdown("TERM")));
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof OutOfMemoryError full) {
                throw full;
            }
            String message = "cannot replay the AOF: "
                    + Objects.requireNonNullElse(failure.getCause(), failure).getMessage() + serverLog(logFile);
            throw failure.getCause() instanceof DataNotLoadedException
                    ? ToolException.damaged(message)
                    : ToolException.failed(message);
        }
        return config.getPath("dbfilename");
    }

    /** Keeps the file names, because the server's errors quote them. */
    private static void copy(List<FileReport> reports, Path aofDirectory) throws IOException {
        for (FileReport report : reports) {
            DurableFiles.copy(
                    report.file(),
                    0,
                    report.usableBytes(),
                    aofDirectory.resolve(report.file().getFileName()));
        }
        Files.write(
                aofDirectory.resolve("replay" + DataFiles.MANIFEST_SUFFIX),
                DataFiles.plainManifest(reports.stream().map(FileReport::part).toList()));
    }

    private static ServerConfig configuration(List<FileReport> reports, ServerConfig target, Path directory)
            throws ToolException {
        int used = reports.stream().mapToInt(FileReport::databases).max().orElse(0);
        List<String> lines = new ArrayList<>(List.of(
                "port 0",
                "appendonly yes",
                "appendfilename replay",
                "aof-load-truncated no",
                "auto-aof-rewrite-percentage 0",
                "save \"\"",
                "shutdown-on-sigterm save",
                "databases " + (target.file() == null ? Math.max(used, DATABASES_MIN) : target.getInt("databases"))));
        target.renameLines().stream().map(ConfigLine::text).forEach(lines::add);
        try {
            return ServerConfig.of(directory, lines.toArray(String[]::new));
        } catch (FatalConfigException invalid) {
            throw ToolException.usage("invalid configuration: " + invalid.text().strip());
        }
    }

    private static String serverLog(Path logFile) throws IOException {
        return Files.readAllLines(logFile).stream()
                .filter(line -> !line.endsWith("Server initialized"))
                .map(line -> "\n  " + line.substring(line.indexOf(" # ") + 1))
                .collect(Collectors.joining());
    }
}

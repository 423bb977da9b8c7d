package dev.vedette.tools.datafile;

import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.TemporaryServer;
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
public final class AofReplay {

    /** MOVE, COPY and SWAPDB can reach databases that the AOF never selects. */
    private static final int DATABASES_MIN = 256;

    private AofReplay() {}

    /** Replays the usable part of each file in a new directory, and returns the RDB file in that directory. */
    public static Path toRdb(List<FileReport> reports, ServerDirectives target, Path directory)
            throws IOException, ToolException {
        copy(reports, Files.createDirectories(directory.resolve("appendonlydir")));
        Path logFile = Files.createFile(directory.resolve("log"));
        ServerDirectives config = configuration(reports, target, directory);
        try (TemporaryServer server = config.newServer(logFile);
                StatusLine _ = StatusLine.of(() -> "Replaying the AOF")) {
            server.startAndShutDown();
        } catch (TemporaryServer.UnloadableDataException refused) {
            throw ToolException.damaged("cannot replay the AOF: " + refused.getMessage() + serverLog(logFile));
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof OutOfMemoryError full) {
                throw full;
            }
            throw ToolException.failed("cannot replay the AOF: "
                    + Objects.requireNonNullElse(failure.getCause(), failure).getMessage() + serverLog(logFile));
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

    private static ServerDirectives configuration(List<FileReport> reports, ServerDirectives target, Path directory)
            throws ToolException {
        int used = reports.stream().mapToInt(FileReport::databases).max().orElse(0);
        List<String> lines = new ArrayList<>(List.of(
                "port 0",
                "appendonly yes",
                "appendfilename replay",
                "aof-load-truncated no",
                "rdbchecksum " + (target.getBool("rdbchecksum") ? "yes" : "no"),
                "auto-aof-rewrite-percentage 0",
                "save \"\"",
                "shutdown-on-sigterm save",
                "databases " + (target.file() == null ? Math.max(used, DATABASES_MIN) : target.getInt("databases"))));
        target.renameLines().stream()
                .map(tokens -> tokens.stream().map(Quoting::quote).collect(Collectors.joining(" ")))
                .forEach(lines::add);
        try {
            return ServerEngine.get().config(directory, lines.toArray(String[]::new));
        } catch (InvalidConfigException invalid) {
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

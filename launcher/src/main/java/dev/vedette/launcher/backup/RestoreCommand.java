package dev.vedette.launcher.backup;

import static dev.vedette.launcher.backup.DurableFiles.name;

import dev.vedette.file.Fsync;
import dev.vedette.launcher.system.DirectoryLock;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette restore}: verifies the source, builds the new RDB file aside, and only then replaces the data files. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Restores a backup, an RDB file or an append-only file into the data directory of a stopped server.",
            "The previous data files are kept in a subdirectory."
        })
public final class RestoreCommand extends Tool {

    private static final int DEFAULT_DATABASES = 16;

    @Parameters(
            paramLabel = "SOURCE",
            description = "A backup, an RDB file, an AOF directory or manifest, or a single-file AOF.")
    private Path source = Path.of("");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The data directory; created if missing. Default: the 'dir' in the --config file")
    private @Nullable Path directory;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Restore an AOF up to and including this second: Unix seconds, or ISO 8601 such as"
                    + " 2026-03-14T09:26:53Z. Needs aof-timestamp-enabled.")
    private @Nullable String until;

    @Option(
            names = "--include-undated",
            description = "With --until, also restore commands at the start of a file that have no timestamp.")
    private boolean includeUndated;

    @Mixin
    private final ServerSettings settings = new ServerSettings();

    /** Instantiated by picocli. */
    public RestoreCommand() {}

    @Override
    protected int run(PrintWriter out) throws ToolException {
        Timeline timeline = new Timeline(until == null ? Timeline.END : Timeline.parse(until));
        ServerConfig config = settings.read();
        if (directory == null && !config.isGiven("dir")) {
            throw ToolException.usage("specify the data directory with --dir, or a --config file that sets 'dir'");
        }
        Path target = directory == null ? config.directory() : directory;
        DataFiles files;
        try {
            files = sourceFiles(config);
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + source, failure);
        }
        try {
            restore(files, timeline, config, target, out);
        } catch (IOException failure) {
            throw ToolException.failed("cannot restore into " + target, failure);
        }
        return 0;
    }

    private DataFiles sourceFiles(ServerConfig config) throws IOException, ToolException {
        List<Path> found = DataFiles.find(source, config);
        if (found.size() > 1) {
            throw ToolException.refused(source + " holds several data sets; specify one of " + found);
        }
        Path path = found.getFirst();
        if (DataFiles.isNamedAsPart(path) && name(path).endsWith(".incr.aof")) {
            throw ToolException.refused(path + " is only one part of an AOF; specify the directory with its manifest");
        }
        return DataFiles.of(path);
    }

    private void restore(DataFiles files, Timeline timeline, ServerConfig config, Path target, PrintWriter out)
            throws IOException, ToolException {
        if (!Files.isDirectory(target)) {
            if (Files.exists(target)) {
                throw ToolException.usage(target + " is not a directory");
            }
            Files.createDirectories(target);
            Fsync.parentOf(target);
        }
        DataDirectory data = new DataDirectory(target, config);
        try (DirectoryLock _ = ActiveServers.lockOut(target)) {
            ActiveServers.requireNoWriter(data.aofFiles());
            data.requireExpectedNames(files.path(), settings);
            List<FileReport> reports = verify(files, timeline, config, out);
            data.deleteLeftovers();
            try (Staging staging = Staging.in(target, "restore")) {
                RdbFile rdb = reports.getFirst().rdb();
                if (rdb == null || reports.stream().anyMatch(report -> report.commands() > 0)) {
                    rdb = RdbScan.read(AofReplay.toRdb(reports, config, staging.file("replay")));
                }
                Path restored = staging.file("restored.rdb");
                rdb.copyWithoutReplicationId(restored);
                Path kept = data.install(restored);
                out.println("Restored " + rdb.keys() + (rdb.keys() == 1 ? " key" : " keys") + " to " + data.dump());
                if (kept != null) {
                    out.println("The previous data files are in " + kept);
                }
                advise(rdb, config, out);
            }
        }
    }

    private List<FileReport> verify(DataFiles files, Timeline timeline, ServerConfig config, PrintWriter out)
            throws IOException, ToolException {
        List<FileReport> reports = Verification.of(files, config, timeline);
        for (FileReport report : reports) {
            FileReport.Damage damage = report.damage();
            if (damage != null) {
                boolean repairable =
                        damage.kind() == FileReport.Kind.COMMANDS && TailRepair.obstacle(files, report, damage) == null;
                throw ToolException.damaged(report.summary() + ". Nothing was changed."
                        + (repairable ? " To cut the damaged tail, run: vedette check --fix " + files.path() : ""));
            }
        }
        if (until != null) {
            timeline.requireTargetReached(includeUndated);
        }
        if (!files.hasManifest()
                && reports.getFirst().rdb() == null
                && reports.getFirst().commands() == 0) {
            throw ToolException.refused(files.path() + " contains no data");
        }
        reports.forEach(report -> out.println(report.summary()));
        return reports;
    }

    private static void advise(RdbFile rdb, ServerConfig config, PrintWriter out) {
        if (config.file() == null && rdb.databases() > DEFAULT_DATABASES) {
            out.println("Warning: the server needs 'databases " + rdb.databases() + "' or more to load this data.");
        }
        if (rdb.keys() == 0) {
            out.println(
                    "Warning: the data set is empty. Replicas follow it only with 'replica-refuse-empty-master no'.");
        }
        if (config.master() != null) {
            out.println("Warning: " + config.file()
                    + " has 'replicaof'. Remove it, or the master's data will replace the restored data.");
        } else {
            out.println("Start the server as a master. It gets a new replication ID, so its replicas do a full sync.");
        }
    }
}

package dev.vedette.tools.cluster;

import dev.vedette.file.Fsync;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.ShardSnapshots;
import dev.vedette.tools.snapshot.ScanBackup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster backup}. */
@Command(
        name = "backup",
        description = "Writes a verified snapshot of every shard to a new directory. Also works with Redis and Valkey.")
final class ClusterBackupCommand extends SeededTool {

    @Parameters(index = "1", paramLabel = "DIR", description = "The backup directory, which must not exist.")
    private Path destination = Path.of("");

    @Option(names = "--scan", description = ScanBackup.OPTION)
    private boolean scan;

    @Mixin
    private final Completeness completeness = new Completeness();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        if (Files.exists(destination, LinkOption.NOFOLLOW_LINKS)) {
            throw ToolException.refused(destination + " exists");
        }

        Instant created = Instant.now();
        try (Staging staging = Staging.in(DurableFiles.parent(destination), "backup")) {
            Path directory = Files.createDirectory(staging.file("partial"));
            List<BackupManifest.Part> parts = download(nodes, directory, out);
            Path manifest = directory.resolve(BackupManifest.FILE_NAME);
            Files.writeString(manifest, new BackupManifest(parts).toJson(created));
            Fsync.path(manifest);
            DurableFiles.publish(directory, destination);
            out.println("Backed up " + Table.count(parts.size(), "shard") + " ("
                    + parts.stream().mapToLong(BackupManifest.Part::bytes).sum() + " bytes) to " + destination);
            return 0;
        } catch (IOException failure) {
            throw ToolException.failed("cannot write " + destination, failure);
        }
    }

    private List<BackupManifest.Part> download(ServerConnections nodes, Path directory, PrintWriter out)
            throws ToolException {
        Reporter reporter = reporters.apply(out);
        try {
            return new ShardSnapshots(nodes, scan, completeness, out)
                    .download(seed(), directory, (done, all) -> reporter.progress(done, all, "shards"));
        } finally {
            reporter.progressEnded();
            nodes.connector().reportEvictions(out);
        }
    }
}

package dev.vedette.tools.cluster;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.file.Fsync;
import dev.vedette.tools.backup.ScanBackup;
import dev.vedette.tools.backup.SnapshotDownload;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.ShardMark;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.Background;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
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

    private static final long POLL_MILLIS = 20;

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
        List<Member> masters = StableCluster.mastersOf(nodes, seed());
        Instant created = Instant.now();
        try (Staging staging = Staging.in(DurableFiles.parent(destination), "backup")) {
            Path directory = Files.createDirectory(staging.file("partial"));
            List<BackupManifest.Part> parts = download(nodes, masters, directory, out);
            StableCluster.requireUnchanged(nodes, masters);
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

    private VerifiedRdb read(ServerConnections nodes, Endpoint master, Path file, PrintWriter out)
            throws IOException, ToolException {
        nodes.connector().budget(master).sample();
        if (scan) {
            return new ScanBackup(nodes.connector(), nodes.open(master), file).writeVerified(completeness, out);
        }
        try {
            return nodes.download(master, file).verified();
        } catch (ToolException failure) {
            throw SnapshotDownload.advised(failure, nodes.connector(), master);
        }
    }

    /** Starts all snapshots together, so that their snapshot points are close. */
    private List<BackupManifest.Part> download(
            ServerConnections nodes, List<Member> masters, Path directory, PrintWriter out) throws ToolException {
        Reporter reporter = reporters.apply(out);
        List<Background<BackupManifest.Part>> downloads = new ArrayList<>();
        for (Member master : masters) {
            Path file = directory.resolve("shard-" + (downloads.size() + 1) + ".rdb");
            downloads.add(new Background<>(() -> {
                ShardMark.write(read(nodes, master.address(), file, out), master.slots());
                Fsync.path(file);
                return new BackupManifest.Part(file, master.slots(), Files.size(file));
            }));
        }
        try {
            for (int done = 0; done < downloads.size(); ) {
                nodes.pause(POLL_MILLIS);
                done = 0;
                for (Background<BackupManifest.Part> download : downloads) {
                    done += download.isDone() ? 1 : 0;
                }
                reporter.progress(done, downloads.size(), "shards");
            }
        } finally {
            reporter.progressEnded();
            nodes.connector().reportEvictions(out);
        }
        return downloads.stream().map(Background::result).toList();
    }
}

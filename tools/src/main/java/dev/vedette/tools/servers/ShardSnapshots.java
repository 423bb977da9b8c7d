package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.file.Fsync;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.ShardMark;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.snapshot.ScanBackup;
import dev.vedette.tools.snapshot.SnapshotDownload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Reads a verified snapshot of every shard of a cluster.
 *
 * @param scan true to read the keys with SCAN, for servers that refuse replication
 */
public record ShardSnapshots(ServerConnections nodes, boolean scan, Completeness completeness, PrintWriter out) {
    private static final long POLL_MILLIS = 20;

    /**
     * Writes one marked file per shard into the directory. Starts all snapshots together, so that their snapshot points are close.
     *
     * @param progress receives the numbers of finished shards and of all shards
     */
    public List<BackupManifest.Part> download(Endpoint seed, Path directory, BiConsumer<Integer, Integer> progress)
            throws ToolException {
        List<Member> masters = StableCluster.mastersOf(nodes, seed);
        List<Background<BackupManifest.Part>> downloads = new ArrayList<>();
        for (Member master : masters) {
            Path file = directory.resolve("shard-" + (downloads.size() + 1) + ".rdb");
            downloads.add(new Background<>(() -> {
                ShardMark.write(read(master.address(), file), master.slots());
                Fsync.path(file);
                return new BackupManifest.Part(file, master.slots(), Files.size(file));
            }));
        }
        for (int done = 0; done < downloads.size(); ) {
            nodes.pause(POLL_MILLIS);
            done = 0;
            for (Background<BackupManifest.Part> download : downloads) {
                done += download.isDone() ? 1 : 0;
            }
            progress.accept(done, downloads.size());
        }
        StableCluster.requireUnchanged(nodes, masters);
        return downloads.stream().map(Background::result).toList();
    }

    private VerifiedRdb read(Endpoint master, Path file) throws IOException, ToolException {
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
}

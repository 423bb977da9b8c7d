package dev.vedette.tools.shards;

import dev.vedette.tools.backup.ToolException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster restore}. */
@Command(
        name = "restore",
        description =
                "Loads a cluster backup, or one server's RDB file, into a running cluster with any number of shards.")
final class ClusterRestoreCommand extends ClusterTool {

    private static final int KEYS_PER_UPDATE = 4096;

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = ANY_NODE)
    private String seed = "";

    @Parameters(index = "1", paramLabel = "SOURCE", description = "A directory from 'cluster backup', or an RDB file.")
    private Path source = Path.of("");

    @Option(names = "--merge", description = "Allow a cluster that has keys. Keys of the same name are replaced.")
    private boolean merge;

    @Option(names = "--dry-run", description = "Verify the source and the cluster, and change nothing.")
    private boolean dryRun;

    private long keysSent;

    @Override
    int run(NodeConnections nodes, PrintWriter out) throws ToolException {
        List<Member> masters = StableCluster.require(nodes, nodes.layout(NodeAddress.parse(seed)));
        if (!merge) {
            ClusterWriter.requireEmpty(nodes, masters);
        }
        List<BackupManifest.Part> parts = BackupManifest.read(source).parts();
        long keys = verify(parts);
        out.println("Verified " + Table.count(keys, "key") + " in " + Table.count(parts.size(), "file") + ".");
        if (dryRun) {
            out.println("Dry run: nothing was changed.");
            return 0;
        }
        ConnectedReplicas replicas = ConnectedReplicas.of(nodes, masters);
        ProgressBar bar = new ProgressBar(out);
        try (ClusterWriter writer = new ClusterWriter(nodes, masters)) {
            for (BackupManifest.Part part : parts) {
                SnapshotLoad.copy(part.file(), part.slots(), writer, () -> {
                    if (++keysSent % KEYS_PER_UPDATE == 0 || keysSent == keys) {
                        bar.show(keysSent, keys, keysSent + "/" + keys + " keys");
                    }
                });
            }
        } catch (ToolException failure) {
            throw ToolException.failed(failure.getMessage() + System.lineSeparator()
                    + "The cluster has only some of the keys. Run the command again with --merge.");
        } finally {
            bar.end();
        }
        replicas.awaitWrites();
        out.println("Restored " + Table.count(keys, "key") + " to " + Table.count(masters.size(), "shard") + ".");
        return 0;
    }

    private static long verify(List<BackupManifest.Part> parts) throws ToolException {
        long keys = 0;
        for (BackupManifest.Part part : parts) {
            keys += SnapshotLoad.count(part.file(), part.file().toString(), part.slots());
            part.requireRecordedSize();
        }
        return keys;
    }
}

package dev.vedette.tools.cluster;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.Pipeline;
import dev.vedette.tools.transfer.RestoreRequest;
import dev.vedette.tools.transfer.TransferOptions;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.offline.RestoreSource;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster restore}. */
@Command(
        name = "restore",
        description =
                "Loads a cluster backup, or one server's RDB file or AOF, into a running cluster with any number of shards.")
final class ClusterRestoreCommand extends SeededTool {

    @Parameters(
            index = "1",
            paramLabel = "SOURCE",
            description = "A directory from 'cluster backup', an RDB file or an AOF.")
    private Path source = Path.of("");

    @Option(names = "--merge", description = "Allow a cluster that has keys. Keys of the same name are replaced.")
    private boolean merge;

    @Option(names = "--replace", description = "Allow a cluster that has keys. They are backed up, then deleted.")
    private boolean replace;

    @Option(names = "--allow-partial", description = RestoreRequest.ALLOW_PARTIAL)
    private boolean allowPartial;

    @Mixin
    private final TransferOptions options = new TransferOptions();

    @Override
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Side cluster = new Side(nodes, seed(), access);
        RestoreRequest request =
                new RestoreRequest(RestoreSource.of(source), WriteMode.of(merge, replace), true, allowPartial);
        new Pipeline(this, options, out).requiringClusterMode(cluster).restore(request, cluster);
        return 0;
    }
}

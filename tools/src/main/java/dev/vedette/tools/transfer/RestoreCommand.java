package dev.vedette.tools.transfer;

import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.offline.OfflineRestore;
import dev.vedette.tools.transfer.offline.RestoreSource;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vedette restore}. */
@Command(
        name = "restore",
        preprocessor = ConnectionOptions.ShortHelp.class,
        description = {
            "Replaces the data of a running server, replication group or cluster (--node, --socket, --sentinel or their variables), after backing it up.",
            "With --dir or --config, restores into the directory of a stopped server, and keeps the previous files in a subdirectory."
        })
public final class RestoreCommand extends Tool {

    @Mixin
    private final RestoreSource source = new RestoreSource();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The data directory; created if missing. Default: the 'dir' in the --config file")
    private @Nullable Path directory;

    @Mixin
    private final ConnectionOptions target = new ConnectionOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Replace a running deployment's data without confirmation.")
    private boolean confirmed;

    @Mixin
    private final TransferOptions options = new TransferOptions();

    @Option(names = "--allow-partial", description = RestoreRequest.ALLOW_PARTIAL)
    private boolean allowPartial;

    @Option(names = "--undo", description = "Put back only the data that a transfer changed, from its backup.")
    private boolean undo;

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

    @Override
    protected int run(PrintWriter out) throws ToolException {
        if (target.isGiven() || (directory == null && !source.namesConfig())) {
            target.resolve(List.of());
        }
        // There is no default address, because a restore deletes data.
        if (!target.isGiven()) {
            CredentialOptions.require(!undo, "--undo needs a running deployment");
            new Pipeline(this, options, out).restore(new OfflineRestore(source, directory, out));
            return 0;
        }
        CredentialOptions.require(directory == null, "specify either --dir or a running deployment");
        Connector connector = new Connector(target, true);
        try (ServerConnections nodes = new ServerConnections(connector, out)) {
            WriteMode mode = undo ? WriteMode.UNDO : WriteMode.REPLACE_ALL;
            RestoreRequest request = new RestoreRequest(source, mode, confirmed, allowPartial);
            Pipeline pipeline = new Pipeline(this, options, out);
            pipeline.restore(request, new Side(nodes, pipeline.lookUp(connector), connector.access()));
            return 0;
        }
    }
}

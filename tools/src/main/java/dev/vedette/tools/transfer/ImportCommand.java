package dev.vedette.tools.transfer;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.report.Summary;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code vedette import}, which is also {@code vedette cluster import}. */
@Command(
        name = "import",
        preprocessor = ConnectionOptions.ShortHelp.class,
        description = {
            "Copies a running Redis, Valkey or Vedette deployment into a server, a Sentinel group or a cluster.",
            "The source keeps serving until --fence makes it refuse writes."
        })
public final class ImportCommand extends Tool {

    /** The parent command of {@code vedette cluster import}. */
    public interface ClusterParent {
        boolean ownsProcess();
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST:PORT",
            description = "The target: a master, or any node of a cluster.")
    private @Nullable String seed;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The source: a master, a replica, or any node of a cluster.")
    private String from = "";

    @Mixin
    private final LiveOptions live = new LiveOptions();

    @Mixin
    private final TransferOptions options = new TransferOptions();

    @Option(names = "--from-user", paramLabel = "USER", description = "ACL user on the source.")
    private @Nullable String fromUser;

    @Option(names = "--from-password-file", paramLabel = "FILE", description = "File with the source's password.")
    private @Nullable Path fromPasswordFile;

    @Option(names = "--from-tls", description = "Connect to the source over TLS.")
    private boolean fromTls;

    @Option(names = "--from-cacert", paramLabel = "FILE", description = "Like --cacert, for the source.")
    private @Nullable Path fromCaFile;

    @Option(names = "--from-cert", paramLabel = "FILE", description = "Like --cert, for the source.")
    private @Nullable Path fromCertificate;

    @Option(names = "--from-key", paramLabel = "FILE", description = "Like --key, for the source.")
    private @Nullable Path fromKey;

    @Mixin
    private final ConnectionOptions target = new ConnectionOptions();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @ParentCommand
    private @Nullable Object parent;

    @Override
    public String commandName() {
        return parent instanceof ClusterParent ? "cluster import" : "import";
    }

    @Override
    protected int run(PrintWriter out) throws ToolException {
        target.resolveWithNodes(Stream.ofNullable(seed).toList());
        CredentialOptions.require(target.isGiven(), "specify one target: HOST:PORT, or --sentinel");
        Connector connector =
                new Connector(target, parent instanceof ClusterParent cluster ? cluster.ownsProcess() : parent != null);
        CredentialOptions access = connector.access();
        CredentialOptions otherAccess =
                access.with("--from-", fromUser, fromPasswordFile, fromTls, fromCaFile, fromCertificate, fromKey);
        try (ServerConnections nodes = new ServerConnections(connector, out);
                ServerConnections others = new ServerConnections(otherAccess, out)) {
            Side source =
                    new Side(others, others.connector().behindMasterPort(ConnectionOptions.parse(from)), otherAccess);
            Pipeline pipeline = new Pipeline(this, options, out);
            Endpoint master = seed != null
                    ? connector.behindMasterPort(ConnectionOptions.parse(seed))
                    : pipeline.lookUp(connector);
            pipeline.move(source, new Side(nodes, master, access), live, Summary.IMPORT);
            return 0;
        }
    }
}

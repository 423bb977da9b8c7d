package dev.vedette.tools.shards;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.LiveOptions;
import dev.vedette.tools.transfer.Pipeline;
import dev.vedette.tools.transfer.TransferOptions;
import dev.vedette.tools.transfer.deployment.Side;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette cluster import}. */
@Command(
        name = "import",
        description = {
            "Copies a running Redis, Valkey or Vedette server or cluster into a cluster, by replicating from it.",
            "The source keeps serving until --fence makes it refuse writes."
        })
final class ImportCommand extends ClusterTool {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = ANY_NODE)
    private String seed = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The source: a master, or any node of a cluster.")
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

    @Override
    int run(NodeConnections nodes, PrintWriter out) throws ToolException {
        Side cluster = new Side(nodes, NodeAddress.parse(seed), access);
        CredentialOptions otherAccess =
                access.with(fromUser, fromPasswordFile, fromTls, fromCaFile, fromCertificate, fromKey);
        try (NodeConnections others = new NodeConnections(otherAccess, out)) {
            Side other = new Side(others, NodeAddress.parse(from), otherAccess);
            new Pipeline(this, options, out)
                    .requiringClusterMode(cluster)
                    .move(
                            other,
                            cluster,
                            live,
                            (masters, keys) -> "Imported from " + masters + ". The cluster has " + keys + ".");
            return 0;
        }
    }
}

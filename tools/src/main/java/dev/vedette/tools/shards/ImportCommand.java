package dev.vedette.tools.shards;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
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
            "The source keeps serving and is not changed."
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
    private final Transfer.Options options = new Transfer.Options();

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
        Transfer.Side cluster = new Transfer.Side(
                nodes, nodes.layout(NodeAddress.parse(seed)).self().address(), access);
        CredentialOptions otherAccess =
                access.with(fromUser, fromPasswordFile, fromTls, fromCaFile, fromCertificate, fromKey);
        try (NodeConnections others = new NodeConnections(otherAccess, out)) {
            Transfer.Side other = new Transfer.Side(others, NodeAddress.parse(from), otherAccess);
            Transfer.Result result = new Transfer(other, cluster, options, out).run();
            out.println("Imported from " + Table.count(result.sources(), "master") + ". The cluster has "
                    + Table.count(result.keys(), "key") + ".");
            return 0;
        }
    }
}

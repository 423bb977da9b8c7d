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

/** {@code vedette cluster export}. */
@Command(
        name = "export",
        description = {
            "Copies a running cluster into a Redis, Valkey or Vedette cluster or server.",
            "The cluster keeps serving and is not changed."
        })
final class ExportCommand extends ClusterTool {

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = ANY_NODE)
    private String seed = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The target: a master, or any node of a cluster.")
    private String to = "";

    @Mixin
    private final Transfer.Options options = new Transfer.Options();

    @Option(names = "--to-user", paramLabel = "USER", description = "ACL user on the target.")
    private @Nullable String toUser;

    @Option(names = "--to-password-file", paramLabel = "FILE", description = "File with the target's password.")
    private @Nullable Path toPasswordFile;

    @Option(names = "--to-tls", description = "Connect to the target over TLS.")
    private boolean toTls;

    @Option(names = "--to-cacert", paramLabel = "FILE", description = "Like --cacert, for the target.")
    private @Nullable Path toCaFile;

    @Option(names = "--to-cert", paramLabel = "FILE", description = "Like --cert, for the target.")
    private @Nullable Path toCertificate;

    @Option(names = "--to-key", paramLabel = "FILE", description = "Like --key, for the target.")
    private @Nullable Path toKey;

    @Override
    int run(NodeConnections nodes, PrintWriter out) throws ToolException {
        Transfer.Side cluster = new Transfer.Side(
                nodes, nodes.layout(NodeAddress.parse(seed)).self().address(), access);
        CredentialOptions otherAccess = access.with(toUser, toPasswordFile, toTls, toCaFile, toCertificate, toKey);
        try (NodeConnections others = new NodeConnections(otherAccess, out)) {
            Transfer.Side other = new Transfer.Side(others, NodeAddress.parse(to), otherAccess);
            Transfer.Result result = new Transfer(cluster, other, options, out).run();
            out.println("Exported from " + Table.count(result.sources(), "master") + ". The target has "
                    + Table.count(result.keys(), "key") + ".");
            return 0;
        }
    }
}

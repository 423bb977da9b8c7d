package dev.vedette.tools.cluster;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.LiveOptions;
import dev.vedette.tools.transfer.Pipeline;
import dev.vedette.tools.transfer.TransferOptions;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.report.Summary;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vedette cluster export}. */
@Command(
        name = "export",
        description = {
            "Copies a running cluster into a Redis, Valkey or Vedette cluster or server.",
            "The cluster keeps serving until --fence makes it refuse writes."
        })
final class ExportCommand extends SeededTool {

    @Option(
            names = "--to",
            required = true,
            paramLabel = "HOST:PORT",
            description = "The target: a master, or any node of a cluster.")
    private String to = "";

    @Mixin
    private final LiveOptions live = new LiveOptions();

    @Mixin
    private final TransferOptions options = new TransferOptions();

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
    int run(ServerConnections nodes, PrintWriter out) throws ToolException {
        Side cluster = new Side(nodes, seed(), access);
        CredentialOptions otherAccess =
                access.with("--to-", toUser, toPasswordFile, toTls, toCaFile, toCertificate, toKey);
        try (ServerConnections others = new ServerConnections(otherAccess, out)) {
            Side other = new Side(others, ConnectionOptions.parse(to), otherAccess);
            new Pipeline(this, options, out).requiringClusterMode(cluster).move(cluster, other, live, Summary.EXPORT);
            return 0;
        }
    }
}

package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.tools.backup.ConnectionOptions;
import dev.vedette.tools.backup.Connector;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.OfflineRestore;
import dev.vedette.tools.backup.RestoreSource;
import dev.vedette.tools.backup.Staging;
import dev.vedette.tools.backup.Tool;
import dev.vedette.tools.backup.ToolException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vedette restore}. */
@Command(
        name = "restore",
        preprocessor = RestoreCommand.ShortHelp.class,
        description = {
            "Replaces the data of a running server, replication group or cluster (--host, --port, --socket or --sentinel), and waits for its replicas.",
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

    @Option(names = "--dry-run", description = "Verify the source and the running deployment, and change nothing.")
    private boolean dryRun;

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print version information and exit.")
    boolean version;

    /** Instantiated by picocli. */
    public RestoreCommand() {}

    @Override
    protected int run(PrintWriter out) throws ToolException {
        // There is no default address, because a restore deletes data.
        if (!target.isGiven()) {
            CredentialOptions.require(!dryRun, "--dry-run needs a running deployment; 'vedette check' verifies a file");
            new OfflineRestore(source).run(directory, out);
            return 0;
        }
        CredentialOptions.require(directory == null, "specify either --dir or a running deployment");
        Connector connector = new Connector(target);
        try (NodeConnections nodes = new NodeConnections(connector, out);
                Staging staging = Staging.in(Path.of(System.getProperty("java.io.tmpdir")), "restore")) {
            List<BackupManifest.Part> parts = verify(staging, out);
            OnlineRestore restore = new OnlineRestore(nodes, address(connector), parts, out);
            boolean replacesData = restore.plan();
            if (dryRun) {
                out.println("Dry run: nothing was changed.");
                return 0;
            }
            if (replacesData && !confirmed) {
                confirm(out);
            }
            restore.perform();
            return 0;
        } catch (IOException failure) {
            throw ToolException.failed("cannot read " + source.path(), failure);
        }
    }

    private static NodeAddress address(Connector connector) throws ToolException {
        try (BlockingConnection server = connector.open()) {
            return server.endpoint() instanceof Endpoint.Unix
                    ? new NodeAddress(server.address(), NodeAddress.UNIX_SOCKET)
                    : NodeAddress.parse(server.address());
        }
    }

    private List<BackupManifest.Part> verify(Staging staging, PrintWriter out) throws IOException, ToolException {
        if (!Files.exists(source.path().resolve(BackupManifest.FILE_NAME))) {
            return BackupManifest.read(source.verifiedRdb(source.path(), staging, out))
                    .parts();
        }
        List<BackupManifest.Part> parts = BackupManifest.read(source.path()).parts();
        for (BackupManifest.Part part : parts) {
            source.verifiedRdb(part.file(), staging, out);
            part.requireRecordedSize();
        }
        return parts;
    }

    private static void confirm(PrintWriter out) throws IOException, ToolException {
        out.print("Type 'yes' to replace this data: ");
        out.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        out.println();
        if (answer == null || !answer.strip().matches("(?i)y(es)?")) {
            throw ToolException.refused("not confirmed, so nothing was changed. In a script, pass --yes.");
        }
    }

    /** Makes {@code -h} without a host show the help. */
    static final class ShortHelp implements CommandLine.IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                CommandLine.Model.ArgSpec option,
                Map<String, Object> info) {
            if (arguments.indexOf("-h") == 0) {
                arguments.set(0, "--help");
            }
            return false;
        }
    }
}

package dev.vedette.tools.cluster;

import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ServerConnections;
import java.io.PrintWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** The connection options and exit statuses that the cluster commands share. */
@Command(
        exitCodeList = {
            "0:Success",
            "1:The cluster has problems, or a backup is damaged",
            "2:Invalid arguments",
            "3:A file, network or server error",
            "4:Refused as unsafe or impossible; nothing was changed"
        })
abstract class ClusterTool extends Tool {

    @Mixin
    final CredentialOptions access = new CredentialOptions();

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @ParentCommand
    private @Nullable ClusterCommand parent;

    /** Receives the libraries' warnings. */
    System.Logger log = System.getLogger("vedette");

    /** Creates the receiver of plans and progress, given the command's output. */
    Function<PrintWriter, Reporter> reporters = TextReporter::new;

    /** Runs the command and returns its exit status. */
    abstract int run(ServerConnections nodes, PrintWriter out) throws ToolException;

    @Override
    protected final int run(PrintWriter out) throws ToolException {
        if (parent == null || parent.ownsProcess()) {
            log = Connector.logOnlyWarnings();
        }
        try (ServerConnections nodes = new ServerConnections(access, out)) {
            return run(nodes, out);
        }
    }

    @Override
    public final String commandName() {
        return "cluster " + super.commandName();
    }
}

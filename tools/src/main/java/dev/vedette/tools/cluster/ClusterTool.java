package dev.vedette.tools.cluster;

import dev.vedette.tools.command.Tool;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.Environment;
import dev.vedette.tools.servers.ServerConnections;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** The connection options and exit statuses that the cluster commands share. */
@Command(
        modelTransformer = ClusterTool.ApplicableOptions.class,
        exitCodeList = {
            "0:Success",
            "1:The cluster has problems, or a backup is damaged",
            "2:Invalid arguments",
            "3:A file, network or server error",
            "4:Refused as unsafe or impossible; nothing was changed"
        })
abstract class ClusterTool extends Tool {

    @Mixin
    final ConnectionOptions connection = new ConnectionOptions();

    final CredentialOptions access = connection.access;

    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    boolean help;

    @ParentCommand
    private @Nullable ClusterCommand parent;

    /** Receives the libraries' warnings. */
    System.Logger log = System.getLogger("vedette");

    /** Creates the receiver of plans and progress, given the command's output. */
    Function<PrintWriter, Reporter> reporters = TextReporter::new;

    /** Removes the options of sentinels and sockets, and those of an address from a command that lists all its servers. */
    static final class ApplicableOptions implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            String unused = "--(sentinel.*|master-name|socket"
                    + (command.userObject() instanceof SeededTool ? ")" : "|node|host|port)");
            List.copyOf(command.options()).stream()
                    .filter(option -> option.longestName().matches(unused))
                    .forEach(command::remove);
            return command;
        }
    }

    /** Completes the connection options. By default, each parameter is the address of a server. */
    void resolve(Environment environment) throws ToolException {
        connection.resolve(
                environment,
                arguments().matchedPositionals().stream()
                        .flatMap(parameter -> parameter.originalStringValues().stream())
                        .toList());
    }

    /** Runs the command and returns its exit status. */
    abstract int run(ServerConnections nodes, PrintWriter out) throws ToolException;

    @Override
    protected final int run(PrintWriter out) throws ToolException {
        boolean ownsProcess = parent == null || parent.ownsProcess();
        if (ownsProcess) {
            log = Connector.logOnlyWarnings();
        }
        // Inside another program, such as the demo, the variables are meant for a different deployment.
        resolve(ownsProcess ? Environment.ofProcess() : Environment.NONE);
        try (ServerConnections nodes = new ServerConnections(access, out)) {
            return run(nodes, out);
        }
    }

    @Override
    public final String commandName() {
        return "cluster " + super.commandName();
    }
}

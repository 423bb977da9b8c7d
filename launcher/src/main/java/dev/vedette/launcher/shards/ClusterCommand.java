package dev.vedette.launcher.shards;

import dev.vedette.launcher.backup.ToolException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code vedette cluster}: the parent of the commands that manage a cluster. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            CreateCommand.class,
            StatusCommand.class,
            AddShardCommand.class,
            RemoveShardCommand.class,
            RebalanceCommand.class,
            ClusterBackupCommand.class,
            ClusterRestoreCommand.class,
            ImportCommand.class
        },
        description = "Creates, reshards, backs up and fills a cluster of servers with 'cluster-enabled yes'.")
public final class ClusterCommand {

    /** Instantiated by picocli. */
    public ClusterCommand() {}

    /**
     * Runs {@code vedette cluster create} in this process without output, and returns when the cluster serves all slots.
     *
     * @param arguments the arguments after {@code create}
     */
    public static void create(List<String> arguments) throws IOException {
        CreateCommand command = CommandLine.populateCommand(new CreateCommand(), arguments.toArray(String[]::new));
        try (Nodes nodes = new Nodes(command.access)) {
            command.run(nodes, new PrintWriter(Writer.nullWriter()));
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }
}

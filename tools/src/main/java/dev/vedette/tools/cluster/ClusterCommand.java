package dev.vedette.tools.cluster;

import dev.vedette.tools.command.Tool;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.ImportCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code vedette cluster}: the parent of the commands that manage a cluster. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            CreateCommand.class,
            ReconcileCommand.class,
            StatusCommand.class,
            AddShardCommand.class,
            RemoveShardCommand.class,
            ShrinkCommand.class,
            RebalanceCommand.class,
            ClusterBackupCommand.class,
            ClusterRestoreCommand.class,
            ImportCommand.class,
            ExportCommand.class
        },
        description = "Creates, reshards, backs up and fills a cluster of servers with 'cluster-enabled yes'.")
public final class ClusterCommand implements ImportCommand.ClusterParent {

    /** False if the command runs inside a program that has a log of its own. */
    private final boolean ownsProcess;

    /** Instantiated by picocli. */
    public ClusterCommand() {
        this(true);
    }

    private ClusterCommand(boolean ownsProcess) {
        this.ownsProcess = ownsProcess;
    }

    @Override
    public boolean ownsProcess() {
        return ownsProcess;
    }

    /** Runs {@code vedette cluster} in this process and returns its exit status. Errors go to {@code out} too. */
    public static int execute(List<String> arguments, PrintWriter out) {
        return execute(arguments, out, handler -> {});
    }

    /** Like {@link #execute(List, PrintWriter)}, with a source of signals for {@link Tool#useSignals}. */
    public static int execute(List<String> arguments, PrintWriter out, Consumer<Consumer<String>> signals) {
        CommandLine cluster = new CommandLine(new ClusterCommand(false));
        cluster.getSubcommands()
                .values()
                .forEach(command -> command.<Tool>getCommand().useSignals(signals));
        return cluster.setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
    }

    /**
     * Runs {@code vedette cluster create} in this process, and returns when the cluster serves all slots.
     *
     * @param arguments the arguments after {@code create}
     * @param waiting receives the reasons for long waits
     */
    public static void create(List<String> arguments, Consumer<String> waiting) throws IOException {
        StringJoiner output = new StringJoiner(System.lineSeparator());
        PrintWriter filter = new PrintWriter(new LineWriter(line -> {
            if (line.startsWith(ServerConnections.WAITING)) {
                waiting.accept(line.substring(ServerConnections.WAITING.length()));
            } else {
                output.add(line);
            }
        }));
        if (execute(Stream.concat(Stream.of("create"), arguments.stream()).toList(), filter) != 0) {
            throw new IOException(output.toString().strip());
        }
    }
}

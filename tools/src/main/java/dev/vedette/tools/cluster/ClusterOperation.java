package dev.vedette.tools.cluster;

import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.ConnectionOptions;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.servers.StableCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import picocli.CommandLine;

/**
 * One operation of {@code vedette cluster}, for a program instead of a terminal. The methods block.
 *
 * @param name {@code rebalance}, {@code add-shard}, {@code remove-shard} or {@code backup}
 * @param seed any node of the cluster
 * @param arguments the positional arguments after the seed; they are never read as options or argument files
 */
public record ClusterOperation(String name, String seed, List<String> arguments, CredentialOptions credentials) {

    private record Callbacks(Consumer<PlannedTransfer> transfers, IntConsumer percentages) implements Reporter {
        @Override
        public void plan(List<PlannedTransfer> planned) {
            planned.forEach(transfers);
        }

        @Override
        public void progress(long done, long total, String unit) {
            percentages.accept(Math.clamp(100 * done / total, 0, 100));
        }
    }

    /** Checks and plans the operation, and changes nothing. */
    public void preview(Consumer<PlannedTransfer> transfers, Consumer<String> notes) throws ToolException {
        PrintWriter out = new PrintWriter(new LineWriter(notes));
        try (ServerConnections nodes = new ServerConnections(credentials, out)) {
            if (name.equals("backup")) {
                for (Member master : StableCluster.mastersOf(nodes, ConnectionOptions.parse(seed))) {
                    transfers.accept(new PlannedTransfer(
                            master.address().toString(),
                            "",
                            master.slots().size(),
                            nodes.keysIn(master.address(), master.slots()),
                            Table.slots(master.slots())));
                }
            } else {
                command(List.of("--dry-run"), new Callbacks(transfers, percent -> {}))
                        .run(nodes, out);
            }
        }
    }

    /** Runs the operation and returns its exit status. */
    public int run(IntConsumer percentages, Consumer<String> notes) throws ToolException {
        PrintWriter out = new PrintWriter(new LineWriter(notes));
        try (ServerConnections nodes = new ServerConnections(credentials, out)) {
            if (name.equals("backup")) {
                createParent(Path.of(arguments.getFirst()));
            }
            return command(List.of(), new Callbacks(transfer -> {}, percentages))
                    .run(nodes, out);
        }
    }

    private static void createParent(Path backup) throws ToolException {
        try {
            Files.createDirectories(backup.getParent());
        } catch (IOException failure) {
            throw ToolException.failed("cannot create " + backup.getParent(), failure);
        }
    }

    private ClusterTool command(List<String> options, Reporter reporter) {
        ClusterTool tool = switch (name) {
            case "rebalance" -> new RebalanceCommand();
            case "add-shard" -> new AddShardCommand(false);
            case "remove-shard" -> new RemoveShardCommand();
            case "backup" -> new ClusterBackupCommand();
            default -> throw new IllegalArgumentException("unknown cluster operation " + name);
        };
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of("--", seed));
        all.addAll(arguments);
        new CommandLine(tool).setExpandAtFiles(false).parseArgs(all.toArray(String[]::new));
        tool.reporters = out -> reporter;
        return tool;
    }
}

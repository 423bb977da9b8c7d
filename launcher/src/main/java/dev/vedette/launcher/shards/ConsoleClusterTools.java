package dev.vedette.launcher.shards;

import dev.vedette.console.shards.ClusterTools;
import dev.vedette.launcher.backup.AccessOptions;
import dev.vedette.launcher.backup.ToolException;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Runs the commands of {@code vedette cluster} for the console. */
public final class ConsoleClusterTools implements ClusterTools {

    /** Instantiated by the service loader. */
    public ConsoleClusterTools() {}

    @Override
    public Preview preview(Task task) throws IOException {
        List<Transfer> transfers = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        PrintWriter out = new PrintWriter(new ToolOutput(transfers::add, percent -> {}, notes::add));
        try (Nodes nodes = connect(task, out)) {
            if (task.operation() == Operation.BACKUP) {
                for (Member master :
                        SourceMasters.of(nodes, Address.parse(task.seed())).masters()) {
                    transfers.add(new Transfer(
                            master.address().toString(),
                            "",
                            master.slots().size(),
                            nodes.keysIn(master.address(), master.slots()),
                            Table.slots(master.slots())));
                }
            } else {
                command(task, List.of("--dry-run")).run(nodes, out);
            }
            return new Preview(transfers, notes);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public void run(Task task, Progress progress) throws IOException {
        PrintWriter out = new PrintWriter(new ToolOutput(transfer -> {}, progress::percent, progress::note));
        try (Nodes nodes = connect(task, out)) {
            if (task.operation() == Operation.BACKUP) {
                createParent(Path.of(task.arguments().getFirst()));
            }
            int status = command(task, List.of()).run(nodes, out);
            if (status != 0) {
                throw new IOException("the operation ended with status " + status);
            }
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static void createParent(Path backup) throws ToolException {
        try {
            Files.createDirectories(backup.getParent());
        } catch (IOException failure) {
            throw ToolException.failed("cannot create " + backup.getParent(), failure);
        }
    }

    private static Nodes connect(Task task, PrintWriter out) throws ToolException {
        AccessOptions access = AccessOptions.of(
                ByteText.decode(task.login().user()),
                ByteText.decode(task.login().password()),
                task.encryption());
        return new Nodes(access, out);
    }

    /** The task's arguments come from a browser, so they are never read as options or argument files. */
    private static ClusterTool command(Task task, List<String> options) {
        ClusterTool tool = switch (task.operation()) {
            case REBALANCE -> new RebalanceCommand();
            case ADD_SHARD -> new AddShardCommand();
            case REMOVE_SHARD -> new RemoveShardCommand();
            case BACKUP -> new ClusterBackupCommand();
        };
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("--", task.seed()));
        arguments.addAll(task.arguments());
        new CommandLine(tool).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
        return tool;
    }
}

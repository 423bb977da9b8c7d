package dev.vedette.launcher.toolhost;

import dev.vedette.console.shards.ClusterTools;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.cluster.ClusterOperation;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs the commands of {@code vedette cluster} for the console. */
public final class ConsoleClusterTools implements ClusterTools {

    /** Instantiated by the service loader. */
    public ConsoleClusterTools() {}

    @Override
    public Preview preview(Task task) throws IOException {
        List<Transfer> transfers = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        try {
            operation(task)
                    .preview(
                            planned -> transfers.add(new Transfer(
                                    planned.source(),
                                    planned.target(),
                                    planned.slots(),
                                    planned.keys(),
                                    planned.ranges())),
                            notes::add);
            return new Preview(transfers, notes);
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public void run(Task task, Progress progress) throws IOException {
        try {
            int status = operation(task).run(progress::percent, progress::note);
            if (status != 0) {
                throw new IOException("the operation ended with status " + status);
            }
        } catch (ToolException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static ClusterOperation operation(Task task) {
        CredentialOptions credentials = CredentialOptions.of(
                ByteText.decode(task.login().user()),
                ByteText.decode(task.login().password()),
                task.encryption());
        return new ClusterOperation(task.operation().label(), task.seed(), task.arguments(), credentials);
    }
}

package dev.vedette.tools.transfer;

import dev.vedette.file.Directories;
import dev.vedette.file.FlushCopy;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.datafile.Timeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** {@code vedette restore --list} for the directory of a server or a node. */
final class RestorePoints {
    private RestorePoints() {}

    /** Prints the copies from before flushes, including those of a sharded node's servers. */
    static void list(Path directory, PrintWriter out) throws IOException, ToolException {
        CredentialOptions.require(
                Files.isDirectory(directory),
                "--list needs the directory of a node, or the target of a continuous backup");
        List<FlushCopy> copies = new ArrayList<>(FlushCopy.list(directory));
        for (Path entry : Directories.list(directory)) {
            copies.addAll(entry.getFileName().toString().startsWith("server-") ? FlushCopy.list(entry) : List.of());
        }
        copies.sort(Comparator.comparing(FlushCopy::time));
        for (FlushCopy copy : copies) {
            out.println("Flush at " + Timeline.format(copy.time().getEpochSecond()) + " of "
                    + Table.count(copy.keys(), "key") + ". The data before it: " + copy.directory());
        }
        out.println(
                copies.isEmpty()
                        ? directory + " has no data from before a flush, and no continuous backup."
                        : "Restore such a directory with --match '*' to keep the keys that were created since.");
    }
}

package dev.vedette.tools.transfer;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.destination.WriteMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that import and export share. */
public final class LiveOptions {

    @Option(
            names = "--follow",
            description = "Keep copying new writes. SIGINT or SIGTERM copies the remaining ones and finishes.")
    boolean follow;

    @Option(
            names = "--fence",
            description = "To finish, make the source refuse writes, copy the rest and compare both sides. The source"
                    + " stays fenced until you run the printed command.")
    private boolean fence;

    @Option(
            names = "--compare",
            description = "Refuse a target whose values cannot be read, even with --allow-incomplete.")
    private boolean compare;

    @Option(names = "--allow-unusable", description = "Continue even if Vedette cannot serve all of the source's data.")
    boolean allowsUnusable;

    @Option(
            names = "--count-as-replica",
            description =
                    "Continue even if the source counts this tool as a replica for min-replicas-to-write or WAIT.")
    boolean countsAsReplica;

    @Option(names = "--scan", description = "Copy with SCAN and DUMP. Default: only if the source forbids replication")
    boolean scan;

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "Neither copy nor compare the keys that match this glob pattern, as in KEYS. Repeatable.")
    List<String> excluded = new ArrayList<>();

    @Option(names = "--merge", description = "Allow a target that has keys. Keys of the same name are replaced.")
    private boolean merge;

    @Option(names = "--replace", description = "Allow a target that has keys. They are backed up, then deleted.")
    private boolean replace;

    @Option(
            names = "--spool-dir",
            paramLabel = "DIR",
            description =
                    "The directory that holds the source's snapshots until they are loaded. Default: the current one")
    Path spoolDirectory = Path.of(".");

    boolean fences() {
        return fence;
    }

    boolean demandsComparison() {
        return compare || fence;
    }

    WriteMode mode() throws ToolException {
        return WriteMode.of(merge, replace);
    }
}

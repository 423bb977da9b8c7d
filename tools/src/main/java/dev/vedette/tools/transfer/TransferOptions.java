package dev.vedette.tools.transfer;

import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.transfer.verify.Durability;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every transfer. */
public final class TransferOptions {

    @Option(names = "--dry-run", description = "Run only the checks, report all findings, and change nothing.")
    boolean dryRun;

    @Option(
            names = "--backup-dir",
            paramLabel = "DIR",
            description = "The directory for the backup of a running target's previous data. Default: the current one,"
                    + " if it is writable")
    @Nullable
    Path backupDirectory;

    @Option(
            names = "--no-backup",
            description = "Do not back up a running target first. A failure can then lose its data.")
    boolean noBackup;

    @Option(
            names = Durability.ALLOW_MEMORY_ONLY,
            description =
                    "Accept a running target without persistence, such as a cache. A restart then loses the data.")
    boolean allowsMemoryOnly;

    @Mixin
    final Completeness completeness = new Completeness();
}

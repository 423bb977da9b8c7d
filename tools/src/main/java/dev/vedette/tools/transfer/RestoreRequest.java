package dev.vedette.tools.transfer;

import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.BackupManifest;
import dev.vedette.tools.transfer.destination.WriteMode;
import java.util.List;

/**
 * The files to restore into a running deployment.
 *
 * @param confirmed false if the operator must confirm that data is replaced
 * @param allowPartial whether the backup of one shard may replace the data of other shards
 */
public record RestoreRequest(Loader loader, WriteMode mode, boolean confirmed, boolean allowPartial) {

    /** The help text of {@code --allow-partial}. */
    public static final String ALLOW_PARTIAL = "Let the backup of one shard replace the data of a whole cluster.";

    /** Provides the source as RDB files, during the Check step. */
    @FunctionalInterface
    public interface Loader {
        List<BackupManifest.Part> load() throws ToolException;
    }
}

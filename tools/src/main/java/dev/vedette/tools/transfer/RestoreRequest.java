package dev.vedette.tools.transfer;

import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.offline.RestoreSource;

/**
 * The files to restore into a running deployment.
 *
 * @param confirmed false if the operator must confirm that data is replaced
 * @param allowPartial whether the backup of one shard may replace the data of other shards
 */
public record RestoreRequest(RestoreSource source, WriteMode mode, boolean confirmed, boolean allowPartial) {

    /** The help text of {@code --allow-partial}. */
    public static final String ALLOW_PARTIAL = "Let the backup of one shard replace the data of a whole cluster.";
}

package dev.vedette.store.session;

import dev.vedette.bus.local.SnapshotContents;
import org.jspecify.annotations.Nullable;

/** The settings that a replica announced with REPLCONF before PSYNC. */
public final class ReplicaDetails {
    public int listeningPort;
    public @Nullable String announcedIp;
    public boolean eof;
    public boolean psync2;
    public boolean rdbOnly;
    public SnapshotContents contents = SnapshotContents.ALL;
}

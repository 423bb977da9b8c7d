package dev.vedette.store.state.session;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.wire.rdb.ServerVersion;
import org.jspecify.annotations.Nullable;

/** The settings that a replica announced with REPLCONF before PSYNC. */
public final class ReplicaDetails {
    public int listeningPort;
    public @Nullable String announcedIp;
    public boolean eof;
    public boolean psync2;
    public boolean rdbOnly;
    public SnapshotContents contents = SnapshotContents.ALL;
    /** The arguments of REPLCONF QUORUM, or null. */
    public @Nullable CopyIdentity identity;

    /** True after REPLCONF capa vedette. */
    public boolean vedette;
    /** The value of REPLCONF version, which only Valkey and Vedette send. */
    public @Nullable ServerVersion valkeyVersion;

    /** Returns the server version that the client announced, or null. */
    public @Nullable ServerVersion version() {
        return vedette ? ServerVersion.VEDETTE : valkeyVersion;
    }
}

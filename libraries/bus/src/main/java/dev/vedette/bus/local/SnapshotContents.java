package dev.vedette.bus.local;

/** The data included in a snapshot for a replica. The header with the replication ID and offset is always included. */
public enum SnapshotContents {
    /** All keys and all function libraries. */
    ALL,
    /** The same in the format of Valkey 9, which cannot read Redis's encoding of hash field TTLs. */
    ALL_FOR_VALKEY,
    /** The same as RESP commands, which a standby passes on in its own change stream. */
    ALL_AS_COMMANDS,
    /** Only the function libraries. */
    FUNCTIONS,
    /** No keys or libraries, for a client that needs only the stream. */
    NOTHING;

    /** Returns true if the snapshot includes the keys. */
    public boolean hasKeys() {
        return this != FUNCTIONS && this != NOTHING;
    }
}

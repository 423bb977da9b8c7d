package dev.vedette.bus.local;

/** The data included in a snapshot for a replica. The header with the replication ID and offset is always included. */
public enum SnapshotContents {
    /** All keys and all function libraries. */
    ALL,
    /** Only the function libraries. */
    FUNCTIONS,
    /** No keys or libraries, for a client that needs only the stream. */
    NOTHING
}

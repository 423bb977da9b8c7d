package dev.vedette.store.persistence.snapshot;

import dev.vedette.wire.rdb.RdbSink;
import java.io.IOException;

/**
 * The destination of a snapshot. Used by one worker thread. Its methods may block, and must fail if the thread is
 * interrupted.
 */
interface SnapshotSink extends RdbSink {

    /** Called before the first byte. */
    default void open() throws IOException {}

    /** Called after the last byte, to make the snapshot durable. */
    default void complete() throws IOException {}

    /** Undoes everything since {@link #open}, because the snapshot failed or was cancelled. */
    default void discard() {}

    /** Returns whether the worker may run at low CPU priority. False if a client is waiting for the snapshot. */
    default boolean canWait() {
        return false;
    }
}

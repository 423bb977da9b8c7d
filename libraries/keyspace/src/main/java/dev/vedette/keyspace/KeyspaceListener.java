package dev.vedette.keyspace;

import java.util.List;

/** Receives notifications of keyspace changes, on the thread that owns the keyspace. */
public interface KeyspaceListener {

    /** Ignores all notifications. Used while loading and in tests. */
    KeyspaceListener NONE = new KeyspaceListener() {};

    /**
     * Called after an expired key was removed.
     *
     * @param large whether its value counts in {@link Keyspace#largeValuesRemoved}
     */
    default void expired(Database database, byte[] key, boolean large) {}

    /**
     * Called after expired hash fields were removed.
     *
     * @param emptied whether the hash became empty and its key was removed too
     */
    default void fieldsExpired(Database database, byte[] key, List<byte[]> fields, boolean emptied) {}

    /** Called after a key was created, which may unblock a client. Not called when an existing key is overwritten. */
    default void added(Database database, Object entry) {}

    /** Called after an existing key was overwritten with a collection or a heap value. */
    default void replaced(Database database, Object entry) {}
}

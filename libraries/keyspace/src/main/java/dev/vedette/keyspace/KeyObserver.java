package dev.vedette.keyspace;

/**
 * Is notified before keys of a {@link Database} change, whatever the cause. It sees only changes in which the old or the new
 * value has an observed type. It may pin values, but must not call the database. Thread: the thread that owns the keyspace.
 */
public interface KeyObserver {

    boolean observes(ValueType type);

    /** Called before an entry of an observed type is or may be modified, overwritten or removed. The entry is valid only in this call. */
    void beforeChange(Object entry);

    /** Called before a value of an observed type is stored. If it replaces another one, {@link #beforeChange} has been called. */
    void beforeStore(byte[] key, int offset, int length);

    /** Called before the database is flushed, swapped, replaced or merged with another. */
    void beforeReplacement();
}

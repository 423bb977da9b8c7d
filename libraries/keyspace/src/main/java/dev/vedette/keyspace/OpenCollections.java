package dev.vedette.keyspace;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The packed collections of one database that the current command has looked up. While a collection is open, its value
 * object is authoritative and its cell may be stale. Repeated lookups of a key return the same object.
 */
final class OpenCollections {

    /** Maximum number of open collections. Further collections that a command writes become heap objects. */
    static final int OPEN_MAX = 8;

    static final class Handle {
        private final PackedCollection.Reader reader;
        private @Nullable PackableValue value;
        /** The collection's cell ID, or 0 if the key has since been removed or overwritten. */
        int cellId;

        long hash;
        boolean dirty;

        private Handle(PackableValue.Factory factory) {
            reader = new PackedCollection.Reader(factory);
        }

        PackableValue value() {
            return Objects.requireNonNull(value);
        }
    }

    private final PackableValue.@Nullable Factory factory;
    private final @Nullable Handle[] handles = new @Nullable Handle[OPEN_MAX];
    private int count;

    /** @param factory null to disable packing of collections */
    OpenCollections(PackableValue.@Nullable Factory factory) {
        this.factory = factory;
    }

    boolean isEnabled() {
        return factory != null;
    }

    PackableValue.Factory factory() {
        return Objects.requireNonNull(factory);
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean hasRoom() {
        return factory != null && count < OPEN_MAX;
    }

    @Nullable
    Handle find(int cellId) {
        for (int i = 0; i < count; i++) {
            Handle handle = handles[i];
            if (handle != null && handle.cellId == cellId) {
                return handle;
            }
        }
        return null;
    }

    /** Returns the cell's collection: the open instance if there is one, otherwise a new copy. */
    PackableValue value(int cellId, long address) {
        Handle handle = find(cellId);
        return handle != null ? handle.value() : PackedCollection.read(address, factory());
    }

    /** Opens the collection in a cell. Requires {@link #hasRoom}. */
    Handle open(long hash, int cellId, long address) {
        Handle handle = next();
        push(handle, hash, cellId, handle.reader.borrow(address));
        return handle;
    }

    /** Registers {@code value} as the content of a new cell, to be written at write-back. Requires {@link #hasRoom}. */
    void openNew(long hash, int cellId, PackableValue value) {
        Handle handle = next();
        push(handle, hash, cellId, value);
        handle.dirty = true;
    }

    private Handle next() {
        Handle handle = handles[count];
        if (handle == null) {
            handle = new Handle(factory());
            handles[count] = handle;
        }
        return handle;
    }

    @SuppressWarnings("ReferenceEquality")
    private void push(Handle handle, long hash, int cellId, PackableValue value) {
        // Usually the same object as last time; skipping the store avoids the GC write barrier.
        if (handle.value != value) {
            handle.value = value;
        }
        handle.hash = hash;
        handle.cellId = cellId;
        handle.dirty = false;
        count++;
    }

    /**
     * Records that an entry moved to cell {@code to}, or left its cell if that is 0. The value stays valid until the
     * command ends.
     */
    void moved(int cellId, int to) {
        Handle handle = find(cellId);
        if (handle != null) {
            handle.cellId = to;
        }
    }

    /** Returns the most recently opened collection. At least one must be open. */
    Handle last() {
        return Objects.requireNonNull(handles[count - 1]);
    }

    void closeLast() {
        Handle handle = last();
        PackableValue value = handle.value();
        if (!value.borrowed) {
            handle.reader.forget(value);
            handle.value = null;
        }
        count--;
    }
}

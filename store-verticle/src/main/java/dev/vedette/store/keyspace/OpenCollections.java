package dev.vedette.store.keyspace;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The packed collections of one database that the running command has looked up. While a collection is open, its value
 * object is the truth and its cell may be out of date; a key that is looked up twice gives the same object.
 */
final class OpenCollections {

    /** So many are open at once. A command on more keys gets ordinary objects for the rest. */
    static final int OPEN_MAX = 8;

    /** One open collection. */
    static final class Handle {
        private final PackedCollection.Reader reader;
        private @Nullable PackableValue value;
        /** Its cell; 0 when the key was removed or overwritten since. */
        int place;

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

    /** @param factory null when collections are not packed at all */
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
    Handle find(int place) {
        for (int i = 0; i < count; i++) {
            Handle handle = handles[i];
            if (handle != null && handle.place == place) {
                return handle;
            }
        }
        return null;
    }

    /** The collection in that cell: the open one, or else a copy. */
    PackableValue value(int place, long address) {
        Handle handle = find(place);
        return handle != null ? handle.value() : PackedCollection.read(address, factory());
    }

    /** Opens the collection in a cell; there must be room. */
    Handle open(long hash, int place, long address) {
        Handle handle = next();
        push(handle, hash, place, handle.reader.borrow(address));
        return handle;
    }

    /** Opens a cell whose content is still to be written from that value; there must be room. */
    void openNew(long hash, int place, PackableValue value) {
        Handle handle = next();
        push(handle, hash, place, value);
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

    private void push(Handle handle, long hash, int place, PackableValue value) {
        // Mostly the same object as last time, and storing a reference costs the collector's write barrier.
        if (handle.value != value) {
            handle.value = value;
        }
        handle.hash = hash;
        handle.place = place;
        handle.dirty = false;
        count++;
    }

    /** The cell's entry is in another cell from now on, or in none (0). The value stays valid for the command. */
    void moved(int place, int to) {
        Handle handle = find(place);
        if (handle != null) {
            handle.place = to;
        }
    }

    /** The one that was opened last; there must be one. */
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

package dev.vedette.store.type.stream;

import org.jspecify.annotations.Nullable;

/** Looks up entries by ID. Ascending IDs share one scan of each block. Adding or deleting an entry invalidates it. */
final class EntryFinder {

    private final StreamValue stream;
    /** At the first entry from the previous ID on, or null if there is none. */
    private @Nullable StreamCursor previous;

    EntryFinder(StreamValue stream) {
        this.stream = stream;
    }

    /** Returns a cursor at the entry, which is valid until the next call, or null if the entry does not exist. */
    @Nullable
    StreamCursor find(StreamId id) {
        StreamCursor cursor = previous;
        if (cursor == null || cursor.id().compareTo(id) >= 0 || cursor.blockNumber() != stream.blockOf(id)) {
            cursor = stream.cursor(id, StreamId.MAX, false);
        }
        while (cursor.next()) {
            int order = cursor.id().compareTo(id);
            if (order >= 0) {
                previous = cursor;
                return order == 0 ? cursor : null;
            }
        }
        previous = null;
        return null;
    }
}

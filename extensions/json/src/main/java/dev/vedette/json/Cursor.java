package dev.vedette.json;

import org.jspecify.annotations.Nullable;

/** Iterates over the elements of an array or the members of an object. Call {@link #next} before the first entry. */
sealed interface Cursor permits TextCursor, ChunkCursor {

    static Cursor of(Node container) {
        return before(container, 0);
    }

    /** Returns a cursor whose next entry is the one at this position. */
    static Cursor before(Node container, int position) {
        Cursor cursor =
                container instanceof Indexed indexed ? new ChunkCursor(indexed, position) : new TextCursor(container);
        cursor.skipUntil(position);
        return cursor;
    }

    /** Advances to the next entry. Returns false if there is none. */
    boolean next();

    /** Skips the entries before this position, within the current text or chunk. */
    void skipUntil(int position);

    /** Advances to the member with this name. Returns false if there is none. */
    boolean advanceTo(Packed name);

    int position();

    /** Returns the length of this entry, without a value that is a {@link Tree}. */
    int scannedBytes();

    /** Returns the name of an object's member. */
    Packed name();

    /** Like {@link #name}, but returns null in an array. */
    @Nullable
    Packed nameOrNull();

    Node value();
}

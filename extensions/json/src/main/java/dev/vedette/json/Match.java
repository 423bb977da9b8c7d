package dev.vedette.json;

import org.jspecify.annotations.Nullable;

/** A value that a path has selected, with its location in the document. */
final class Match {

    final @Nullable Match parent;
    /** The value's position among its parent's entries. */
    final int position;
    /** The number of containers around the value. */
    final int depth;

    final Node node;

    /** Whether {@link Query} has counted this object towards the limit on matches. */
    boolean counted;
    /** Caches the lookup of this location in an {@link Edit}. */
    Edit.@Nullable Target target;

    Match(@Nullable Match parent, int position, Node node) {
        this.parent = parent;
        this.position = position;
        this.depth = parent == null ? 0 : parent.depth + 1;
        this.node = node;
    }

    /** Returns a JSONPath that selects only this value. */
    String path() {
        if (parent == null) {
            return "$";
        }
        Cursor entry = Cursor.before(parent.node, position);
        entry.next();
        return Path.child(parent.path(), entry);
    }
}

package dev.vedette.store.type.sortedset;

import dev.vedette.store.type.table.Slice;

/** Iterates over a sorted set in ascending or descending order. Any write to the set invalidates it. */
public abstract class MemberCursor extends Slice {

    MemberCursor() {}

    /** Advances to the next member. Returns false at the end. */
    public abstract boolean next();

    public abstract double score();
}

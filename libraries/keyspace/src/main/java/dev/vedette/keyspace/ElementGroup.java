package dev.vedette.keyspace;

/**
 * The part of a large collection's hash table that one lookup touches, exposed for prefetching (see {@link
 * Database#prefetchSlots}).
 *
 * <p>Each step depends on data that the previous step loaded into the CPU cache. No step modifies anything, and the
 * prefetch methods return a value only to stop the JIT from eliminating their loads. This is a class because an
 * interface type check takes enough instructions to reduce the number of loads in flight.
 */
public abstract class ElementGroup {

    /** Prefetches this object's fields. */
    public abstract int prefetchFields();

    /** Prefetches the slot where a lookup of the hash starts. */
    public abstract int prefetchSlot(long hash);

    /** Returns the probable position of the element with this hash, for {@link #prefetchElement}. */
    public abstract int likelyPosition(long hash);

    /** Prefetches the element at the position. */
    public abstract int prefetchElement(int position);
}

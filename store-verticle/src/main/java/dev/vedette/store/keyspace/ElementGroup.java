package dev.vedette.store.keyspace;

/**
 * The part of a large collection's hash table that one search looks at, for reading ahead ({@link Database#warmSlots}).
 *
 * <p>Each step needs what the one before has brought into the processor's cache. None changes anything, and what a
 * {@code warm} method answers only keeps its reading from being optimized away.
 */
public interface ElementGroup {

    /** Reads the group's own fields. */
    int warmFields();

    /** Reads where the search for that hash begins. */
    int warmSlot(long hash);

    /** Where the element of that hash probably is, for {@link #warmElement}. */
    int likelyPlace(long hash);

    /** Reads the element at that place. */
    int warmElement(int place);
}

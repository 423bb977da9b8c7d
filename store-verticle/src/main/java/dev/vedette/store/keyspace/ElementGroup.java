package dev.vedette.store.keyspace;

/**
 * The part of a large collection's hash table that one search looks at, for reading ahead ({@link Database#warmSlots}).
 *
 * <p>Each step needs what the one before has brought into the processor's cache. None changes anything, and what a
 * {@code warm} method answers only keeps its reading from being optimized away. No interface: checking for one takes so
 * many instructions that few reads are under way at once.
 */
public abstract class ElementGroup {

    /** Reads the group's own fields. */
    public abstract int warmFields();

    /** Reads where the search for that hash begins. */
    public abstract int warmSlot(long hash);

    /** Where the element of that hash probably is, for {@link #warmElement}. */
    public abstract int likelyPlace(long hash);

    /** Reads the element at that place. */
    public abstract int warmElement(int place);
}

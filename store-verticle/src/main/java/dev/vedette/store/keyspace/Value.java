package dev.vedette.store.keyspace;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that is an object of its own: a collection (small ones only while they are used, see {@link PackableValue}), or a
 * string too large to be packed into a cell with its key (see {@link Entries}).
 *
 * <p>Mutable, owned by the event loop. Whoever changes a value has first asked the database for it by {@link
 * Database#lookupForWrite}, which is where a snapshot in progress takes its copy.
 */
public abstract class Value {

    /** The number of the newest snapshot that was shown this value; see {@link Keyspace#isHeld}. */
    long heldBySnapshot;

    /**
     * The value that takes this one's place in the keyspace when a change is about to come and a snapshot in progress
     * holds this one: the same content. This object is not changed any more, and other threads may be reading it with
     * the methods that show all of its elements.
     */
    public Value successor() {
        return copy();
    }

    /** Whether others read this object although no snapshot holds it, so that a change needs a {@link #successor}. */
    boolean isLent() {
        return false;
    }

    /** What TYPE answers. */
    public abstract ValueType type();

    /** What OBJECT ENCODING answers: the name that Redis 7.0 would give at this size, for clients and tests that ask. */
    public abstract String encoding();

    /** Number of elements (bytes for a string). A collection of size zero does not stay in the keyspace. */
    public abstract long size();

    /** Rough bytes on the heap, for MEMORY USAGE and used_memory; O(1) or sampled. */
    public abstract long memoryBytes();

    /** Gives back spare room, after loading and at rest. Content and encoding stay. */
    public void compact() {}

    /** Whether {@link #compact} should copy an array: until the next compaction of the heap, the old one stays beside it. */
    protected static boolean isWorthCopying(long usedBytes, long arrayBytes) {
        return arrayBytes - usedBytes > usedBytes >>> 3;
    }

    /** How many pieces of memory a C server would have to free one by one; 1 for a packed form. */
    public long pieces() {
        return 1;
    }

    /** When the first part that expires by itself (a field of a hash) does, or {@link Long#MAX_VALUE}. */
    public long partsExpireFrom() {
        return Long.MAX_VALUE;
    }

    /** Removes parts whose time has come, at most so many, and answers their names. */
    public List<byte[]> expireParts(long nowMillis, int max) {
        return List.of();
    }

    /** Whether elements are found by their hashes, and are too many to be in the processor's cache. */
    public boolean isWorthWarming() {
        return false;
    }

    /** Where an element of that hash ({@link KeyHash}) is looked for; null when the elements stand close together. */
    public @Nullable ElementGroup groupToWarm(long hash) {
        return null;
    }

    /** Reads where looking up an element of that hash begins; see {@link ElementGroup}. */
    public int warmSlot(long hash) {
        ElementGroup group = groupToWarm(hash);
        return group == null ? 0 : group.warmSlot(hash);
    }

    /** As {@link #warmSlot}, a step further: the element itself. */
    public int warmElement(long hash) {
        ElementGroup group = groupToWarm(hash);
        return group == null ? 0 : group.warmElement(group.likelyPlace(hash));
    }

    /** A value of its own with the same content in the same form. */
    public abstract Value copy();
}

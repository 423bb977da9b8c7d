package dev.vedette.keyspace;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A value represented as a heap object: a collection, or a string too large for a cell (see {@link Entries}). Small
 * collections are objects only while in use; see {@link PackableValue}.
 *
 * <p>Values are mutable and owned by the event loop. Code that modifies a value must obtain it through {@link
 * Database#lookupForWrite}, which performs copy-on-write for active snapshots.
 */
public abstract class Value {

    /** The number of the newest snapshot that captured this value; see {@link Keyspace#isHeld}. */
    long heldBySnapshot;

    /** Null until the value allocates a blob, and after its release. */
    @Nullable
    ValueMemory blobs;
    /** The number of keys and other holders; see {@link #retain}. */
    private short holders;

    private boolean lent;

    /** Returns the owner of this value's blobs. Only code that modifies the value may call this. */
    protected final ValueMemory memory() {
        if (blobs == null) {
            blobs = new ValueMemory();
        }
        return blobs;
    }

    /** Returns {@link ValueMemory#bytes}, or 0 if the value has no blobs. */
    public final long blobBytes() {
        return blobs == null ? 0 : blobs.bytes();
    }

    /** Returns an upper bound of the bytes that writes may still have to copy because of pinned readers. */
    public final long frozenBytes() {
        return blobs == null ? 0 : blobs.frozenBytes();
    }

    /** Takes over the blobs of the value that this one replaces. Call first in a {@link #successor} that shares blobs. */
    protected final void inheritMemory(Value predecessor) {
        blobs = predecessor.blobs;
    }

    /** Allocates this new value's blobs off-heap if the original's are; see {@link Keyspace#attach}. Call first in {@link #copy}. */
    protected final void allocateLike(Value original) {
        BlobHeap heap = original.heap();
        if (heap != null) {
            heap.attach(this);
        }
    }

    /**
     * Calls {@link #inheritMemory} for a successor, and otherwise {@link #allocateLike}. Returns the function that shares or copies each of
     * the original's blobs.
     */
    protected final UnaryOperator<Blob> beginCopyOf(Value original, boolean successor) {
        if (successor) {
            inheritMemory(original);
            return UnaryOperator.identity();
        }
        allocateLike(original);
        return blob -> memory().copyOf(blob, blob.length());
    }

    /** Keeps this object's content readable after the command ends. Meanwhile, writes go to a {@link #successor}. */
    public final ValueMemory.Pin pin() {
        lent = true;
        return memory().newPin();
    }

    /** Keeps a value that has no key alive and writable until {@link #release}, for example while it is being loaded. */
    public final void retain() {
        holders++;
    }

    /** Undoes {@link #retain}. Without a key or another holder, the value is freed when the command ends. */
    public final void release() {
        BlobHeap heap = heap();
        if (--holders == 0 && heap != null) {
            heap.releaseIfUnheld(this);
        }
    }

    /** Returns whether a stored value has a holder besides its key, such as the request that it arrived in. */
    final boolean hasOtherHolder() {
        return holders > 1;
    }

    /** Returns whether the value has blobs that no key, holder or reader needs. */
    final boolean isAbandoned() {
        return holders == 0 && blobs != null && !blobs.isPinned();
    }

    final void releaseIfUnheld() {
        if (holders == 0 && blobs != null) {
            blobs.release();
            blobs = null;
        }
    }

    private @Nullable BlobHeap heap() {
        return blobs == null ? null : blobs.heap();
    }

    /** Returns the {@link #successor}, which takes this value's place under its key. */
    final Value handOver() {
        Value next = successor();
        next.retain();
        if (next.blobs != blobs) {
            release();
        }
        return next;
    }

    /**
     * Returns a writable copy that replaces this value in the keyspace when a snapshot holds it (copy-on-write). This
     * object is never modified again, and other threads may be iterating over its elements.
     */
    public Value successor() {
        return copy();
    }

    /**
     * Returns whether a reader other than a snapshot references this object, so that a write needs a {@link
     * #successor}.
     */
    boolean isLent() {
        return lent && blobs != null && blobs.isPinned();
    }

    /** Called when a module value is stored under a key, also after a load or a rename. */
    protected void storedUnder(byte[] key) {}

    /** Returns the terms under which a module value's key is found. They may change only in {@link TermIndex#change}. */
    protected List<String> indexTerms() {
        return List.of();
    }

    /** Returns the kind of value. Every type beyond Redis's built-in ones is {@link ValueType#MODULE}. */
    public abstract ValueType type();

    /** Returns the name that TYPE reports. A module value must override this with its nine-character type name. */
    public String typeName() {
        return type().word();
    }

    /** Passes the content to the digest. Equal values must pass equal content, whatever their encoding. */
    public abstract void digest(ValueDigest digest);

    /** Returns the number of parts that {@link #digest} visits, approximately. */
    public long digestEffort() {
        return size();
    }

    /** Returns the name for OBJECT ENCODING: the encoding that Redis 7.0 would use for this value. */
    public abstract String encoding();

    /** Returns the number of elements, or of bytes for a string. Empty collections are removed from the keyspace. */
    public abstract long size();

    /** Returns the approximate heap size for MEMORY USAGE and used_memory. Must be O(1) or use sampling. */
    public abstract long memoryBytes();

    /**
     * Releases spare capacity without changing content or encoding. Called after loading and when the server is idle.
     */
    public void compact() {}

    /**
     * Returns whether {@link #compact} saves enough to justify a copy, given that the old array stays in memory until
     * the GC reclaims it.
     */
    protected static boolean isWorthCopying(long usedBytes, long arrayBytes) {
        return arrayBytes - usedBytes > usedBytes >>> 3;
    }

    /** Returns the number of allocations that Redis would have to free for this value; 1 for a packed encoding. */
    public long freeEffort() {
        return 1;
    }

    /** Returns the earliest expiry time of a hash field, or {@link Long#MAX_VALUE} if no field has a TTL. */
    public long nextFieldExpiryMillis() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the features of this value that Redis 7.0 lacks. A command that gives a stored value a new feature must
     * call {@link Database#noteFeature}, or {@link Database#scheduleFieldExpiry} for a field TTL.
     *
     * @param nowMillis state that has expired at this time does not count; 0 to count all state
     */
    public Set<ValueFeature> features(long nowMillis) {
        return Set.of();
    }

    /** Returns a read-only view that omits the expired hash fields. It is valid until this value is modified. */
    protected Value withoutExpiredFields(long nowMillis) {
        return this;
    }

    /** Returns {@link #withoutExpiredFields}, such that a pin on the view also protects this value. */
    final Value unexpiredView(long nowMillis) {
        Value view = withoutExpiredFields(nowMillis);
        view.blobs = memory();
        lent = true;
        return view;
    }

    /** Removes up to {@code max} expired hash fields and returns their names. */
    public List<byte[]> expireFields(long nowMillis, int max) {
        return List.of();
    }

    /** Returns whether the value is a hash table too large to stay in the CPU cache. */
    public boolean isWorthPrefetching() {
        return false;
    }

    /**
     * Returns the group to prefetch for an element's hash ({@link KeyHash}), or null if the elements are stored
     * contiguously.
     */
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        return null;
    }

    /** The step after {@link ElementGroup#prefetchElement}: prefetches content that the element only refers to. */
    public int prefetchReferenced(ElementGroup group, int position) {
        return 0;
    }

    /** Returns an independent copy with the same content and encoding. It must share no {@link Blob} with this value. */
    public abstract Value copy();
}

package dev.vedette.store.type.list;

import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * A Redis list, stored as a deque of {@link ListChunk}s.
 *
 * <pre>
 *   one chunk            several chunks
 *   only -> [e e e  ]    ring -> | 2 | 3 |   | 0 | 1 |     chunk i is ring[head + i, modulo the ring's length]
 *                                              ^ head
 * </pre>
 *
 * <p>Push and pop at either end take amortized O(1) time. A chunk keeps spare capacity at the end that receives pushes,
 * and a new chunk is started when it reaches list-max-listpack-size. Indexing, insertion and removal in the middle are
 * linear in the number of chunks plus the elements of the target chunk. An element larger than the limit gets its own
 * chunk.
 *
 * <p>An element's position is its chunk index and byte offset. Positions are valid until the next write.
 */
public final class ListValue extends PackableValue {

    /** Maximum chunk size when list-max-listpack-size limits only the element count. */
    private static final int CHUNK_BYTES_MAX = 8192;

    private static final int FIRST_CHUNK_BYTES = 32;
    private static final int CHUNKS_SAMPLED = 64;

    /**
     * A new chunk gets this many bytes per existing chunk. The two end chunks are half empty on average, so full-size
     * chunks would double the memory of a list of a few kilobytes.
     */
    private static final int CHUNK_BYTES_STEP = 128;

    private static final int SMALL_CHUNK_BYTES = 1024;
    /** A list with more chunks is never packed into a cell. */
    private static final int PACKED_CHUNKS_MAX = 8;

    /** The lowest list-max-listpack-size. The packed format byte stores the limit relative to this value. */
    private static final int LIMIT_MIN = -5;

    /** The chunk if there is exactly one, otherwise {@link ListChunk#NONE}. */
    private byte[] only = ListChunk.NONE;

    private byte @Nullable [][] ring;
    private int head;
    private int chunkCount;
    private long size;
    /** The value of list-max-listpack-size when the list was created. */
    private int limit;

    /**
     * Creates an empty list.
     *
     * @param listMaxListpackSize -1 to -5 for 4, 8, 16, 32 or 64 KiB per chunk, or a positive number of elements per
     *     chunk
     */
    public ListValue(int listMaxListpackSize) {
        limit = Math.max(LIMIT_MIN, listMaxListpackSize);
    }

    private ListValue(ListValue other) {
        limit = other.limit;
        only = other.only;
        byte[][] otherRing = other.ring;
        ring = otherRing == null ? null : otherRing.clone();
        head = other.head;
        chunkCount = other.chunkCount;
        size = other.size;
    }

    @Override
    public ValueType type() {
        return ValueType.LIST;
    }

    @Override
    public String encoding() {
        return "quicklist";
    }

    @Override
    public long freeEffort() {
        return chunkCount;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long memoryBytes() {
        byte[][] r = ring;
        long bytes = 48 + (r == null ? 0 : 16 + 4L * r.length);
        int sampled = Math.min(chunkCount, CHUNKS_SAMPLED);
        long chunkBytes = 0;
        for (int i = 0; i < sampled; i++) {
            chunkBytes += (12L + chunk((int) ((long) i * chunkCount / sampled)).length + 7) & ~7L;
        }
        return bytes + (sampled == 0 ? 0 : chunkBytes * chunkCount / sampled);
    }

    /**
     * Returns a copy in time linear in the number of chunks, which are shared copy-on-write. Another thread may read
     * the copy while this list is modified.
     */
    @Override
    public ListValue copy() {
        detach();
        for (int i = 0; i < chunkCount; i++) {
            ListChunk.share(chunk(i));
        }
        return new ListValue(this);
    }

    /** Returns the number of chunks. */
    public int chunks() {
        return chunkCount;
    }

    /** Returns the total size of the chunks, including spare capacity. */
    public long chunkBytes() {
        long bytes = 0;
        for (int i = 0; i < chunkCount; i++) {
            bytes += chunk(i).length;
        }
        return bytes;
    }

    @Override
    public void compact() {
        for (int i = 0; i < chunkCount; i++) {
            trim(i);
        }
    }

    // ------------------------------------------------------------------ head and tail

    /** Adds an element at the head. */
    public void pushFirst(byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        byte[] chunk = chunkCount == 0 ? ListChunk.NONE : chunk(0);
        if (chunkCount > 0 && admits(chunk, need)) {
            chunk = ListChunk.isShared(chunk) ? unshare(0) : chunk;
            if (ListChunk.start(chunk) - ListChunk.HEADER_BYTES < need) {
                chunk = withRoom(0, chunk, need, true);
            }
        } else {
            chunk = ListChunk.NONE;
        }
        if (chunk.length == 0) {
            int capacity = newCapacity(need, 0);
            chunk = ListChunk.allocate(capacity, capacity);
            if (chunkCount > 1) {
                trim(0);
            }
            insertChunk(0, chunk);
        }
        int start = ListChunk.start(chunk) - need;
        ListChunk.write(chunk, start, array, offset, length);
        ListChunk.set(chunk, start, ListChunk.end(chunk), ListChunk.count(chunk) + 1);
        size++;
    }

    /** Adds an element at the tail. */
    public void pushLast(byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        int last = chunkCount - 1;
        byte[] chunk = last < 0 ? ListChunk.NONE : chunk(last);
        if (last >= 0 && admits(chunk, need)) {
            chunk = ListChunk.isShared(chunk) ? unshare(last) : chunk;
            if (chunk.length - ListChunk.end(chunk) < need) {
                chunk = withRoom(last, chunk, need, false);
            }
        } else {
            chunk = ListChunk.NONE;
        }
        if (chunk.length == 0) {
            chunk = ListChunk.allocate(newCapacity(need, last), 0);
            if (chunkCount > 1) {
                trim(last);
            }
            insertChunk(chunkCount, chunk);
        }
        int end = ListChunk.end(chunk);
        ListChunk.write(chunk, end, array, offset, length);
        ListChunk.set(chunk, ListChunk.start(chunk), end + need, ListChunk.count(chunk) + 1);
        size++;
    }

    /** Returns the array that holds the element at one end, at {@link #offset(Side)}, for {@link #length(Side)} bytes. */
    byte[] array(Side side) {
        return chunk(side == Side.LEFT ? 0 : chunkCount - 1);
    }

    int offset(Side side) {
        return ListChunk.offset(array(side), position(side));
    }

    int length(Side side) {
        return ListChunk.length(array(side), position(side));
    }

    private int position(Side side) {
        byte[] chunk = array(side);
        return side == Side.LEFT ? ListChunk.start(chunk) : ListChunk.previous(chunk, ListChunk.end(chunk));
    }

    /** Removes up to the given number of elements from the head. */
    public void removeFirst(long elements) {
        long left = Math.min(elements, size);
        while (left > 0) {
            byte[] chunk = chunk(0);
            int count = ListChunk.count(chunk);
            if (count <= left) {
                left -= count;
                size -= count;
                removeChunk(0);
            } else {
                chunk = ListChunk.isShared(chunk) ? unshare(0) : chunk;
                ListChunk.set(chunk, ListChunk.seek(chunk, (int) left), ListChunk.end(chunk), count - (int) left);
                size -= left;
                left = 0;
                shrinkOnly();
            }
        }
    }

    /** Removes up to the given number of elements from the tail. */
    public void removeLast(long elements) {
        long left = Math.min(elements, size);
        while (left > 0) {
            int last = chunkCount - 1;
            byte[] chunk = chunk(last);
            int count = ListChunk.count(chunk);
            if (count <= left) {
                left -= count;
                size -= count;
                removeChunk(last);
            } else {
                chunk = ListChunk.isShared(chunk) ? unshare(last) : chunk;
                ListChunk.set(
                        chunk, ListChunk.start(chunk), ListChunk.seek(chunk, count - (int) left), count - (int) left);
                size -= left;
                left = 0;
                shrinkOnly();
            }
        }
    }

    // ------------------------------------------------------------------ iteration

    /** Iterates over the elements in one direction. The list must not be modified during the iteration. */
    public static final class Cursor {
        private final ListValue list;
        private final boolean backward;
        private int chunkIndex;
        private byte[] chunk;
        /** The start offset of the next element, or its end offset when iterating backwards. */
        private int nextAt;
        /** The offset of the current element. */
        private int at;

        private Cursor(ListValue list, int chunkIndex, int nextAt, boolean backward) {
            this.list = list;
            this.chunkIndex = chunkIndex;
            this.chunk = chunkIndex < list.chunkCount && chunkIndex >= 0 ? list.chunk(chunkIndex) : ListChunk.NONE;
            this.nextAt = nextAt;
            this.backward = backward;
        }

        /** Advances to the next element. Returns false at the end. */
        public boolean next() {
            if (chunk.length == 0) {
                return false;
            }
            if (backward) {
                if (nextAt == ListChunk.start(chunk)) {
                    if (chunkIndex == 0) {
                        return false;
                    }
                    chunk = list.chunk(--chunkIndex);
                    nextAt = ListChunk.end(chunk);
                }
                at = ListChunk.previous(chunk, nextAt);
                nextAt = at;
            } else {
                if (nextAt == ListChunk.end(chunk)) {
                    if (chunkIndex + 1 == list.chunkCount) {
                        return false;
                    }
                    chunk = list.chunk(++chunkIndex);
                    nextAt = ListChunk.start(chunk);
                }
                at = nextAt;
                nextAt = ListChunk.next(chunk, at);
            }
            return true;
        }

        /** Returns the array that holds the current element at {@link #offset}, for {@link #length} bytes. */
        public byte[] array() {
            return chunk;
        }

        /** See {@link #array}. */
        public int offset() {
            return ListChunk.offset(chunk, at);
        }

        /** See {@link #array}. */
        public int length() {
            return ListChunk.length(chunk, at);
        }

        /** Returns whether the current element equals the given bytes. */
        public boolean same(byte[] other, int offset, int length) {
            return ListChunk.same(chunk, at, other, offset, length);
        }
    }

    /** Returns a cursor that iterates from the index (0 to size - 1) to the tail. */
    public Cursor forward(long index) {
        if (index >= size) {
            return new Cursor(this, chunkCount, 0, false);
        }
        long position = index == 0 ? 0 : locate(index);
        int chunkIndex = (int) (position >>> 32);
        return new Cursor(this, chunkIndex, ListChunk.seek(chunk(chunkIndex), (int) position), false);
    }

    /** Returns a cursor that iterates from the index (0 to size - 1) to the head. */
    public Cursor backward(long index) {
        if (index < 0 || index >= size) {
            return new Cursor(this, -1, 0, true);
        }
        long position = locate(index);
        int chunkIndex = (int) (position >>> 32);
        byte[] chunk = chunk(chunkIndex);
        int at = ListChunk.seek(chunk, (int) position);
        return new Cursor(this, chunkIndex, ListChunk.next(chunk, at), true);
    }

    /** Returns the element's chunk index in the high 32 bits, and its index within the chunk in the low 32 bits. */
    private long locate(long index) {
        if (index < size >>> 1) {
            long left = index;
            int i = 0;
            for (int count = ListChunk.count(chunk(0)); left >= count; count = ListChunk.count(chunk(i))) {
                left -= count;
                i++;
            }
            return (long) i << 32 | left;
        }
        int i = chunkCount - 1;
        long from = size - ListChunk.count(chunk(i));
        while (index < from) {
            from -= ListChunk.count(chunk(--i));
        }
        return (long) i << 32 | index - from;
    }

    // ------------------------------------------------------------------ writing in the middle

    /** Replaces the element at the index (0 to size - 1). */
    public void set(long index, byte[] array, int offset, int length) {
        long position = locate(index);
        int chunkIndex = (int) (position >>> 32);
        byte[] chunk = chunk(chunkIndex);
        chunk = ListChunk.isShared(chunk) ? unshare(chunkIndex) : chunk;
        int at = ListChunk.seek(chunk, (int) position);
        if (ListChunk.length(chunk, at) == length) {
            System.arraycopy(array, offset, chunk, ListChunk.offset(chunk, at), length);
            return;
        }
        if (ListChunk.count(chunk) == 1) {
            setChunk(chunkIndex, single(array, offset, length));
            return;
        }
        int distance = at - ListChunk.start(chunk);
        ListChunk.cut(chunk, at, ListChunk.next(chunk, at), 1);
        size--;
        insertAt(chunkIndex, ListChunk.start(chunk) + distance, array, offset, length);
    }

    /**
     * Inserts an element before or after the first occurrence of the pivot (LINSERT).
     *
     * @return false if the pivot is not found
     */
    public boolean insert(
            boolean before, byte[] pivot, int pivotOffset, int pivotLength, byte[] array, int offset, int length) {
        Cursor cursor = forward(0);
        while (cursor.next()) {
            if (cursor.same(pivot, pivotOffset, pivotLength)) {
                insertAt(cursor.chunkIndex, before ? cursor.at : cursor.nextAt, array, offset, length);
                return true;
            }
        }
        return false;
    }

    /**
     * Removes elements equal to the given bytes, starting from the head or the tail (LREM).
     *
     * @param max the maximum number to remove, at least 1
     * @return the number removed
     */
    public long removeEqual(byte[] array, int offset, int length, long max, boolean fromTail) {
        long removed = 0;
        int step = fromTail ? -1 : 1;
        for (int i = fromTail ? chunkCount - 1 : 0; i >= 0 && i < chunkCount && removed < max; i += step) {
            byte[] chunk = chunk(i);
            int matches = countEqual(chunk, array, offset, length);
            if (matches > 0) {
                int take = (int) Math.min(matches, max - removed);
                removed += take;
                if (take == ListChunk.count(chunk)) {
                    setChunk(i, ListChunk.NONE);
                } else {
                    chunk = ListChunk.isShared(chunk) ? unshare(i) : chunk;
                    dropEqual(chunk, array, offset, length, fromTail ? matches - take : 0, take);
                }
            }
        }
        if (removed > 0) {
            size -= removed;
            rebuild();
        }
        return removed;
    }

    private static int countEqual(byte[] chunk, byte[] array, int offset, int length) {
        int matches = 0;
        int end = ListChunk.end(chunk);
        for (int at = ListChunk.start(chunk); at < end; at = ListChunk.next(chunk, at)) {
            if (ListChunk.same(chunk, at, array, offset, length)) {
                matches++;
            }
        }
        return matches;
    }

    /** Skips {@code skip} matches, then removes {@code take} matches, compacting the chunk in a single pass. */
    private static void dropEqual(byte[] chunk, byte[] array, int offset, int length, int skip, int take) {
        int end = ListChunk.end(chunk);
        int to = ListChunk.start(chunk);
        int seen = 0;
        int at = to;
        while (at < end) {
            int next = ListChunk.next(chunk, at);
            boolean match = seen < skip + take && ListChunk.same(chunk, at, array, offset, length);
            if (match) {
                seen++;
            }
            if (!match || seen <= skip) {
                if (to != at) {
                    System.arraycopy(chunk, at, chunk, to, next - at);
                }
                to += next - at;
            }
            at = next;
        }
        ListChunk.set(chunk, ListChunk.start(chunk), to, ListChunk.count(chunk) - take);
    }

    /** Drops empty chunks, and merges adjacent chunks that together fill at most half a chunk. */
    private void rebuild() {
        int capacity = Integer.highestOneBit(Math.max(4, chunkCount - 1)) * 2;
        byte[][] kept = new byte[capacity][];
        int count = 0;
        for (int i = 0; i < chunkCount; i++) {
            byte[] chunk = chunk(i);
            if (chunk.length == 0) {
                continue;
            }
            byte[] joined = count == 0 ? ListChunk.NONE : joined(kept[count - 1], chunk);
            if (joined.length == 0) {
                kept[count++] = chunk;
            } else {
                kept[count - 1] = joined;
            }
        }
        chunkCount = count;
        head = 0;
        only = count == 1 ? kept[0] : ListChunk.NONE;
        ring = count > 1 ? kept : null;
    }

    /** Returns the two chunks merged into one, or an empty array if they are too large. */
    private byte[] joined(byte[] left, byte[] right) {
        int leftUsed = ListChunk.used(left);
        int rightUsed = ListChunk.used(right);
        int count = ListChunk.count(left) + ListChunk.count(right);
        if ((long) leftUsed + rightUsed > chunkBytesMax() >>> 1 || count > chunkElementsMax()) {
            return ListChunk.NONE;
        }
        byte[] both = ListChunk.allocate(leftUsed + rightUsed, 0);
        System.arraycopy(left, ListChunk.start(left), both, ListChunk.HEADER_BYTES, leftUsed);
        System.arraycopy(right, ListChunk.start(right), both, ListChunk.HEADER_BYTES + leftUsed, rightUsed);
        ListChunk.set(both, ListChunk.HEADER_BYTES, both.length, count);
        return both;
    }

    /** Inserts an element at a byte offset in the chunk, between its start and end inclusive. */
    private void insertAt(int chunkIndex, int position, byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        byte[] chunk = chunk(chunkIndex);
        chunk = ListChunk.isShared(chunk) ? unshare(chunkIndex) : chunk;
        if (admits(chunk, need)) {
            insertWithin(chunkIndex, chunk, position, need, array, offset, length);
        } else {
            int start = ListChunk.start(chunk);
            int end = ListChunk.end(chunk);
            if (position == start || position == end) {
                insertChunk(position == start ? chunkIndex : chunkIndex + 1, single(array, offset, length));
            } else {
                // Split the chunk. The element joins the left half if it fits, and otherwise gets its own chunk in
                // between.
                int left = 0;
                for (int at = start; at < position; at = ListChunk.next(chunk, at)) {
                    left++;
                }
                byte[] right = ListChunk.slice(chunk, position, end, ListChunk.count(chunk) - left);
                setChunk(chunkIndex, ListChunk.slice(chunk, start, position, left));
                insertChunk(chunkIndex + 1, right);
                byte[] leftChunk = chunk(chunkIndex);
                if (admits(leftChunk, need)) {
                    insertWithin(chunkIndex, leftChunk, ListChunk.end(leftChunk), need, array, offset, length);
                } else {
                    insertChunk(chunkIndex + 1, single(array, offset, length));
                }
            }
        }
        size++;
    }

    private void insertWithin(
            int chunkIndex, byte[] chunk, int position, int need, byte[] array, int offset, int length) {
        int start = ListChunk.start(chunk);
        int end = ListChunk.end(chunk);
        int count = ListChunk.count(chunk) + 1;
        boolean roomBefore = start - ListChunk.HEADER_BYTES >= need;
        boolean roomAfter = chunk.length - end >= need;
        if (roomBefore && (!roomAfter || position - start < end - position)) {
            System.arraycopy(chunk, start, chunk, start - need, position - start);
            ListChunk.write(chunk, position - need, array, offset, length);
            ListChunk.set(chunk, start - need, end, count);
        } else if (roomAfter) {
            System.arraycopy(chunk, position, chunk, position + need, end - position);
            ListChunk.write(chunk, position, array, offset, length);
            ListChunk.set(chunk, start, end + need, count);
        } else {
            int used = end - start;
            byte[] larger = ListChunk.allocate(grownCapacity(used, need), 0);
            int to = ListChunk.HEADER_BYTES;
            System.arraycopy(chunk, start, larger, to, position - start);
            ListChunk.write(larger, to + position - start, array, offset, length);
            System.arraycopy(chunk, position, larger, to + position - start + need, end - position);
            ListChunk.set(larger, to, to + used + need, count);
            setChunk(chunkIndex, larger);
        }
    }

    private static byte[] single(byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        byte[] chunk = ListChunk.allocate(need, 0);
        ListChunk.write(chunk, ListChunk.HEADER_BYTES, array, offset, length);
        ListChunk.set(chunk, ListChunk.HEADER_BYTES, ListChunk.HEADER_BYTES + need, 1);
        return chunk;
    }

    // ------------------------------------------------------------------ capacity

    private int chunkBytesMax() {
        return limit < 0 ? 2048 << -limit : CHUNK_BYTES_MAX;
    }

    private int chunkElementsMax() {
        return limit < 0 ? Integer.MAX_VALUE : Math.max(1, limit);
    }

    private boolean admits(byte[] chunk, int need) {
        return (long) ListChunk.used(chunk) + need <= chunkBytesMax() && ListChunk.count(chunk) < chunkElementsMax();
    }

    /** Returns the capacity for a new chunk next to the given one. */
    private int newCapacity(int need, int neighbour) {
        if (chunkCount == 0) {
            return Math.max(need, Math.min(FIRST_CHUNK_BYTES, chunkBytesMax()));
        }
        byte[] beside = chunk(neighbour);
        long wanted = ListChunk.count(beside) >= chunkElementsMax()
                ? ListChunk.used(beside)
                : Math.max(SMALL_CHUNK_BYTES, (long) CHUNK_BYTES_STEP * chunkCount);
        int capacity = (int) Math.min(chunkBytesMax(), wanted);
        // Elements often have equal lengths; rounding down to a multiple then wastes no space.
        return Math.max(need, capacity - capacity % need);
    }

    private int grownCapacity(int used, int need) {
        return Math.max(used + need, Math.min(chunkBytesMax(), (used + need) * 2));
    }

    /**
     * Makes space for {@code need} bytes at one end of a chunk that is below its size limit. Shifts the elements in
     * place if there is enough spare capacity to justify the move, and otherwise grows the array.
     *
     * @return the chunk, or an empty array if the caller should start a new chunk instead
     */
    private byte[] withRoom(int chunkIndex, byte[] chunk, int need, boolean atStart) {
        int used = ListChunk.used(chunk);
        int capacity = chunk.length - ListChunk.HEADER_BYTES;
        int slack = capacity - used;
        boolean full = capacity >= (chunkCount == 1 ? PACKED_BYTES_MAX / 2 : SMALL_CHUNK_BYTES / 2);
        if (slack - (slack >>> 2) >= need && slack >= (full ? used >>> 2 : used >>> 1)) {
            // Leave some space at the other end, so that alternating head and tail pushes do not shift the elements
            // every time.
            int other = slack >>> 2;
            return ListChunk.moved(chunk, capacity, atStart ? slack - other : other);
        }
        if (full) {
            return ListChunk.NONE;
        }
        int larger = grownCapacity(used, need);
        byte[] moved = ListChunk.moved(chunk, larger, atStart ? larger - used : 0);
        setChunk(chunkIndex, moved);
        return moved;
    }

    /** Releases the chunk's spare capacity if the saving justifies a copy. */
    private void trim(int chunkIndex) {
        byte[] chunk = chunk(chunkIndex);
        int used = ListChunk.used(chunk);
        int capacity = chunk.length - ListChunk.HEADER_BYTES;
        if (capacity - used > 8 && isWorthCopying(used, capacity)) {
            setChunk(
                    chunkIndex,
                    ListChunk.slice(chunk, ListChunk.start(chunk), ListChunk.end(chunk), ListChunk.count(chunk)));
        }
    }

    /** Shrinks the array of a single-chunk list that has become mostly empty. */
    private void shrinkOnly() {
        if (chunkCount == 1 && !isBorrowed()) {
            byte[] chunk = chunk(0);
            int used = ListChunk.used(chunk);
            int capacity = chunk.length - ListChunk.HEADER_BYTES;
            if (capacity > 4 * FIRST_CHUNK_BYTES && used < capacity >>> 3) {
                int smaller = Math.max(FIRST_CHUNK_BYTES, used * 2);
                // The chunk was just modified, so it has no SHARED flag to preserve.
                setChunk(0, ListChunk.moved(chunk, smaller, smaller - used >>> 1));
            }
        }
    }

    private byte[] unshare(int chunkIndex) {
        byte[] own = ListChunk.unshared(chunk(chunkIndex));
        setChunk(chunkIndex, own);
        return own;
    }

    // ------------------------------------------------------------------ the ring

    private byte[] chunk(int index) {
        byte[][] r = ring;
        return r == null ? only : r[head + index & r.length - 1];
    }

    private void setChunk(int index, byte[] chunk) {
        byte[][] r = ring;
        if (r == null) {
            only = chunk;
        } else {
            r[head + index & r.length - 1] = chunk;
        }
    }

    private void insertChunk(int index, byte[] chunk) {
        if (chunkCount == 0) {
            only = chunk;
            chunkCount = 1;
            return;
        }
        byte[][] r = ring;
        if (r == null) {
            r = new byte[4][];
            r[0] = only;
            only = ListChunk.NONE;
            head = 0;
            ring = r;
        } else if (chunkCount == r.length) {
            byte[][] larger = new byte[r.length * 2][];
            for (int i = 0; i < chunkCount; i++) {
                larger[i] = chunk(i);
            }
            r = larger;
            head = 0;
            ring = r;
        }
        int mask = r.length - 1;
        if (index < chunkCount >>> 1) {
            head = head - 1 & mask;
            for (int i = 0; i < index; i++) {
                r[head + i & mask] = r[head + i + 1 & mask];
            }
        } else {
            for (int i = chunkCount; i > index; i--) {
                r[head + i & mask] = r[head + i - 1 & mask];
            }
        }
        r[head + index & mask] = chunk;
        chunkCount++;
    }

    private void removeChunk(int index) {
        byte[][] r = ring;
        chunkCount--;
        if (r == null) {
            only = ListChunk.NONE;
            return;
        }
        int mask = r.length - 1;
        if (index < chunkCount >>> 1) {
            for (int i = index; i > 0; i--) {
                r[head + i & mask] = r[head + i - 1 & mask];
            }
            r[head] = ListChunk.NONE;
            head = head + 1 & mask;
        } else {
            for (int i = index; i < chunkCount; i++) {
                r[head + i & mask] = r[head + i + 1 & mask];
            }
            r[head + chunkCount & mask] = ListChunk.NONE;
        }
        if (chunkCount == 1) {
            only = r[head];
            ring = null;
            head = 0;
        } else if (r.length > 16 && chunkCount < r.length >>> 3) {
            byte[][] smaller = new byte[r.length >>> 2][];
            for (int i = 0; i < chunkCount; i++) {
                smaller[i] = chunk(i);
            }
            head = 0;
            ring = smaller;
        }
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        if (chunkCount > PACKED_CHUNKS_MAX || size > chunkElementsMax() || limit > LIMIT_MIN + 0xff) {
            return NOT_PACKED;
        }
        long bytes = 0;
        for (int i = 0; i < chunkCount; i++) {
            bytes += ListChunk.used(chunk(i));
        }
        return (int) Math.min(bytes, NOT_PACKED);
    }

    @Override
    protected byte[] packedArray() {
        if (chunkCount > 1) {
            byte[] all = ListChunk.allocate(packedBytes(), 0);
            int end = ListChunk.HEADER_BYTES;
            for (int i = 0; i < chunkCount; i++) {
                byte[] chunk = chunk(i);
                System.arraycopy(chunk, ListChunk.start(chunk), all, end, ListChunk.used(chunk));
                end += ListChunk.used(chunk);
            }
            ListChunk.set(all, ListChunk.HEADER_BYTES, end, (int) size);
            setOnly(all);
        }
        return only;
    }

    private void setOnly(byte[] chunk) {
        if (only != chunk) {
            only = chunk;
        }
        ring = null;
        head = 0;
        chunkCount = chunk.length == 0 ? 0 : 1;
    }

    @Override
    protected int packedOffset() {
        return chunkCount == 0 ? 0 : ListChunk.start(only);
    }

    @Override
    protected int packedFormat() {
        return limit - LIMIT_MIN;
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        limit = format + LIMIT_MIN;
        size = elements;
        setOnly(elements == 0 ? ListChunk.NONE : array);
        return ListChunk.format(array, bytes, elements);
    }

    @Override
    protected void leaveBuffer() {
        for (int i = 0; i < chunkCount; i++) {
            byte[] chunk = chunk(i);
            if (chunk.length == BUFFER_BYTES) {
                setChunk(
                        i,
                        ListChunk.slice(chunk, ListChunk.start(chunk), ListChunk.end(chunk), ListChunk.count(chunk)));
            }
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        for (Cursor at = forward(0); at.next(); ) {
            digest.ordered(at.array(), at.offset(), at.length());
        }
    }
}

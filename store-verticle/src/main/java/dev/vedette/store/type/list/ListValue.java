package dev.vedette.store.type.list;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.BlobCollection;
import dev.vedette.store.type.table.Slice;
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
public final class ListValue extends BlobCollection {

    /** Maximum chunk size when list-max-listpack-size limits only the element count. */
    private static final int CHUNK_BYTES_MAX = 8192;

    private static final int FIRST_CHUNK_BYTES = 32;
    /** A chunk doubles up to this size, and then grows in smaller steps. */
    private static final int DOUBLED_BYTES_MAX = 1024;

    private static final int OBJECT_BYTES = 56;
    /** A list with more chunks is never packed into a cell. */
    private static final int PACKED_CHUNKS_MAX = 8;

    /** The lowest list-max-listpack-size. The packed format byte stores the limit relative to this value. */
    private static final int LIMIT_MIN = -5;

    /** The chunk if there is exactly one, otherwise {@link ListChunk#NONE}. No other chunk is ever a {@linkplain Blob#wrap wrapper}. */
    private ListChunk only = ListChunk.NONE;

    private ListChunk @Nullable [] ring;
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
        long wrapped = isWrapped() ? wrapperBytes(only.blob()) : 0;
        return OBJECT_BYTES
                        + (ring == null ? 0 : 4L * ring.length)
                        + (long) ListChunk.OBJECT_BYTES * chunkCount
                        + wrapped
                        + blobBytes()
                        + 7
                & ~7L;
    }

    @Override
    public ListValue copy() {
        ListValue copy = new ListValue(limit);
        copy.allocateLike(this);
        for (int i = 0; i < chunkCount; i++) {
            ListChunk chunk = copy.newChunk(chunk(i).used(), 0, chunkCount == 1);
            chunk.append(chunk(i));
            copy.insertChunk(i, chunk);
        }
        copy.size = size;
        return copy;
    }

    @Override
    public ListValue successor() {
        if (isWrapped()) {
            return copy();
        }
        ListValue next = new ListValue(limit);
        next.inheritMemory(this);
        next.only = only;
        next.ring = ring == null ? null : ring.clone();
        next.head = head;
        next.chunkCount = chunkCount;
        next.size = size;
        return next;
    }

    /** Returns the number of chunks. */
    public int chunks() {
        return chunkCount;
    }

    /** Returns the total size of the chunks, including spare capacity. */
    public long chunkBytes() {
        long bytes = 0;
        for (int i = 0; i < chunkCount; i++) {
            bytes += chunk(i).capacity();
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
        int at = openFirst(length);
        chunk(0).blob().write(at, array, offset, length);
    }

    /** Adds an element at the tail. */
    public void pushLast(byte[] array, int offset, int length) {
        int at = openLast(length);
        chunk(chunkCount - 1).blob().write(at, array, offset, length);
    }

    /** Moves the element at one end to an end of the target, which may be this list. */
    void move(Side from, ListValue target, Side to) {
        if (target != this || from != to && size > 1) {
            int length = length(from);
            int at = to == Side.LEFT ? target.openFirst(length) : target.openLast(length);
            target.blob(to).write(at, blob(from), offset(from), length);
            from.remove(this, 1);
        }
    }

    /** Adds an element at the head, and returns the offset in the first chunk at which to write its content. */
    private int openFirst(int length) {
        int need = ListChunk.sizeOf(length);
        ListChunk chunk = endChunkFor(need, true);
        int start = chunk.start() - need;
        chunk.set(start, chunk.end(), chunk.count() + 1);
        size++;
        return chunk.frame(start, length);
    }

    /** Like {@link #openFirst}, at the tail. */
    private int openLast(int length) {
        int need = ListChunk.sizeOf(length);
        ListChunk chunk = endChunkFor(need, false);
        int end = chunk.end();
        chunk.set(chunk.start(), end + need, chunk.count() + 1);
        size++;
        return chunk.frame(end, length);
    }

    /** Returns the first or the last chunk, writable and with {@code need} spare bytes at its outer end. */
    private ListChunk endChunkFor(int need, boolean atStart) {
        int index = atStart ? 0 : chunkCount - 1;
        if (chunkCount > 0 && admits(chunk(index), need)) {
            ListChunk chunk = writable(index);
            int spare = atStart ? chunk.start() : chunk.capacity() - chunk.end();
            if (spare >= need || makeSpace(index, need, atStart)) {
                return chunk(index);
            }
        }
        return addEndChunk(index, need, atStart);
    }

    private ListChunk addEndChunk(int neighbour, int need, boolean atStart) {
        if (chunkCount > 0) {
            trim(neighbour);
        }
        int capacity = newCapacity(need, neighbour);
        ListChunk chunk = newChunk(capacity, atStart ? capacity : 0, chunkCount == 0);
        insertChunk(atStart ? 0 : chunkCount, chunk);
        return chunk;
    }

    /** Returns the blob that holds the element at one end, at {@link #offset(Side)}, for {@link #length(Side)} bytes. */
    Blob blob(Side side) {
        return endChunk(side).blob();
    }

    private ListChunk endChunk(Side side) {
        return chunk(side == Side.LEFT ? 0 : chunkCount - 1);
    }

    int offset(Side side) {
        return endChunk(side).offset(position(side));
    }

    int length(Side side) {
        return endChunk(side).length(position(side));
    }

    private int position(Side side) {
        ListChunk chunk = endChunk(side);
        return side == Side.LEFT ? chunk.start() : chunk.previous(chunk.end());
    }

    /** Removes up to the given number of elements from the head. */
    public void removeFirst(long elements) {
        long left = Math.min(elements, size);
        while (left > 0) {
            ListChunk chunk = chunk(0);
            int count = chunk.count();
            if (count <= left) {
                left -= count;
                size -= count;
                removeChunk(0);
            } else {
                chunk = writable(0);
                chunk.set(chunk.seek((int) left), chunk.end(), count - (int) left);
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
            ListChunk chunk = chunk(last);
            int count = chunk.count();
            if (count <= left) {
                left -= count;
                size -= count;
                removeChunk(last);
            } else {
                chunk = writable(last);
                chunk.set(chunk.start(), chunk.seek(count - (int) left), count - (int) left);
                size -= left;
                left = 0;
                shrinkOnly();
            }
        }
    }

    // ------------------------------------------------------------------ iteration

    /** Iterates over the elements in one direction. The list must not be modified during the iteration. */
    public static final class Cursor extends Slice {
        private final ListValue list;
        private final boolean backward;
        private int chunkIndex;
        private ListChunk chunk = ListChunk.NONE;
        /** The start offset of the next element, or its end offset when iterating backwards. */
        private int nextAt;
        /** The value of {@link #nextAt} after the chunk's last element. */
        private int stopAt;

        private Cursor(ListValue list, int chunkIndex, int nextAt, boolean backward) {
            this.list = list;
            this.backward = backward;
            this.chunkIndex = chunkIndex;
            if (enter(chunkIndex)) {
                this.nextAt = nextAt;
            }
        }

        private boolean enter(int index) {
            if (index < 0 || index >= list.chunkCount) {
                return false;
            }
            chunkIndex = index;
            chunk = list.chunk(index);
            nextAt = backward ? chunk.end() : chunk.start();
            stopAt = backward ? chunk.start() : chunk.end();
            return true;
        }

        /** Advances to the next element. Returns false at the end. */
        public boolean next() {
            if (nextAt == stopAt && !enter(backward ? chunkIndex - 1 : chunkIndex + 1)) {
                return false;
            }
            int at = backward ? chunk.previous(nextAt) : nextAt;
            int length = chunk.length(at);
            int size = ListChunk.sizeOf(length);
            pointAt(chunk.blob(), at + (size - length >> 1), length);
            nextAt = backward ? at : at + size;
            return true;
        }

        /** Returns whether the current element equals the given bytes. */
        public boolean same(byte[] other, int offset, int length) {
            return length() == length && chunk.blob().compare(at(), length, other, offset, length) == 0;
        }
    }

    /** Passes {@code count} existing elements to the sink, starting at the index. This is faster than a cursor. */
    <E extends Exception> void read(long index, long count, ElementSink<E> sink) throws E {
        long position = index == 0 ? 0 : locate(index);
        int skipped = (int) position;
        long left = count;
        for (int i = (int) (position >>> 32); left > 0; i++) {
            int elements = (int) Math.min(left, chunk(i).count() - skipped);
            chunk(i).read(skipped, elements, sink);
            left -= elements;
            skipped = 0;
        }
    }

    /** Returns a cursor that iterates from the index (0 to size - 1) to the tail. */
    public Cursor forward(long index) {
        if (index >= size) {
            return new Cursor(this, chunkCount, 0, false);
        }
        long position = index == 0 ? 0 : locate(index);
        int chunkIndex = (int) (position >>> 32);
        return new Cursor(this, chunkIndex, chunk(chunkIndex).seek((int) position), false);
    }

    /** Returns a cursor that iterates from the index (0 to size - 1) to the head. */
    public Cursor backward(long index) {
        if (index < 0 || index >= size) {
            return new Cursor(this, -1, 0, true);
        }
        long position = locate(index);
        int chunkIndex = (int) (position >>> 32);
        ListChunk chunk = chunk(chunkIndex);
        int at = chunk.seek((int) position);
        return new Cursor(this, chunkIndex, chunk.next(at), true);
    }

    /** Returns the element's chunk index in the high 32 bits, and its index within the chunk in the low 32 bits. */
    private long locate(long index) {
        if (index < size >>> 1) {
            long left = index;
            int i = 0;
            for (int count = chunk(0).count(); left >= count; count = chunk(i).count()) {
                left -= count;
                i++;
            }
            return (long) i << 32 | left;
        }
        int i = chunkCount - 1;
        long from = size - chunk(i).count();
        while (index < from) {
            from -= chunk(--i).count();
        }
        return (long) i << 32 | index - from;
    }

    // ------------------------------------------------------------------ writing in the middle

    /** Replaces the element at the index (0 to size - 1). */
    public void set(long index, byte[] array, int offset, int length) {
        long position = locate(index);
        int chunkIndex = (int) (position >>> 32);
        if (chunk(chunkIndex).count() == 1) {
            replaceChunk(chunkIndex, single(array, offset, length));
            return;
        }
        ListChunk chunk = writable(chunkIndex);
        int at = chunk.seek((int) position);
        if (chunk.length(at) == length) {
            chunk.blob().write(chunk.offset(at), array, offset, length);
            return;
        }

        int distance = at - chunk.start();
        chunk.cut(at, chunk.next(at), 1);
        size--;
        insertAt(chunkIndex, chunk.start() + distance, array, offset, length);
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
                insertAt(
                        cursor.chunkIndex,
                        cursor.nextAt - (before ? ListChunk.sizeOf(pivotLength) : 0),
                        array,
                        offset,
                        length);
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
            ListChunk chunk = chunk(i);
            int matches = chunk.countEqual(array, offset, length);
            if (matches > 0) {
                int take = (int) Math.min(matches, max - removed);
                removed += take;
                if (take == chunk.count()) {
                    replaceChunk(i, ListChunk.NONE);
                } else {
                    writable(i).dropEqual(array, offset, length, fromTail ? matches - take : 0, take);
                }
            }
        }
        if (removed > 0) {
            size -= removed;
            rebuild();
        }
        return removed;
    }

    /** Drops empty chunks, and merges adjacent chunks that together fill at most half a chunk. */
    private void rebuild() {
        int capacity = Integer.highestOneBit(Math.max(4, chunkCount - 1)) * 2;
        ListChunk[] kept = new ListChunk[capacity];
        int count = 0;
        for (int i = 0; i < chunkCount; i++) {
            ListChunk chunk = chunk(i);
            if (chunk.capacity() == 0) {
                continue;
            }
            ListChunk joined = count == 0 ? ListChunk.NONE : joined(kept[count - 1], chunk);
            if (joined.capacity() == 0) {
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

    /** Merges two chunks into a new one and frees them. Returns {@link ListChunk#NONE} if they are too large. */
    private ListChunk joined(ListChunk left, ListChunk right) {
        int leftUsed = left.used();
        int rightUsed = right.used();
        int count = left.count() + right.count();
        if ((long) leftUsed + rightUsed > chunkBytesMax() >>> 1 || count > chunkElementsMax()) {
            return ListChunk.NONE;
        }
        ListChunk both = newChunk(leftUsed + rightUsed, 0, false);
        both.append(left);
        both.append(right);
        free(left.blob());
        free(right.blob());
        return both;
    }

    /** Inserts an element at a byte offset in the chunk, between its start and end inclusive. */
    private void insertAt(int chunkIndex, int position, byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        ListChunk chunk = chunk(chunkIndex);
        int distance = position - chunk.start();
        if (!admits(chunk, need) && distance > 0 && position < chunk.end()) {
            split(chunkIndex, position);
        }
        if (admits(chunk(chunkIndex), need)) {
            insertWithin(chunkIndex, distance, array, offset, length);
        } else if (distance == 0 && chunkIndex > 0 && admits(chunk(chunkIndex - 1), need)) {
            insertWithin(chunkIndex - 1, chunk(chunkIndex - 1).used(), array, offset, length);
        } else if (distance > 0 && chunkIndex + 1 < chunkCount && admits(chunk(chunkIndex + 1), need)) {
            insertWithin(chunkIndex + 1, 0, array, offset, length);
        } else {
            insertChunk(distance == 0 ? chunkIndex : chunkIndex + 1, single(array, offset, length));
        }
        size++;
    }

    private void split(int chunkIndex, int position) {
        ListChunk chunk = chunk(chunkIndex);
        int left = 0;
        for (int at = chunk.start(); at < position; at = chunk.next(at)) {
            left++;
        }
        ListChunk right = slice(chunk, position, chunk.end(), chunk.count() - left);
        replaceChunk(chunkIndex, slice(chunk, chunk.start(), position, left));
        insertChunk(chunkIndex + 1, right);
    }

    /** Inserts an element {@code distance} bytes after the start of a chunk that is below its size limit. */
    private void insertWithin(int chunkIndex, int distance, byte[] array, int offset, int length) {
        int need = ListChunk.sizeOf(length);
        ListChunk chunk = writable(chunkIndex);
        int used = chunk.used();
        if (chunk.capacity() - used < need) {
            chunk = reallocate(chunkIndex, grownCapacity(used + need), 0);
        } else if (chunk.capacity() - chunk.end() < need) {
            chunk.shift(0);
        }
        int start = chunk.start();
        chunk.blob().write(start + distance + need, chunk.blob(), start + distance, used - distance);
        chunk.blob().write(chunk.frame(start + distance, length), array, offset, length);
        chunk.set(start, start + used + need, chunk.count() + 1);
    }

    private ListChunk single(byte[] array, int offset, int length) {
        ListChunk chunk = newChunk(ListChunk.sizeOf(length), 0, false);
        chunk.blob().write(chunk.frame(0, length), array, offset, length);
        chunk.set(0, chunk.capacity(), 1);
        return chunk;
    }

    /** Copies the elements between two byte offsets into a new, exactly sized chunk. */
    private ListChunk slice(ListChunk chunk, int from, int to, int count) {
        ListChunk slice = newChunk(to - from, 0, false);
        slice.append(chunk, from, to, count);
        return slice;
    }

    // ------------------------------------------------------------------ capacity

    private int chunkBytesMax() {
        return limit < 0 ? 2048 << -limit : CHUNK_BYTES_MAX;
    }

    private int chunkElementsMax() {
        return limit < 0 ? Integer.MAX_VALUE : Math.max(1, limit);
    }

    private boolean admits(ListChunk chunk, int need) {
        return (long) chunk.used() + need <= chunkBytesMax() && chunk.count() < chunkElementsMax();
    }

    /** Returns the capacity for a new chunk next to the given one. */
    private int newCapacity(int need, int neighbour) {
        if (chunkCount == 0) {
            return Math.max(need, Math.min(FIRST_CHUNK_BYTES, chunkBytesMax()));
        }
        ListChunk beside = chunk(neighbour);
        long wanted = beside.count() >= chunkElementsMax() ? beside.used() : grownCapacity(need);
        int capacity = (int) Math.min(chunkBytesMax(), wanted);
        // Elements often have equal lengths; rounding down to a multiple then wastes no space.
        return Math.max(need, capacity - capacity % need);
    }

    /** Returns a capacity of at least {@code bytes}, with spare capacity in proportion to the whole list. */
    private int grownCapacity(int bytes) {
        long spare = Math.max(Math.min(bytes, DOUBLED_BYTES_MAX), blobBytes() / 5);
        return (int) Math.max(bytes, Math.min(chunkBytesMax(), bytes + spare));
    }

    /**
     * Makes space for {@code need} bytes at one end of a writable chunk that is below its size limit. Shifts the elements in
     * place if there is enough spare capacity to justify the move, and otherwise grows the chunk.
     *
     * @return false if the caller should start a new chunk instead
     */
    private boolean makeSpace(int chunkIndex, int need, boolean atStart) {
        ListChunk chunk = chunk(chunkIndex);
        int used = chunk.used();
        int slack = chunk.capacity() - used;
        // Some space stays at the other end, so that alternating head and tail pushes do not shift the elements every
        // time.
        int other = slack >>> 2;
        if (slack - other >= need && slack >= used >>> 3) {
            chunk.shift(atStart ? slack - other : other);
        } else if (chunk.capacity() < chunkBytesMax() / 8 * 7) {
            int larger = grownCapacity(used + need);
            reallocate(chunkIndex, larger, atStart ? larger - used : 0);
        } else {
            return false;
        }
        return true;
    }

    /** Releases the chunk's spare capacity if the saving justifies a copy. */
    private void trim(int chunkIndex) {
        int used = chunk(chunkIndex).used();
        if (chunk(chunkIndex).capacity() - used > Long.BYTES + used / 16) {
            reallocate(chunkIndex, used, 0);
        }
    }

    /** Shrinks the chunk of a single-chunk list that has become mostly empty. */
    private void shrinkOnly() {
        if (chunkCount == 1 && !isBorrowed()) {
            int used = only.used();
            int capacity = only.capacity();
            if (capacity > 4 * FIRST_CHUNK_BYTES && used < capacity >>> 3) {
                int smaller = Math.max(FIRST_CHUNK_BYTES, used * 2);
                reallocate(0, smaller, smaller - used >>> 1);
            }
        }
    }

    /**
     * Returns an empty chunk for {@code capacity} bytes of elements, with {@code spare} bytes before its start.
     *
     * @param sole whether it will be the only chunk, which needs no owner up to the size of a cell
     */
    private ListChunk newChunk(int capacity, int spare, boolean sole) {
        return new ListChunk(
                sole && capacity <= PACKED_BYTES_MAX ? Blob.wrap(new byte[capacity]) : allocate(capacity), spare);
    }

    private ListChunk reallocate(int chunkIndex, int capacity, int spare) {
        ListChunk moved = newChunk(capacity, spare, chunkCount == 1);
        moved.append(chunk(chunkIndex));
        replaceChunk(chunkIndex, moved);
        return moved;
    }

    private void replaceChunk(int chunkIndex, ListChunk replacement) {
        free(chunk(chunkIndex).blob());
        setChunk(chunkIndex, replacement);
    }

    private ListChunk writable(int chunkIndex) {
        ListChunk chunk = chunk(chunkIndex);
        if (chunk.blob().isFrozen()) {
            chunk = chunk.thawed();
            setChunk(chunkIndex, chunk);
        }
        return chunk;
    }

    // ------------------------------------------------------------------ the ring

    private ListChunk chunk(int index) {
        ListChunk[] r = ring;
        return r == null ? only : r[head + index & r.length - 1];
    }

    private void setChunk(int index, ListChunk chunk) {
        ListChunk[] r = ring;
        if (r == null) {
            only = chunk;
        } else {
            r[head + index & r.length - 1] = chunk;
        }
    }

    private void insertChunk(int index, ListChunk chunk) {
        if (chunkCount == 0) {
            only = chunk;
            chunkCount = 1;
            return;
        }
        ListChunk[] r = ring;
        if (r == null) {
            r = new ListChunk[4];
            r[0] = !only.blob().isWrapper() ? only : slice(only, only.start(), only.end(), only.count());
            only = ListChunk.NONE;
            head = 0;
            ring = r;
        } else if (chunkCount == r.length) {
            ListChunk[] larger = new ListChunk[r.length * 2];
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
        free(chunk(index).blob());
        ListChunk[] r = ring;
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
            ListChunk[] smaller = new ListChunk[r.length >>> 2];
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
            bytes += chunk(i).used();
        }
        return (int) Math.min(bytes, NOT_PACKED);
    }

    @Override
    protected byte[] packedArray() {
        if (isWrapped()) {
            return arrayOf(only.blob(), only.capacity());
        }
        byte[] all = new byte[packedBytes()];
        for (int i = 0, end = 0; i < chunkCount; i++) {
            ListChunk chunk = chunk(i);
            chunk.blob().read(chunk.start(), all, end, chunk.used());
            end += chunk.used();
        }
        return all;
    }

    @Override
    protected int packedOffset() {
        return isWrapped() ? only.start() : 0;
    }

    private boolean isWrapped() {
        return chunkCount == 1 && only.blob().isWrapper();
    }

    @Override
    protected int packedFormat() {
        return limit - LIMIT_MIN;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        limit = format + LIMIT_MIN;
        size = elements;
        if (elements == 0 || only.blob().heapArray() != array) {
            only = ListChunk.NONE;
            ring = null;
            chunkCount = 0;
            if (elements == 0) {
                return 0;
            }
            insertChunk(0, new ListChunk(Blob.wrap(array), 0));
        }
        int start = (only.capacity() - bytes) / 2;
        only.set(start, start + bytes, elements);
        return start;
    }

    @Override
    protected void leaveBuffer() {
        if (isWrapped()) {
            reallocate(0, only.used(), 0);
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        for (Cursor cursor = forward(0); cursor.next(); ) {
            digest.ordered(cursor.blob(), cursor.at(), cursor.length());
        }
    }
}

package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.keyspace.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A Redis stream: entries in ID order, stored in blocks, and its consumer groups.
 *
 * <p>Entries are appended at the end and usually removed from the head, a block at a time. Deleting an entry in the
 * middle leaves a tombstone, and a block is dropped with its last live entry. Finding an ID takes a binary search over
 * the blocks and a linear search in one block. Block boundaries match Redis's under the same configuration, so
 * approximate trimming ({@code ~}) removes the same entries.
 *
 * <p>{@link #successor} shares blocks and pending entries copy-on-write.
 */
public final class StreamValue extends Value {

    /** The maximum total size of one entry's fields and values, and the hard limit on a block's size. */
    public static final long BYTES_MAX = 1L << 30;

    /** Returned by {@link #lag} when deletions make the lag unknown. */
    public static final long UNKNOWN_LAG = Long.MIN_VALUE;

    private static final int ID_BYTES = 16;
    private static final int OBJECT_BYTES = 184;
    /**
     * With more groups than this, their memory is estimated by sampling, because it may be queried after every command.
     */
    private static final int MEASURED_GROUPS_MAX = 1024;

    /** Shorter streams do not reuse the last block's blob, because its spare capacity would be a large share. */
    private static final int REUSING_BLOCKS_MIN = 8;

    private static final int REUSED_BYTES_MAX = 8192;

    /** The blobs of the {@link StreamBlock}s. */
    private BlobList blocks = new BlobList();

    private long length;
    private StreamId lastId = StreamId.MIN;
    private StreamId firstId = StreamId.MIN;
    private StreamId maxDeletedId = StreamId.MIN;
    private long entriesAdded;
    /** Sorted by name. */
    private List<StreamGroup> groups = List.of();

    private StreamIdempotency idempotency = StreamIdempotency.UNSET;

    /** Creates an empty stream. */
    public StreamValue() {}

    @Override
    public ValueType type() {
        return ValueType.STREAM;
    }

    @Override
    public String encoding() {
        return "stream";
    }

    @Override
    public long freeEffort() {
        // Extrapolate from the first group, since there may be many.
        return blocks.size()
                + (groups.isEmpty()
                        ? 0
                        : groups.size() * (1L + groups.getFirst().pending()));
    }

    /** Returns the number of entries. Unlike other collections, an empty stream stays in the keyspace. */
    @Override
    public long size() {
        return length;
    }

    @Override
    public long memoryBytes() {
        long bytes = OBJECT_BYTES + blobBytes() + idempotency.memoryBytes();
        int step = Math.ceilDiv(groups.size(), MEASURED_GROUPS_MAX);
        for (int i = 0; i < groups.size(); i += step) {
            bytes += groups.get(i).memoryBytes() * Math.min(step, groups.size() - i);
        }
        return bytes;
    }

    @Override
    public StreamValue copy() {
        StreamValue copy = new StreamValue();
        copy.allocateLike(this);
        return copyTo(copy);
    }

    @Override
    public StreamValue successor() {
        StreamValue next = new StreamValue();
        next.inheritMemory(this);
        return copyTo(next);
    }

    /** Returns a read-only view of the groups and the idempotency state, as a stream that has never had an entry. */
    StreamValue withoutEntries() {
        StreamValue view = new StreamValue();
        view.groups = groups;
        view.idempotency = idempotency;
        return view;
    }

    /** Like {@link #withoutEntries}, but the groups are copies that the caller may modify. */
    StreamValue copyWithoutEntries() {
        StreamValue copy = new StreamValue();
        copy.idempotency = idempotency;
        groups.forEach(group -> copy.modifiableGroups().add(group.copy(copy.memory())));
        return copy;
    }

    private StreamValue copyTo(StreamValue copy) {
        copy.blocks = blocks.copy(memory(), copy.memory());
        copy.length = length;
        copy.lastId = lastId;
        copy.firstId = firstId;
        copy.maxDeletedId = maxDeletedId;
        copy.entriesAdded = entriesAdded;
        copy.idempotency = idempotency.isShared() ? idempotency : idempotency.copy();
        for (StreamGroup group : groups) {
            copy.modifiableGroups().add(group.copy(copy.memory()));
        }
        return copy;
    }

    @Override
    public void compact() {
        int last = blocks.size() - 1;
        if (last >= 0 && block(last).isWorthShrinking()) {
            writable(last).shrink();
        }
    }

    // ------------------------------------------------------------------ metadata

    /** Returns the last generated ID. */
    public StreamId lastId() {
        return lastId;
    }

    /** Returns the ID of the first entry, or 0-0 if the stream is empty. */
    public StreamId firstId() {
        return firstId;
    }

    /** Returns the highest ID removed by XDEL, or 0-0 if there is none. */
    public StreamId maxDeletedId() {
        return maxDeletedId;
    }

    /** Returns the number of entries ever added. */
    public long entriesAdded() {
        return entriesAdded;
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        Set<ValueFeature> features = EnumSet.noneOf(ValueFeature.class);
        if (!idempotency.isPlain(nowMillis)) {
            features.add(ValueFeature.STREAM_IDEMPOTENCE);
        }
        for (StreamGroup group : groups()) {
            if (group.released() > 0) {
                features.add(ValueFeature.STREAM_NACK);
            }
        }
        return features;
    }

    /** Returns the state of XADD's IDMP option, for reading only. */
    public StreamIdempotency idempotency() {
        return idempotency;
    }

    StreamIdempotency writableIdempotency() {
        if (idempotency.isShared()) {
            idempotency = idempotency.copy();
        }
        return idempotency;
    }

    /** Gives a new stream the server's IDMP limits. */
    void initIdempotency(int durationSeconds, int maxSize) {
        idempotency = StreamIdempotency.inheriting(durationSeconds, maxSize);
    }

    public void setLastId(StreamId id) {
        lastId = id;
    }

    public void setMaxDeletedId(StreamId id) {
        maxDeletedId = id;
    }

    public void setEntriesAdded(long entries) {
        entriesAdded = entries;
    }

    /** Returns an automatic ID for the given time. It exceeds all earlier IDs, unless the ID space is exhausted. */
    public StreamId nextId(long nowMillis) {
        return Long.compareUnsigned(nowMillis, lastId.millis()) > 0 ? new StreamId(nowMillis, 0) : lastId.next();
    }

    /** Returns the ID of the last live entry, or 0-0 if there is none. */
    public StreamId lastEntryId() {
        StreamCursor cursor = cursor(StreamId.MIN, StreamId.MAX, true);
        return cursor.next() ? cursor.id() : StreamId.MIN;
    }

    /** Returns the ID of the first entry or tombstone, or {@link StreamId#MAX} if there is none. */
    public StreamId firstMarkedId() {
        StreamCursor cursor = new StreamCursor(this, StreamId.MIN, StreamId.MAX, false, true);
        return cursor.next() ? cursor.id() : StreamId.MAX;
    }

    // ------------------------------------------------------------------ reading

    /**
     * Returns a cursor over the entries from {@code start} to {@code end} inclusive. A backward cursor begins at {@code
     * end}.
     */
    public StreamCursor cursor(StreamId start, StreamId end, boolean backwards) {
        return new StreamCursor(this, start, end, backwards, false);
    }

    /** Returns whether a live entry has the ID. */
    public boolean contains(StreamId id) {
        return cursor(id, id, false).next();
    }

    public int blockCount() {
        return blocks.size();
    }

    StreamBlock block(int number) {
        return new StreamBlock(blocks.get(number));
    }

    /** Returns the index of the last block whose ID is at most {@code id}, or -1. */
    int blockOf(StreamId id) {
        int low = 0;
        int high = blocks.size() - 1;
        // Most commands work at one end of the stream.
        if (high < 0 || block(high).compareTo(id) <= 0) {
            return high;
        } else if (block(0).compareTo(id) > 0) {
            return -1;
        }
        while (low <= high) {
            int middle = low + high >>> 1;
            if (block(middle).compareTo(id) <= 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** Computes the node count of the radix tree that Redis would build over the block IDs, for XINFO STREAM. */
    public long radixTreeNodes() {
        // The tree branches at the first byte in which two consecutive IDs differ.
        int[] forks = new int[ID_BYTES + 1];
        int open = 0;
        long nodes = blocks.size() == 0 ? 1 : blocks.size();
        int child = ID_BYTES;
        for (int i = 1; i <= blocks.size(); i++) {
            int common = i < blocks.size() ? commonBytes(block(i - 1), block(i)) : -1;
            child = ID_BYTES;
            while (open > 0 && forks[open - 1] > common) {
                nodes += child - forks[open - 1] > 1 ? 1 : 0;
                child = forks[--open];
            }
            if (common >= 0) {
                if (open == 0 || forks[open - 1] < common) {
                    forks[open++] = common;
                    nodes++;
                }
                nodes += child - common > 1 ? 1 : 0;
            }
        }
        return nodes + (blocks.size() > 0 && child > 0 ? 1 : 0);
    }

    private static int commonBytes(StreamBlock one, StreamBlock other) {
        long millis = one.millis() ^ other.millis();
        return millis != 0
                ? Long.numberOfLeadingZeros(millis) >> 3
                : 8 + (Long.numberOfLeadingZeros(one.sequence() ^ other.sequence()) >> 3);
    }

    // ------------------------------------------------------------------ writing

    /**
     * Appends an entry.
     *
     * @param id must be greater than {@link #lastId}
     * @param words holds alternating fields and values, starting at index {@code first}
     * @param fields the number of fields, at least 1
     * @param nodeMaxBytes the value of stream-node-max-bytes
     * @param nodeMaxEntries the value of stream-node-max-entries
     */
    public void add(StreamId id, Args words, int first, int fields, long nodeMaxBytes, long nodeMaxEntries) {
        long bytes = 0;
        for (int i = 0; i < 2 * fields; i++) {
            bytes += words.length(first + i);
        }
        int last = blocks.size() - 1;
        if (last < 0 || isFull(block(last), bytes, nodeMaxBytes, nodeMaxEntries)) {
            Blob pack = finishLastBlock(StreamBlock.capacityFor(words, first, fields));
            last = insert(id, StreamBlock.begin(pack, id, words, first, fields));
        }
        writable(last).add(id, words, first, fields);
        length++;
        // XSETID can set the maximum. A negative count would be propagated in commands that replicas reject.
        entriesAdded += entriesAdded < Long.MAX_VALUE ? 1 : 0;
        lastId = id;
        if (length == 1) {
            firstId = id;
        }
    }

    /**
     * Releases the last block's spare capacity, and returns a blob of at least the given length for the next block.
     *
     * <p>A long stream fills each block in the same blob, and then moves it to one of the exact size. Growing and
     * shrinking each block instead would leave gaps in the allocator that are slightly too small for later blocks.
     */
    private Blob finishLastBlock(int capacity) {
        int last = blocks.size() - 1;
        if (blocks.size() >= REUSING_BLOCKS_MIN) {
            Blob pack = blocks.get(last);
            if (Math.max(capacity, pack.length()) <= REUSED_BYTES_MAX) {
                blocks.set(last, memory().copyOf(pack, block(last).usedBytes()));
                return pack.resized(Math.max(capacity, pack.length()));
            }
        }
        compact();
        return memory().allocate(capacity);
    }

    private static boolean isFull(StreamBlock block, long more, long nodeMaxBytes, long nodeMaxEntries) {
        long bytesMax = nodeMaxBytes <= 0 || nodeMaxBytes > BYTES_MAX ? BYTES_MAX : nodeMaxBytes;
        return block.bytes() + more >= bytesMax
                || nodeMaxEntries > 0 && block.live() + block.deleted() >= nodeMaxEntries;
    }

    /** Deletes the entry with the ID. Returns false if it does not exist. */
    public boolean delete(StreamId id) {
        boolean found = discard(id);
        if (found && id.compareTo(maxDeletedId) > 0) {
            maxDeletedId = id;
        }
        return found;
    }

    /** Like {@link #delete}, but leaves {@link #maxDeletedId} unchanged, as trimming does. */
    public boolean discard(StreamId id) {
        StreamCursor cursor = cursor(id, id, false);
        if (!cursor.next()) {
            return false;
        }
        int number = cursor.blockNumber();
        long live = block(number).live();
        if (live == 1) {
            blocks.remove(number);
        } else {
            StreamBlock block = writable(number);
            block.markDeleted(cursor.entryAt());
            block.count(live - 1, block.deleted() + 1);
        }
        length--;
        if (length == 0 || id.equals(firstId)) {
            findFirst();
        }
        return true;
    }

    /**
     * Removes the oldest entries until at most {@code lengthMax} remain (MAXLEN).
     *
     * @param about whether to remove only whole blocks
     * @param limit the maximum number of entries to remove, or 0 for no limit
     * @return the number of entries removed
     */
    public long trimToLength(long lengthMax, boolean about, long limit) {
        return trim(lengthMax, null, about, limit);
    }

    /** Like {@link #trimToLength}, but removes the entries with IDs below {@code id} (MINID). */
    public long trimBefore(StreamId id, boolean about, long limit) {
        return trim(0, id, about, limit);
    }

    /** Entries to trim: the first {@code head} ones, and {@code gaps} behind an entry that stays, in ascending order. */
    record TrimSelection(long head, List<StreamId> gaps) {}

    /**
     * Selects the entries to trim when each one must be examined, without removing them. It visits blocks from the
     * head, and stops after the first block that the threshold does not cover entirely.
     *
     * @param minId the MINID threshold, or null to apply {@code lengthMax}
     * @param limit the maximum number of entries to select, applied per block, or 0 for no limit
     * @return the entries within the threshold that satisfy {@code removable}
     */
    TrimSelection selectForTrim(long lengthMax, @Nullable StreamId minId, long limit, Predicate<StreamId> removable) {
        long head = 0;
        List<StreamId> gaps = new ArrayList<>();
        boolean keptOne = false;
        StreamCursor cursor = cursor(StreamId.MIN, StreamId.MAX, false);
        int number = -1;
        boolean covered = true;
        while (cursor.next()) {
            long selected = head + gaps.size();
            long left = length - selected;
            if (cursor.blockNumber() != number) {
                number = cursor.blockNumber();
                StreamBlock block = block(number);
                if (!covered || limit > 0 && selected + block.live() > limit) {
                    break;
                }
                covered = minId == null
                        ? left - block.live() >= lengthMax
                        : block.lastId().compareTo(minId) < 0;
            }
            StreamId id = cursor.id();
            if (minId == null ? left <= lengthMax : id.compareTo(minId) >= 0) {
                break;
            }
            if (!removable.test(id)) {
                keptOne = true;
            } else if (keptOne) {
                gaps.add(id);
            } else {
                head++;
            }
        }
        return new TrimSelection(head, gaps);
    }

    private long trim(long lengthMax, @Nullable StreamId minId, boolean about, long limit) {
        long removed = 0;
        while (blocks.size() > 0 && (minId != null || length > lengthMax)) {
            StreamBlock block = block(0);
            long live = block.live();
            if (limit > 0 && removed + live > limit) {
                break;
            }
            boolean whole =
                    minId == null ? length - live >= lengthMax : block.lastId().compareTo(minId) < 0;
            if (!whole) {
                long marked = about ? 0 : trimWithin(lengthMax, minId);
                if (marked > 0) {
                    return removed + marked;
                }
                break;
            }
            blocks.remove(0);
            length -= live;
            removed += live;
        }
        if (length == 0 || removed > 0) {
            findFirst();
        }
        return removed;
    }

    /** Turns the first block's entries within the threshold into tombstones, updates {@link #firstId}, and returns their number. */
    private long trimWithin(long lengthMax, @Nullable StreamId minId) {
        StreamBlock block = writable(0);
        long marked = 0;
        StreamCursor cursor = cursor(StreamId.MIN, StreamId.MAX, false);
        boolean more = cursor.next();
        for (; more && cursor.blockNumber() == 0; more = cursor.next()) {
            if (minId == null ? length <= lengthMax : cursor.id().compareTo(minId) >= 0) {
                block.setTrimmedUpTo(cursor.entryAt());
                break;
            }
            block.markDeleted(cursor.entryAt());
            marked++;
            length--;
        }
        if (marked > 0) {
            firstId = more ? cursor.id() : StreamId.MIN;
            block.count(block.live() - marked, block.deleted() + marked);
        }
        return marked;
    }

    private void findFirst() {
        StreamCursor cursor = cursor(StreamId.MIN, StreamId.MAX, false);
        firstId = length > 0 && cursor.next() ? cursor.id() : StreamId.MIN;
    }

    // ------------------------------------------------------------------ blocks

    private StreamBlock writable(int number) {
        return new StreamBlock(blocks.writable(number));
    }

    /**
     * Inserts a block in ID order, usually at the end, and returns its index. An existing block with the same ID can
     * hold only tombstones, and is replaced.
     */
    private int insert(StreamId id, StreamBlock block) {
        int before = blockOf(id);
        if (before >= 0 && block(before).compareTo(id) == 0) {
            blocks.remove(before--);
        }
        blocks.insert(before + 1, block.pack());
        return before + 1;
    }

    // ------------------------------------------------------------------ groups

    /** Returns the groups, sorted by name. */
    public List<StreamGroup> groups() {
        return Collections.unmodifiableList(groups);
    }

    /** Returns the group with the name, or null. */
    public @Nullable StreamGroup group(byte[] name) {
        int at = position(name);
        return at < 0 ? null : groups.get(at);
    }

    /** Creates a group whose last delivered ID is {@code last}. Returns null if the name is taken. */
    public @Nullable StreamGroup createGroup(byte[] name, StreamId last, long entriesRead) {
        int at = position(name);
        if (at >= 0) {
            return null;
        }
        StreamGroup group = new StreamGroup(memory(), name, last, entriesRead);
        modifiableGroups().add(-at - 1, group);
        return group;
    }

    /** Removes a group with its consumers and pending entries. Returns false if it does not exist. */
    public boolean destroyGroup(byte[] name) {
        int at = position(name);
        if (at >= 0) {
            groups.remove(at).free();
        }
        return at >= 0;
    }

    private List<StreamGroup> modifiableGroups() {
        if (groups.isEmpty()) {
            groups = new ArrayList<>(1);
        }
        return groups;
    }

    private int position(byte[] name) {
        return ByName.find(groups, StreamGroup::name, name);
    }

    /** Advances the group's last delivered ID to {@code id} and updates its entries-read counter. */
    public void advance(StreamGroup group, StreamId id) {
        long read = group.entriesRead();
        if (read != StreamGroup.UNKNOWN && group.lastId().compareTo(firstId) >= 0 && !hasDeletedFrom(group.lastId())) {
            read += read < Long.MAX_VALUE ? 1 : 0;
        } else if (entriesAdded != 0) {
            read = entriesUpTo(id);
        }
        group.setLast(id, read);
    }

    /** Returns the number of entries not yet delivered to the group, or {@link #UNKNOWN_LAG}. */
    public long lag(StreamGroup group) {
        if (entriesAdded == 0 || length == 0) {
            return 0;
        }
        if (group.lastId().compareTo(firstId) < 0 && maxDeletedId.compareTo(firstId) < 0) {
            // Trimming has overtaken the group, so all remaining entries are unread.
            return length;
        }
        long read = group.entriesRead() != StreamGroup.UNKNOWN && !hasDeletedFrom(group.lastId())
                ? group.entriesRead()
                : entriesUpTo(group.lastId());
        return read == StreamGroup.UNKNOWN ? UNKNOWN_LAG : Math.max(0, entriesAdded - read);
    }

    private boolean hasDeletedFrom(StreamId id) {
        return length > 0
                && !maxDeletedId.isZero()
                && firstId.compareTo(maxDeletedId) <= 0
                && id.compareTo(maxDeletedId) <= 0;
    }

    /**
     * Returns the number of entries ever added with IDs up to {@code id}, or {@link StreamGroup#UNKNOWN} if it cannot
     * be derived from the stream's metadata.
     */
    public long entriesUpTo(StreamId id) {
        if (entriesAdded == 0) {
            return 0;
        }
        int toLast = id.compareTo(lastId);
        if (toLast == 0 || toLast < 0 && length == 0) {
            return entriesAdded;
        }
        if (toLast < 0 && (maxDeletedId.isZero() || maxDeletedId.compareTo(firstId) < 0)) {
            int toFirst = id.compareTo(firstId);
            if (toFirst <= 0) {
                return entriesAdded - length + (toFirst == 0 ? 1 : 0);
            }
        }
        return StreamGroup.UNKNOWN;
    }

    // ------------------------------------------------------------------ loading

    /**
     * Adds a block from an RDB file. The listpack must be valid. Returns false if a block with this ID already exists.
     */
    public boolean load(long millis, long sequence, byte[] listpack, int bytes) {
        StreamId id = new StreamId(millis, sequence);
        int before = blockOf(id);
        if (before >= 0 && block(before).compareTo(id) == 0) {
            return false;
        }
        StreamBlock block = StreamBlock.of(memory(), id, listpack, bytes);
        blocks.insert(before + 1, block.pack());
        length += block.live();
        return true;
    }

    /** Sets the metadata after all blocks have been loaded. */
    public void loaded(StreamId last, StreamId first, StreamId maxDeleted, long added) {
        lastId = last;
        firstId = first;
        maxDeletedId = maxDeleted;
        entriesAdded = added;
    }

    /** Like {@link #loaded(StreamId, StreamId, StreamId, long)}, for older RDB formats that store only the last ID. */
    public void loaded(StreamId last) {
        findFirst();
        loaded(last, firstId, StreamId.MIN, length);
    }

    @Override
    public void digest(ValueDigest digest) {
        boolean withMetadata = digest.scope() != ValueDigest.Scope.ELEMENTS;
        for (StreamCursor at = cursor(StreamId.MIN, StreamId.MAX, false); at.next(); ) {
            digest.ordered(at.id().toString().replace('-', '.').getBytes(StandardCharsets.US_ASCII));
            while (at.nextElement()) {
                at.digestElement(digest);
            }
            if (withMetadata) {
                digest.ordered(at.fields());
            }
        }
        if (withMetadata) {
            lastId().digest(digest);
            if (digest.scope() == ValueDigest.Scope.EXACT) {
                digest.ordered(entriesAdded());
                maxDeletedId().digest(digest);
            }
            groups().forEach(group -> group.digest(digest));
        }
    }

    @Override
    public long digestEffort() {
        return Math.max(size(), groups().size());
    }
}

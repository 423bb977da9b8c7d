package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.wire.rdb.Listpack;
import java.lang.foreign.MemorySegment;

/**
 * Consecutive stream entries in one {@link Listpack}, with exactly the layout of a Redis stream node.
 *
 * <pre>
 *   live | deleted | fields | field ... | 0                    header, with the first entry's field names
 *   flags | millis | sequence | value ... | elements           an entry with the header's fields
 *   flags | millis | sequence | fields | field | value | ... | elements           any other entry
 * </pre>
 *
 * <p>The {@link #DELETED} flag marks a tombstone, and {@link #SAME_FIELDS} selects the shorter entry form. Millis and
 * sequence are relative to the block's ID. The trailing element count, which excludes itself, allows backward
 * iteration; the header's 0 terminates it.
 *
 * <p>In the blob, the listpack follows the block's ID and the size of the trimmed entries at its start. This record is
 * only a temporary view. Its modifying methods need a blob that is not frozen.
 */
record StreamBlock(Blob pack) {

    static final int DELETED = 1;
    static final int SAME_FIELDS = 2;

    private static final int SEQUENCE_AT = Long.BYTES;
    private static final int TRIMMED_AT = SEQUENCE_AT + Long.BYTES;
    private static final int LISTPACK_AT = TRIMMED_AT + Integer.BYTES;
    private static final int ELEMENTS_AT = LISTPACK_AT + Integer.BYTES;
    private static final int LIVE_AT = LISTPACK_AT + Listpack.HEADER_BYTES;

    private static final int SPARE_BYTES = 256;

    private static StreamBlock initialize(Blob pack, StreamId id) {
        pack.setLong(0, id.millis());
        pack.setLong(SEQUENCE_AT, id.sequence());
        pack.setInt(TRIMMED_AT, 0);
        pack.setChar(ELEMENTS_AT, (char) 0);
        return new StreamBlock(pack);
    }

    /** Creates a block with a copy of a valid listpack. */
    static StreamBlock of(ValueMemory memory, StreamId id, byte[] listpack, int length) {
        StreamBlock block = initialize(memory.allocate(LISTPACK_AT + length), id);
        block.pack.write(LISTPACK_AT, listpack, 0, length);
        return block;
    }

    /** Returns the blob length for a block of one entry, whose fields and values start at index {@code first}. */
    static int capacityFor(Args words, int first, int fields) {
        // The header and the first entry each have three small integers and a count.
        int bytes = LIVE_AT + 2 * (3 * BlobListpack.sizeOf(0) + BlobListpack.sizeOf(3L + fields)) + Listpack.END_BYTES;
        for (int i = 0; i < 2 * fields; i++) {
            bytes = Math.addExact(bytes, BlobListpack.sizeOfText(words.length(first + i)));
        }
        return bytes;
    }

    /** Overwrites the blob with an empty block for the entry. The blob must have the {@link #capacityFor} that entry. */
    static StreamBlock begin(Blob pack, StreamId id, Args words, int first, int fields) {
        StreamBlock block = initialize(pack, id);
        int at = BlobListpack.write(pack, LIVE_AT, 0);
        at = BlobListpack.write(pack, at, 0);
        at = BlobListpack.write(pack, at, fields);
        for (int i = 0; i < fields; i++) {
            int word = first + 2 * i;
            at = BlobListpack.write(pack, at, words.array(word), words.offset(word), words.length(word));
        }
        block.setEnd(BlobListpack.write(pack, at, 0), 4 + fields);
        return block;
    }

    long millis() {
        return pack.getLong(0);
    }

    long sequence() {
        return pack.getLong(SEQUENCE_AT);
    }

    int compareTo(StreamId id) {
        return StreamId.compare(millis(), sequence(), id.millis(), id.sequence());
    }

    /** Returns the size of the listpack. */
    int bytes() {
        return pack.getInt(LISTPACK_AT);
    }

    /** Returns a {@linkplain Blob#view view} of the listpack. */
    MemorySegment listpack() {
        return pack.view(LISTPACK_AT, bytes());
    }

    /** Returns the offset just past the last entry. */
    int end() {
        return LISTPACK_AT + bytes() - Listpack.END_BYTES;
    }

    private void setEnd(int end, int addedElements) {
        pack.set(end, (byte) 0xff);
        pack.setInt(LISTPACK_AT, end + Listpack.END_BYTES - LISTPACK_AT);
        pack.setChar(ELEMENTS_AT, (char) Math.min(Listpack.COUNT_UNKNOWN, pack.getChar(ELEMENTS_AT) + addedElements));
    }

    // ------------------------------------------------------------------ header

    long live() {
        return BlobListpack.integer(pack, LIVE_AT);
    }

    long deleted() {
        return BlobListpack.integer(pack, deletedAt());
    }

    private int deletedAt() {
        return BlobListpack.next(pack, LIVE_AT);
    }

    private int fieldsAt() {
        return BlobListpack.next(pack, deletedAt());
    }

    /** Returns the number of field names in the header. */
    int headFields() {
        return (int) BlobListpack.integer(pack, fieldsAt());
    }

    /** Returns the offset of the header's first field name. */
    int headFieldsAt() {
        return BlobListpack.next(pack, fieldsAt());
    }

    /** Returns the offset of the first entry. */
    int entriesAt() {
        int fields = headFields();
        int at = headFieldsAt();
        for (int i = 0; i < fields; i++) {
            at = BlobListpack.next(pack, at);
        }
        return BlobListpack.next(pack, at);
    }

    /** Returns the size of the leading entries that are known to be tombstones, which a scan can skip. */
    int trimmedBytes() {
        return pack.getInt(TRIMMED_AT);
    }

    /** Records that all entries before the offset are tombstones. */
    void setTrimmedUpTo(int at) {
        pack.setInt(TRIMMED_AT, at - entriesAt());
    }

    /** Sets the live and deleted counts. This may shift the entries, which invalidates their offsets. */
    void count(long live, long deleted) {
        int from = fieldsAt();
        int to = LIVE_AT + BlobListpack.sizeOf(live) + BlobListpack.sizeOf(deleted);
        if (to != from) {
            int end = end();
            ensure(to - from);
            pack.write(to, pack, from, end - from);
            setEnd(end + to - from, 0);
        }
        BlobListpack.write(pack, BlobListpack.write(pack, LIVE_AT, live), deleted);
    }

    // ------------------------------------------------------------------ entries

    /**
     * Appends an entry, whose ID must be greater than all others. Its fields and values start at index {@code first}.
     */
    void add(StreamId id, Args words, int first, int fields) {
        long millis = id.millis() - millis();
        long sequence = id.sequence() - sequence();
        boolean same = hasFields(words, first, fields);
        int flags = same ? SAME_FIELDS : 0;
        int elements = 3 + (same ? fields : 2 * fields + 1);
        long room = (long) BlobListpack.sizeOf(flags)
                + BlobListpack.sizeOf(millis)
                + BlobListpack.sizeOf(sequence)
                + (same ? 0 : BlobListpack.sizeOf(fields))
                + BlobListpack.sizeOf(elements);
        for (int i = same ? 1 : 0; i < 2 * fields; i += same ? 2 : 1) {
            room += BlobListpack.sizeOfText(words.length(first + i));
        }
        count(live() + 1, deleted());
        ensure(room);
        int at = end();
        at = BlobListpack.write(pack, at, flags);
        at = BlobListpack.write(pack, at, millis);
        at = BlobListpack.write(pack, at, sequence);
        if (!same) {
            at = BlobListpack.write(pack, at, fields);
        }
        for (int i = same ? 1 : 0; i < 2 * fields; i += same ? 2 : 1) {
            int word = first + i;
            at = BlobListpack.write(pack, at, words.array(word), words.offset(word), words.length(word));
        }
        at = BlobListpack.write(pack, at, elements);
        setEnd(at, elements + 1);
    }

    private boolean hasFields(Args words, int first, int fields) {
        if (headFields() != fields) {
            return false;
        }
        int at = headFieldsAt();
        for (int i = 0; i < fields; i++) {
            int word = first + 2 * i;
            if (!BlobListpack.matches(pack, at, words.array(word), words.offset(word), words.length(word))) {
                return false;
            }
            at = BlobListpack.next(pack, at);
        }
        return true;
    }

    /** Marks the entry at the offset as deleted. Nothing shifts, even if a restored entry has wide flags. */
    void markDeleted(int at) {
        int flagsAt = BlobListpack.lowByteOffset(pack, at);
        pack.set(flagsAt, (byte) (pack.get(flagsAt) | DELETED));
    }

    /** Returns the offset of the last entry, which may be a tombstone. */
    int lastEntryAt() {
        return entryBefore(end());
    }

    /** Returns the offset of the entry that ends at {@code end}, or -1 if the header ends there. */
    int entryBefore(int end) {
        int at = BlobListpack.previous(pack, end);
        long elements = BlobListpack.integer(pack, at);
        if (elements == 0) {
            return -1;
        }
        for (long i = 0; i < elements; i++) {
            at = BlobListpack.previous(pack, at);
        }
        return at;
    }

    /** Returns the ID of the last entry, which may be a tombstone. The block must not be empty. */
    StreamId lastId() {
        int millisAt = BlobListpack.next(pack, lastEntryAt());
        int sequenceAt = BlobListpack.next(pack, millisAt);
        return new StreamId(
                millis() + BlobListpack.integer(pack, millisAt), sequence() + BlobListpack.integer(pack, sequenceAt));
    }

    // ------------------------------------------------------------------ capacity

    private void ensure(long more) {
        long missing = more - spareBytes();
        if (missing > 0) {
            // Most streams have only one or two blocks, so the last block's spare capacity matters.
            int length = pack.length();
            int spare = Math.max(Math.min(length >>> 1, SPARE_BYTES), length >>> 3);
            pack.resized(Math.toIntExact(length + missing + spare));
        }
    }

    /** Returns the blob's length without its spare capacity. */
    int usedBytes() {
        return LISTPACK_AT + bytes();
    }

    private int spareBytes() {
        return pack.length() - usedBytes();
    }

    /** Returns whether {@link #shrink} saves enough to justify a copy. */
    boolean isWorthShrinking() {
        return spareBytes() > pack.length() >>> 5;
    }

    /** Releases spare capacity. */
    void shrink() {
        pack.resized(usedBytes());
    }
}

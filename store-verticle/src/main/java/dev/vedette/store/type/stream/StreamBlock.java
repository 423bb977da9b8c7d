package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import dev.vedette.wire.rdb.Listpack;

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
 * <p>Only the stream whose token equals {@link #owner} may modify a block. Any other stream must copy it first.
 */
final class StreamBlock {

    static final int DELETED = 1;
    static final int SAME_FIELDS = 2;

    private static final int FIRST_BYTES_MIN = 64;
    private static final int SPARE_BYTES = 256;
    /** A block that is still not full after this time gets less spare capacity, which would stay unused for long. */
    private static final long SLOW_MILLIS = 10_000;

    final long millis;
    final long sequence;
    final Object owner;
    byte[] pack;

    /** Wraps a valid listpack. */
    StreamBlock(long millis, long sequence, byte[] pack, Object owner) {
        this.millis = millis;
        this.sequence = sequence;
        this.pack = pack;
        this.owner = owner;
    }

    /**
     * Creates an empty block whose header holds the field names at indexes {@code first}, {@code first + 2} and so on.
     */
    static StreamBlock begin(StreamId id, Args words, int first, int fields, Object owner) {
        long room = Listpack.HEADER_BYTES + 5L * Listpack.INTEGER_BYTES_MAX;
        for (int i = 0; i < fields; i++) {
            room += Listpack.sizeMax(words.length(first + 2 * i));
        }
        byte[] pack = new byte[(int) Math.max(FIRST_BYTES_MIN, room)];
        int at = Listpack.HEADER_BYTES;
        at = Listpack.write(pack, at, 0);
        at = Listpack.write(pack, at, 0);
        at = Listpack.write(pack, at, fields);
        for (int i = 0; i < fields; i++) {
            int word = first + 2 * i;
            at = Listpack.write(pack, at, words.array(word), words.offset(word), words.length(word));
        }
        at = Listpack.write(pack, at, 0);
        Listpack.updateHeader(pack, at, 4 + fields);
        return new StreamBlock(id.millis(), id.sequence(), pack, owner);
    }

    /** Returns a copy for another owner. */
    StreamBlock copy(Object newOwner) {
        return new StreamBlock(millis, sequence, pack.clone(), newOwner);
    }

    int compareTo(long otherMillis, long otherSequence) {
        return StreamId.compare(millis, sequence, otherMillis, otherSequence);
    }

    /** Returns the size of the listpack. */
    int bytes() {
        return Listpack.bytes(pack);
    }

    // ------------------------------------------------------------------ header

    long live() {
        return Listpack.integer(pack, Listpack.HEADER_BYTES);
    }

    long deleted() {
        return Listpack.integer(pack, deletedAt());
    }

    private int deletedAt() {
        return Listpack.next(pack, Listpack.HEADER_BYTES);
    }

    private int fieldsAt() {
        return Listpack.next(pack, deletedAt());
    }

    /** Returns the number of field names in the header. */
    int headFields() {
        return (int) Listpack.integer(pack, fieldsAt());
    }

    /** Returns the offset of the header's first field name. */
    int headFieldsAt() {
        return Listpack.next(pack, fieldsAt());
    }

    /** Returns the offset of the first entry. */
    int entriesAt() {
        int fields = headFields();
        int at = headFieldsAt();
        for (int i = 0; i < fields; i++) {
            at = Listpack.next(pack, at);
        }
        return Listpack.next(pack, at);
    }

    /** Sets the live and deleted counts. This may shift the entries, which invalidates their offsets. */
    void count(long live, long deleted) {
        int from = fieldsAt();
        int to = Listpack.HEADER_BYTES + Listpack.sizeOf(live) + Listpack.sizeOf(deleted);
        if (to != from) {
            int bytes = bytes();
            ensure(to - from, true);
            System.arraycopy(pack, from, pack, to, bytes - from);
            Listpack.updateHeader(pack, bytes - Listpack.END_BYTES + to - from, 0);
        }
        Listpack.write(pack, Listpack.write(pack, Listpack.HEADER_BYTES, live), deleted);
    }

    // ------------------------------------------------------------------ entries

    /**
     * Appends an entry, whose ID must be greater than all others. Its fields and values start at index {@code first}.
     */
    void add(StreamId id, Args words, int first, int fields) {
        boolean same = hasFields(words, first, fields);
        int flags = same ? SAME_FIELDS : 0;
        int elements = 3 + (same ? fields : 2 * fields + 1);
        long room = (long) Listpack.sizeOf(flags)
                + Listpack.sizeOf(id.millis() - millis)
                + Listpack.sizeOf(id.sequence() - sequence)
                + (same ? 0 : Listpack.sizeOf(fields))
                + Listpack.sizeOf(elements);
        for (int i = same ? 1 : 0; i < 2 * fields; i += same ? 2 : 1) {
            room += Listpack.sizeMax(words.length(first + i));
        }
        count(live() + 1, deleted());
        ensure(room, id.millis() - millis > SLOW_MILLIS);
        byte[] p = pack;
        int at = Listpack.end(p);
        at = Listpack.write(p, at, flags);
        at = Listpack.write(p, at, id.millis() - millis);
        at = Listpack.write(p, at, id.sequence() - sequence);
        if (!same) {
            at = Listpack.write(p, at, fields);
        }
        for (int i = same ? 1 : 0; i < 2 * fields; i += same ? 2 : 1) {
            int word = first + i;
            at = Listpack.write(p, at, words.array(word), words.offset(word), words.length(word));
        }
        at = Listpack.write(p, at, elements);
        Listpack.updateHeader(p, at, elements + 1);
    }

    private boolean hasFields(Args words, int first, int fields) {
        if (headFields() != fields) {
            return false;
        }
        int at = headFieldsAt();
        for (int i = 0; i < fields; i++) {
            int word = first + 2 * i;
            if (!Listpack.elementEquals(pack, at, words.array(word), words.offset(word), words.length(word))) {
                return false;
            }
            at = Listpack.next(pack, at);
        }
        return true;
    }

    /** Marks the entry at the offset as deleted. Flags always take one byte, so nothing shifts. */
    void markDeleted(int at) {
        Listpack.write(pack, at, Listpack.integer(pack, at) | DELETED);
    }

    /** Returns the offset of the last entry, which may be a tombstone. */
    int lastEntryAt() {
        return entryBefore(Listpack.end(pack));
    }

    /** Returns the offset of the entry that ends at {@code end}, or -1 if the header ends there. */
    int entryBefore(int end) {
        int at = Listpack.previous(pack, end);
        long elements = Listpack.integer(pack, at);
        if (elements == 0) {
            return -1;
        }
        for (long i = 0; i < elements; i++) {
            at = Listpack.previous(pack, at);
        }
        return at;
    }

    /** Returns the ID of the last entry, which may be a tombstone. The block must not be empty. */
    StreamId lastId() {
        int millisAt = Listpack.next(pack, lastEntryAt());
        int sequenceAt = Listpack.next(pack, millisAt);
        return new StreamId(millis + Listpack.integer(pack, millisAt), sequence + Listpack.integer(pack, sequenceAt));
    }

    // ------------------------------------------------------------------ capacity

    private void ensure(long more, boolean slow) {
        long needed = bytes() + more;
        if (needed > pack.length) {
            // Most streams have only one or two blocks, so the last block's spare capacity matters.
            int spare = Math.max(Math.min(pack.length >>> 1, SPARE_BYTES), pack.length >>> 3);
            if (slow) {
                spare = needed <= SpareArrays.BYTES_MAX ? 0 : spare / 3;
            }
            moveTo(SpareArrays.ofThread().take((int) Math.min(needed + spare, Integer.MAX_VALUE - 16)));
        }
    }

    /**
     * Moves the data and recycles the old array. Only the block's owner calls this, so no snapshot is reading that
     * array.
     */
    private void moveTo(byte[] array) {
        System.arraycopy(pack, 0, array, 0, bytes());
        SpareArrays.ofThread().give(pack);
        pack = array;
    }

    /** Releases spare capacity. */
    void trim() {
        int bytes = bytes();
        if (pack.length > bytes) {
            moveTo(new byte[bytes]);
        }
    }

    /** Returns the approximate heap size. */
    long memoryBytes() {
        return 32 + (16L + pack.length + 7 & ~7L);
    }
}

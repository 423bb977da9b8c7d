package dev.vedette.wire.rdb;

/**
 * Validates a block of stream entries, which is a listpack with this layout:
 *
 * <pre>
 *   live | deleted | fields | field ... | 0                                 header with the common field names
 *   flags | millis | sequence | value ... | elements                        entry with exactly the common fields
 *   flags | millis | sequence | fields | field | value | ... | elements     any other entry
 * </pre>
 *
 * <p>Flag 1 marks a deleted entry, and flag 2 an entry with the common fields. Millis and sequence are relative to the
 * block's base ID. The trailing {@code elements} count excludes itself and allows reverse iteration.
 */
final class StreamBlob {

    static final int DELETED = 1;
    static final int SAME_FIELDS = 2;

    private final ListpackBlob listpack;
    private long live;
    private boolean wrong;

    StreamBlob(byte[] bytes, int size) {
        listpack = new ListpackBlob(bytes, size);
    }

    /** Returns the number of live entries, or -1 if the block is corrupt. */
    long validate() {
        if (listpack.validate() < 0) {
            return -1;
        }
        long declaredLive = integer();
        long declaredDeleted = integer();
        long fields = integer();
        skip(fields);
        if (integer() != 0 || wrong) {
            return -1;
        }
        long deleted = 0;
        while (listpack.hasNext() && !wrong) {
            if ((entry(fields) & DELETED) != 0) {
                deleted++;
            } else {
                live++;
            }
        }
        boolean right = !wrong && live + deleted > 0 && declaredLive == live && declaredDeleted == deleted;
        return right ? live : -1;
    }

    private long entry(long headFields) {
        long flags = integer();
        integer();
        integer();
        boolean same = (flags & SAME_FIELDS) != 0;
        long fields = same ? headFields : integer();
        skip(same ? fields : 2 * fields);
        long elements = integer();
        wrong |= elements != 3 + (same ? fields : 2 * fields + 1);
        return flags;
    }

    private long integer() {
        if (wrong || !listpack.hasNext() || !listpack.isInteger()) {
            wrong = true;
            return 0;
        }
        return listpack.nextInteger();
    }

    private void skip(long elements) {
        if (elements < 0) {
            wrong = true;
        }
        for (long left = elements; left > 0 && !wrong; left--) {
            if (listpack.hasNext()) {
                listpack.skip();
            } else {
                wrong = true;
            }
        }
    }
}

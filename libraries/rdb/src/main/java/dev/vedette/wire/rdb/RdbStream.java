package dev.vedette.wire.rdb;

/**
 * A stream's metadata in an RDB file. All numbers are unsigned 64-bit values.
 *
 * @param length the number of entries, excluding deleted ones
 * @param lastMillis the time part of the last generated ID
 * @param lastSequence the sequence part of the last generated ID
 * @param firstMillis the time part of the first entry's ID; the ID is 0-0 for an empty stream
 * @param firstSequence the sequence part of the first entry's ID
 * @param deletedMillis the time part of the highest ID deleted by XDEL; the ID is 0-0 if no entry was deleted
 * @param deletedSequence the sequence part of the highest deleted ID
 * @param entriesAdded the number of entries ever added
 * @param isCounted false for a dump from before Redis 7.0, which lacks the first ID, the deleted ID, the entries-added
 *     count and the groups' read counts; the missing fields of this record are 0
 */
public record RdbStream(
        long length,
        long lastMillis,
        long lastSequence,
        long firstMillis,
        long firstSequence,
        long deletedMillis,
        long deletedSequence,
        long entriesAdded,
        boolean isCounted) {

    /** Returns a copy with a different length. */
    RdbStream withLength(long counted) {
        return new RdbStream(
                counted,
                lastMillis,
                lastSequence,
                firstMillis,
                firstSequence,
                deletedMillis,
                deletedSequence,
                entriesAdded,
                isCounted);
    }
}

package dev.vedette.store.family.stream;

import dev.vedette.store.keyspace.value.StreamCursor;
import dev.vedette.store.keyspace.value.StreamId;
import dev.vedette.store.session.Replies;
import java.nio.charset.StandardCharsets;

/** Writes stream IDs and entries as replies. */
final class EntryReplies {

    private EntryReplies() {}

    static void id(Replies out, StreamId id) {
        out.bulkPair(id.millis(), id.sequence());
    }

    /** Formats an ID as a command argument for propagation. */
    static byte[] word(StreamId id) {
        return id.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Writes the cursor's current entry: its ID and a flat array of fields and values. */
    static void entry(Replies out, StreamCursor cursor) {
        out.array(2);
        out.bulkPair(cursor.millis(), cursor.sequence());
        out.array(2L * cursor.fields());
        while (cursor.nextField()) {
            out.bulk(cursor.fieldArray(), cursor.fieldOffset(), cursor.fieldLength());
            out.bulk(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        }
    }

    /** Writes an array of the cursor's remaining entries, at most {@code count} of them (0 for no limit). */
    static void entries(Replies out, StreamCursor cursor, long count) {
        int mark = out.open();
        int written = 0;
        while ((count == 0 || written < count) && !out.isMuted() && cursor.next()) {
            entry(out, cursor);
            written++;
        }
        out.closeArray(mark, written);
    }
}

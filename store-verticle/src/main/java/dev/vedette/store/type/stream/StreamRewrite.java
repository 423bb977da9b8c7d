package dev.vedette.store.type.stream;

import static dev.vedette.store.type.stream.EntryReplies.word;

import dev.vedette.store.extension.CommandWriter;
import dev.vedette.syntax.Decimals;
import java.io.IOException;

/**
 * Writes a large stream as commands, so that the receiver never buffers it whole. A RESTORE first creates the stream with
 * its groups, because no other command can recreate a pending entry whose stream entry has been deleted.
 */
final class StreamRewrite {

    private static final long RESTORED_BYTES_MAX = 1 << 20;

    private StreamRewrite() {}

    /** Returns false, without any output, if the stream is small, or if the commands would be refused. */
    static boolean write(byte[] key, StreamValue stream, CommandWriter out) throws IOException {
        if (stream.blobBytes() <= RESTORED_BYTES_MAX || !isConsistent(stream)) {
            return false;
        }
        out.restore(key, stream.withoutEntries());
        for (StreamCursor cursor = stream.cursor(StreamId.MIN, StreamId.MAX, false); cursor.next(); ) {
            byte[] id = word(cursor.id());
            out.beginElements("XADD", key, 1, 1 + 2 * cursor.fields());
            out.element(id, 0, id.length);
            while (cursor.nextElement()) {
                out.argument(cursor.elementView());
            }
        }
        out.command(
                word("XSETID"),
                key,
                word(stream.lastId()),
                word("ENTRIESADDED"),
                Decimals.bytes(stream.entriesAdded()),
                word("MAXDELETEDID"),
                word(stream.maxDeletedId()));
        return true;
    }

    /** A restored stream, or one from a Redis 7.0 master, can violate the rules of XADD and XSETID. */
    private static boolean isConsistent(StreamValue stream) {
        StreamId previous = StreamId.MIN;
        for (StreamCursor cursor = stream.cursor(StreamId.MIN, StreamId.MAX, false); cursor.next(); ) {
            if (cursor.id().compareTo(previous) <= 0 || cursor.fields() == 0) {
                return false;
            }
            previous = cursor.id();
        }
        return previous.compareTo(stream.lastId()) <= 0
                && stream.maxDeletedId().compareTo(stream.lastId()) <= 0
                && stream.size() <= stream.entriesAdded();
    }
}

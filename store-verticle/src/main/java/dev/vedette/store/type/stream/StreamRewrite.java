package dev.vedette.store.type.stream;

import static dev.vedette.store.type.stream.EntryReplies.word;

import dev.vedette.store.extension.CommandWriter;
import dev.vedette.syntax.Decimals;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * Writes a large stream as commands, so that the receiver never buffers it whole. A RESTORE first creates the stream with
 * its groups, because no other command can recreate a pending entry whose stream entry has been deleted.
 */
final class StreamRewrite {

    private static final long RESTORED_BYTES_MAX = 1 << 20;

    /** The most that a pending entry adds to a payload. */
    private static final int PENDING_BYTES = 49;

    private StreamRewrite() {}

    /** Returns false, without any output, if the stream is small, or if the commands would be refused. */
    static boolean write(byte[] key, StreamValue stream, CommandWriter out) throws IOException {
        if (stream.blobBytes() <= Math.min(RESTORED_BYTES_MAX, out.payloadBytesMax() / 2) || !isConsistent(stream)) {
            return false;
        }
        // XCLAIM resets its consumer's idle time, so it is used only if necessary.
        long pending = stream.groups().stream().mapToLong(StreamGroup::pending).sum();
        boolean claims = pending * PENDING_BYTES > out.payloadBytesMax() / 2;
        out.restore(key, claims ? withoutClaimable(stream) : stream.withoutEntries());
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
        if (claims) {
            for (StreamGroup group : stream.groups()) {
                writeClaims(key, stream, group, out);
            }
        }
        return true;
    }

    private static StreamValue withoutClaimable(StreamValue stream) {
        StreamValue rest = stream.copyWithoutEntries();
        for (StreamGroup group : stream.groups()) {
            StreamGroup copy = Objects.requireNonNull(rest.group(group.name()));
            claimable(stream, group).forEach(at -> copy.removePending(copy.findPending(group.pendingId(at))));
        }
        return rest;
    }

    /** Returns the positions of the pending entries that XCLAIM can recreate. */
    private static LongStream claimable(StreamValue stream, StreamGroup group) {
        EntryFinder entries = new EntryFinder(stream);
        return LongStream.iterate(group.firstPending(), at -> at >= 0, group::nextPending)
                .filter(at -> group.owner(at) != null && entries.find(group.pendingId(at)) != null);
    }

    private static void writeClaims(byte[] key, StreamValue stream, StreamGroup group, CommandWriter out)
            throws IOException {
        for (var positions = claimable(stream, group).iterator(); positions.hasNext(); ) {
            long at = positions.nextLong();
            out.command(
                    word("XCLAIM"),
                    key,
                    group.name(),
                    StreamClaims.ownerName(group, at),
                    word("0"),
                    word(group.pendingId(at)),
                    word("TIME"),
                    Decimals.bytes(group.deliveredAtMillis(at)),
                    word("RETRYCOUNT"),
                    Decimals.bytes(group.deliveries(at)),
                    word("FORCE"),
                    word("JUSTID"));
        }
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

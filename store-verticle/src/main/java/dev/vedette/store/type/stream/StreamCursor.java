package dev.vedette.store.type.stream;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Decimals;
import java.lang.foreign.MemorySegment;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A zero-copy iterator over a stream's entries in an ID range, in either direction:
 *
 * <pre>
 *   while (cursor.next()) {                  // an entry: millis(), sequence(), fields()
 *       while (cursor.nextElement()) {       // a field name or a value
 * </pre>
 *
 * <p>Any write to the stream invalidates it.
 */
public final class StreamCursor {

    private final StreamValue stream;
    private final StreamId start;
    private final StreamId end;
    private final boolean backwards;
    private final boolean withDeleted;

    private int nextBlock;
    private @Nullable Blob block;
    private int packEnd;
    private int headFields;
    private int headFieldsAt;

    /** The offset at which iteration resumes: the start of the next entry, or its end when iterating backwards. */
    private int at;

    private int entryAt;
    private long flags;
    private long millis;
    private long sequence;
    private int fields;
    private int elementsLeft;
    private int elementAt;
    private int fieldAt;
    private int wordAt;

    StreamCursor(StreamValue stream, StreamId start, StreamId end, boolean backwards, boolean withDeleted) {
        this.stream = stream;
        this.start = start;
        this.end = end;
        this.backwards = backwards;
        this.withDeleted = withDeleted;
        int from = stream.blockOf(backwards ? end : start);
        this.nextBlock = backwards ? from : Math.max(from, 0);
    }

    /** Advances to the next entry. Returns false at the end. */
    public boolean next() {
        if (block != null && !backwards) {
            at = afterEntry();
        }
        while (true) {
            if (block == null && !enterBlock()) {
                return false;
            }
            if (!enterEntry()) {
                block = null;
                continue;
            }
            int beyond = backwards
                    ? StreamId.compare(start.millis(), start.sequence(), millis, sequence)
                    : StreamId.compare(millis, sequence, end.millis(), end.sequence());
            int before = backwards
                    ? StreamId.compare(millis, sequence, end.millis(), end.sequence())
                    : StreamId.compare(start.millis(), start.sequence(), millis, sequence);
            if (before <= 0 && (withDeleted || (flags & StreamBlock.DELETED) == 0)) {
                return beyond <= 0;
            }
            at = backwards ? entryAt : afterEntry();
        }
    }

    private boolean enterBlock() {
        if (nextBlock < 0 || nextBlock >= stream.blockCount()) {
            return false;
        }
        StreamBlock next = stream.block(nextBlock);
        nextBlock += backwards ? -1 : 1;
        block = next.pack();
        packEnd = next.end();
        headFields = next.headFields();
        headFieldsAt = next.headFieldsAt();
        at = backwards ? packEnd : next.entriesAt() + (withDeleted ? 0 : next.trimmedBytes());
        return true;
    }

    /** Reads the header of the next entry in the block. Returns false if the block has no more entries. */
    private boolean enterEntry() {
        Blob pack = pack();
        StreamBlock here = new StreamBlock(pack);
        int entry = at;
        if (backwards) {
            entry = here.entryBefore(at);
            at = entry;
        }
        if (entry < 0 || entry >= packEnd) {
            return false;
        }
        entryAt = entry;
        flags = BlobListpack.integer(pack, entry);
        int part = BlobListpack.next(pack, entry);
        millis = here.millis() + BlobListpack.integer(pack, part);
        part = BlobListpack.next(pack, part);
        sequence = here.sequence() + BlobListpack.integer(pack, part);
        wordAt = BlobListpack.next(pack, part);
        if ((flags & StreamBlock.SAME_FIELDS) != 0) {
            fields = headFields;
            fieldAt = headFieldsAt;
        } else {
            fields = (int) BlobListpack.integer(pack, wordAt);
            wordAt = BlobListpack.next(pack, wordAt);
        }
        elementsLeft = 2 * fields;
        return true;
    }

    private int afterEntry() {
        int words = (flags & StreamBlock.SAME_FIELDS) != 0 ? (elementsLeft + 1) / 2 : elementsLeft;
        Blob pack = pack();
        int position = wordAt;
        for (int i = 0; i < words; i++) {
            position = BlobListpack.next(pack, position);
        }
        return BlobListpack.next(pack, position);
    }

    // ------------------------------------------------------------------ current entry

    /** Returns the millisecond part of the entry's ID. */
    public long millis() {
        return millis;
    }

    /** Returns the sequence part of the entry's ID. */
    public long sequence() {
        return sequence;
    }

    public StreamId id() {
        return new StreamId(millis, sequence);
    }

    /** Returns the number of fields in the entry. */
    public int fields() {
        return fields;
    }

    /** Advances to the entry's next element: a field name and its value alternate. Returns false at the end. */
    public boolean nextElement() {
        if (elementsLeft == 0) {
            return false;
        }
        if ((elementsLeft-- & 1) == 0 && (flags & StreamBlock.SAME_FIELDS) != 0) {
            elementAt = fieldAt;
            fieldAt = BlobListpack.next(pack(), fieldAt);
        } else {
            elementAt = wordAt;
            wordAt = BlobListpack.next(pack(), wordAt);
        }
        return true;
    }

    /** Returns a copy of the current element. */
    public byte[] element() {
        Blob pack = pack();
        return BlobListpack.isInteger(pack, elementAt)
                ? Decimals.bytes(BlobListpack.integer(pack, elementAt))
                : pack.toArray(BlobListpack.textOffset(pack, elementAt), BlobListpack.textLength(pack, elementAt));
    }

    /** Returns a {@linkplain Blob#view view} of the current element. */
    MemorySegment elementView() {
        Blob pack = pack();
        return BlobListpack.isInteger(pack, elementAt)
                ? MemorySegment.ofArray(element())
                : pack.view(BlobListpack.textOffset(pack, elementAt), BlobListpack.textLength(pack, elementAt));
    }

    /** Writes the current element as a bulk string. */
    void replyElement(Replies out) {
        Blob pack = pack();
        if (BlobListpack.isInteger(pack, elementAt)) {
            out.bulkInteger(BlobListpack.integer(pack, elementAt));
            return;
        }
        out.bulk(pack, BlobListpack.textOffset(pack, elementAt), BlobListpack.textLength(pack, elementAt));
    }

    void digestElement(ValueDigest digest) {
        Blob pack = pack();
        if (BlobListpack.isInteger(pack, elementAt)) {
            digest.ordered(element());
        } else {
            digest.ordered(pack, BlobListpack.textOffset(pack, elementAt), BlobListpack.textLength(pack, elementAt));
        }
    }

    private Blob pack() {
        return Objects.requireNonNull(block);
    }

    // ------------------------------------------------------------------ for StreamValue

    /** Returns the index of the block that holds the entry. */
    int blockNumber() {
        return backwards ? nextBlock + 1 : nextBlock - 1;
    }

    /** Returns the entry's offset in its block. */
    int entryAt() {
        return entryAt;
    }
}

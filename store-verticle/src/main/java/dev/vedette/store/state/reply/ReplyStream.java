package dev.vedette.store.state.reply;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.StringValue;
import org.jspecify.annotations.Nullable;

/**
 * Decides which bytes enter a session's {@link OutputBuffer}, and in which order. It keeps out-of-band messages out of a
 * reply, and discards output that is muted or exceeds the {@link Limit}.
 *
 * <p>Invariant: a reply stays in the buffer until it is complete, so it can always be withdrawn as a whole.
 */
public final class ReplyStream {

    /** Bounds the memory of the output. It is consulted whenever more than a few kilobytes are about to grow. */
    public interface Limit {
        /**
         * Returns null to continue, or the error that replaces the current reply. If there is no reply to replace, an
         * error {@linkplain #close closes} the stream.
         *
         * @param moreBytes the growth of the output beyond the buffer's size
         * @param replyBytes the resulting length of the current reply, or -1 if there is no reply to replace
         */
        @Nullable
        String refusal(long moreBytes, long replyBytes);
    }

    private static final int UNCHECKED_BYTES_MAX = 16 * 1024;

    final OutputBuffer buffer = new OutputBuffer();

    private Limit limit = (_, _) -> null;
    /** Whether the stream is muted, closed, or in a refused reply. */
    private boolean discarding;

    private boolean muted;
    private boolean closed;
    private boolean replying;
    private @Nullable String refusal;
    private long replyStart;
    private long replyEnd;
    /** The messages that arrived during the current reply. */
    private @Nullable ReplyStream heldMessages;

    ReplyStream() {}

    public void setLimit(Limit newLimit) {
        limit = newLimit;
    }

    /** Discards the buffered output and all later output. */
    public void close() {
        closed = true;
        discarding = true;
        heldMessages = null;
        buffer.clear();
        buffer.releaseChunk();
    }

    /** Returns the previous setting. */
    boolean setMuted(boolean newMuted) {
        boolean previous = muted;
        muted = newMuted;
        discarding = muted || closed || refusal != null;
        return previous;
    }

    boolean isDiscarding() {
        return discarding;
    }

    // ------------------------------------------------------------------ writing

    /** Ensures that {@code count} more bytes fit into the buffer's tail. Returns false if they must be discarded. */
    boolean reserve(int count) {
        return !discarding && (buffer.tail.length - buffer.tailLength >= count || grow(count));
    }

    private boolean grow(int count) {
        if (admits(count)) {
            buffer.makeRoom(count);
        }
        return !discarding;
    }

    private boolean admits(long count) {
        if (discarding || buffer.size() + count <= UNCHECKED_BYTES_MAX) {
            return !discarding;
        }
        String error = !buffer.usesParts() && buffer.size() + count > OutputBuffer.ARRAY_BYTES_MAX
                ? "ERR the reply exceeds 2 GiB"
                : limit.refusal(count, replying ? buffer.position() + count - replyStart : -1);
        if (error != null && replying) {
            refusal = error;
            discarding = true;
            buffer.truncate(replyStart);
        } else if (error != null) {
            close();
        }
        return !discarding;
    }

    void write(byte[] array, int offset, int count) {
        if (!buffer.isShort(count)) {
            write(Blob.wrap(array), offset, count, false);
        } else if (reserve(count)) {
            System.arraycopy(array, offset, buffer.tail, buffer.tailLength, count);
            buffer.tailLength += count;
        }
    }

    /** See {@link OutputBuffer#appendPrefix}. */
    void write(Blob blob, int at, int count, boolean mayShare) {
        // The cost of a long range is known only once it has been shared or copied, so it is checked piece by piece.
        for (int done = 0; done < count && (buffer.isShort(count) && !mayShare ? reserve(count) : admits(0)); ) {
            done += buffer.appendPrefix(blob, at + done, count - done, mayShare);
        }
    }

    void write(StringValue string, int from, int count) {
        for (int at = from; at < from + count && !discarding; ) {
            int inPage = at % StringValue.PAGE_BYTES;
            int piece = Math.min(from + count - at, StringValue.PAGE_BYTES - inPage);
            write(string.pageAt(at), inPage, piece, !buffer.isShort(count));
            at += piece;
        }
    }

    // ------------------------------------------------------------------ replies

    void beginReply() {
        replying = true;
        replyStart = buffer.position();
    }

    /** Returns whether a reply is in progress and has written something. */
    boolean isInReply() {
        return replying && !discarding && buffer.position() > replyStart;
    }

    /** Ends the command's output. Returns the error that the caller must write in place of a refused reply, or null. */
    @Nullable
    String endContent() {
        replying = false;
        String error = refusal;
        if (error != null) {
            refusal = null;
            setMuted(muted);
        }
        return error;
    }

    /** Ends the reply, and inserts the held messages before it. */
    void endReply() {
        replyEnd = buffer.position();
        ReplyStream held = heldMessages;
        if (held == null) {
            return;
        }
        heldMessages = null;
        message(held.buffer.tail, held.buffer.tailLength, false, null);
        if (!closed && replyStart >= buffer.takenBytes()) {
            buffer.moveBack(replyEnd, replyStart);
            replyStart += held.buffer.size();
            replyEnd += held.buffer.size();
        }
    }

    /** Returns the position at which the last command's reply starts. */
    public long lastReplyStart() {
        return replyStart;
    }

    public long lastReplyEnd() {
        return replyEnd;
    }

    // ------------------------------------------------------------------ messages

    /** Returns whether no reply is buffered or in progress, so that a message may bypass the buffer. */
    public boolean isIdle() {
        return buffer.size() == 0 && !replying && !closed;
    }

    /** Appends an encoded message, which may continue in {@code rest}, even while muted. */
    void message(byte[] encoded, int length, boolean asPush, @Nullable StringValue rest) {
        if (replying && !closed) {
            ReplyStream held = heldMessages();
            held.message(encoded, length, asPush, rest);
            if (held.closed) {
                close();
            }
            return;
        }
        boolean wasMuted = setMuted(false);
        if (reserve(1)) {
            buffer.tail[buffer.tailLength++] = asPush ? (byte) '>' : encoded[0];
        }
        write(encoded, 1, length - 1);
        if (rest != null) {
            write(rest, 0, rest.length());
        }
        setMuted(wasMuted);
    }

    private ReplyStream heldMessages() {
        if (heldMessages == null) {
            ReplyStream held = new ReplyStream();
            // Its array is about to double.
            held.limit = (moreBytes, _) -> limit.refusal(2 * held.buffer.size() + moreBytes, -1);
            heldMessages = held;
        }
        return heldMessages;
    }
}

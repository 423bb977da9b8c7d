package dev.vedette.store.state.session;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.StringValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Doubles;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a session's replies as RESP2 or RESP3 into a growable buffer. All replies are written through this class.
 *
 * <p>Most methods write one complete reply. Those that start an aggregate ({@link #array}, {@link #map} and so on) must
 * be followed by that many replies, or twice as many for a map. In RESP2, missing types are encoded as in Redis: maps
 * and sets as arrays, doubles as bulk strings, and booleans as integers.
 */
public final class Replies implements ReplyWriter {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] QUEUED = "+QUEUED\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PONG = "+PONG\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL_BULK = "$-1\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL_ARRAY = "*-1\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL = "_\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CRLF = {'\r', '\n'};
    private static final byte[] NONE = new byte[0];
    private static final int FIRST_BYTES = 1024;
    /** Strings of at least this length are added to a reply by reference instead of being copied. */
    static final int LENT_BYTES_MIN = 64 * 1024;

    /** The same for an element of a collection. It is higher, because a write to a pinned collection copies its index. */
    private static final int LENT_ELEMENT_BYTES_MIN = 256 * 1024;
    /**
     * Once the buffer holds this many bytes, each attempt to grow it first checks with the outlet whether to continue.
     */
    static final int OUTLET_CHECK_BYTES_MIN = 16 * 1024;
    /** The approximate size of the parts in which a long reply is passed to the outlet. */
    public static final int PART_BYTES = 4 * 1024 * 1024;

    private static final int PART_BYTES_MIN = PART_BYTES / 2;

    /** A long string is copied in pieces of this size, so that the buffer never has to hold all of it. */
    private static final int PIECE_BYTES = 256 * 1024;
    /** Doubles of this magnitude or more are formatted with an exponent. */
    private static final long MAX_PLAIN_INTEGER = 100_000_000_000_000_000L;

    private byte[] buffer = NONE;
    private int length;
    private int protocol = 2;
    private long errors;
    private String lastError = "";
    private boolean lastErrorCounted;
    private boolean borrowing;
    private int peakLength;
    /** Bytes that have left the buffer since the start. */
    private long takenBytes;

    private long lastReplyStart;
    private long lastReplyEnd;
    private boolean muted;
    private boolean replying;
    private int replyStart;
    private byte[] messages = NONE;
    private int messagesLength;
    private @Nullable Outlet outlet;
    /** The offset of the outermost open aggregate of unknown length, or -1 if there is none. */
    private int openAt = -1;
    /** Whether the outlet has refused further output, which is then discarded. */
    private boolean dropped;

    private List<Lent> lent = List.of();
    private long lentBytes;
    private boolean lending;

    /**
     * A zero-copy reference to bytes that are part of the output.
     *
     * @param at the offset in {@link #buffer} before which the bytes are inserted
     * @param bytes released when the buffer is emptied, so a receiver must retain them
     */
    public record Lent(int at, ByteBuf bytes) {}

    /** The destination of replies. It receives a long reply in parts while the reply is still being written. */
    public interface Outlet {
        /**
         * Returns whether to continue a reply that has {@code bytes} buffered so far. False discards it and all later
         * output.
         */
        boolean wants(long bytes);

        /** Receives the output written so far, and takes ownership of the array. */
        void take(byte[] array, int length, List<Lent> lent);
    }

    /** Sets the outlet, which enables streaming of long replies and zero-copy strings. */
    public void setOutlet(Outlet newOutlet) {
        outlet = newOutlet;
        lending = true;
    }

    /** Discards the zero-copy parts, which unpins their values, and adds no more. Call when the connection closes. */
    public void stopLending() {
        lending = false;
        releaseLent(-1);
    }

    /** Sets the protocol version for subsequent replies: 2 or 3 (HELLO). */
    public void setProtocol(int protocol) {
        this.protocol = protocol;
    }

    @Override
    public int protocol() {
        return protocol;
    }

    /** While muted, replies are discarded, but errors are still counted (CLIENT REPLY OFF). */
    public void setMuted(boolean muted) {
        this.muted = muted || dropped;
    }

    /** Returns whether replies are being discarded. Code that generates a long reply can then stop early. */
    public boolean isMuted() {
        return muted;
    }

    /** Returns the total number of error replies written. */
    public long errors() {
        return errors;
    }

    /** Returns the text of the last error reply, without the leading minus. */
    public String lastError() {
        return lastError;
    }

    /** Returns whether the last error reply is already included in the error statistics. */
    public boolean isLastErrorCounted() {
        return lastErrorCounted;
    }

    // ------------------------------------------------------------------ buffer

    /** Returns the array whose first {@link #length()} bytes are the replies. */
    public byte[] buffer() {
        return buffer;
    }

    /** Returns the memory used by the buffers and by zero-copy strings. */
    public long heldBytes() {
        return lentBytes + messages.length + (borrowing ? length : buffer.length);
    }

    /** Returns the highest buffer usage since {@link #resetPeak}. */
    public int peakLength() {
        return Math.max(peakLength, length);
    }

    /** Resets {@link #peakLength}. */
    public void resetPeak() {
        peakLength = 0;
    }

    /** Returns the number of buffered bytes. */
    public int length() {
        return dropped ? 0 : length; // the write that triggered the drop may have left bytes behind
    }

    /** Returns the zero-copy parts, in output order. */
    public List<Lent> lent() {
        return lent;
    }

    /** Empties the buffer. Keeps the array for reuse, unless it has grown large and is not borrowed. */
    public void clear() {
        peakLength = Math.max(peakLength, length);
        takenBytes = position();
        length = 0;
        releaseLent(-1);
        // A long array may have been passed to message(), which keeps it.
        if (buffer.length >= LENT_BYTES_MIN && !borrowing) {
            buffer = NONE;
        }
    }

    /** Empties the buffer and releases the array, so that an idle client holds no memory. */
    public void release() {
        peakLength = Math.max(peakLength, length);
        takenBytes = position();
        length = 0;
        releaseLent(-1);
        buffer = NONE;
        borrowing = false;
    }

    /** Uses the caller's array as the buffer until {@link #giveBack}. The current buffer must be empty. */
    public void borrow(byte[] array) {
        if (length != 0) {
            throw new IllegalStateException("cannot borrow an array while replies are buffered");
        }
        buffer = array;
        borrowing = true;
    }

    /** Returns whether the buffer is an array supplied through {@link #borrow}. */
    public boolean isBorrowing() {
        return borrowing;
    }

    /**
     * Stops using the array supplied through {@link #borrow}.
     *
     * @return that array or its larger replacement, or null if it was released or still holds replies
     */
    public byte @Nullable [] giveBack() {
        if (!borrowing || length != 0) {
            borrowing = false;
            return null;
        }
        byte[] lent = buffer;
        release();
        return lent;
    }

    /** Discards everything from {@code position} onwards. */
    public void truncate(int position) {
        length = Math.min(position, length);
        releaseLent(position);
    }

    private void addLent(ByteBuf bytes) {
        lent = lent.isEmpty() ? new ArrayList<>() : lent;
        lent.add(new Lent(length, bytes));
        lentBytes += bytes.readableBytes();
    }

    /** Discards the zero-copy parts after an offset. */
    private void releaseLent(int after) {
        while (lentBytes > 0 && lent.getLast().at > after) {
            ByteBuf bytes = lent.removeLast().bytes;
            lentBytes -= bytes.readableBytes();
            bytes.release();
        }
    }

    /** Moves the zero-copy parts after an offset at which {@code count} bytes were inserted. */
    private void shiftLent(int after, int count) {
        for (int i = lent.size() - 1; i >= 0 && lent.get(i).at > after; i--) {
            lent.set(i, new Lent(lent.get(i).at + count, lent.get(i).bytes));
        }
    }

    /** Returns a copy of the output from an offset of the buffer on, including the zero-copy parts. */
    byte[] copyFrom(int start) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        int from = start;
        for (Lent part : lent) {
            if (part.at > start) {
                copy.write(buffer, from, part.at - from);
                copy.writeBytes(ByteBufUtil.getBytes(part.bytes));
                from = part.at;
            }
        }
        copy.write(buffer, from, length - from);
        return copy.toByteArray();
    }

    /** Returns a copy of the buffered bytes. */
    public byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    /**
     * Ensures capacity for {@code more} bytes. May pass the buffered output to the outlet, which invalidates offsets.
     */
    private void ensure(int more) {
        if (buffer.length - length < more) {
            flushToOutlet();
            grow(more);
        }
    }

    /** Passes a large buffer to the outlet, or discards it if the outlet refuses it. */
    private void flushToOutlet() {
        Outlet to = outlet;
        if (to == null || length < OUTLET_CHECK_BYTES_MIN || dropped) {
            length = dropped ? 0 : length;
        } else if (!to.wants(length)) {
            dropped = true;
            muted = true;
            length = 0;
            stopLending();
        } else if (length >= PART_BYTES_MIN && openAt < 0) {
            to.take(buffer, length, lent);
            release();
            buffer = new byte[PART_BYTES];
            replyStart = Integer.MAX_VALUE; // already sent, so held-back messages go after the reply
        }
    }

    /** Ensures capacity for {@code more} bytes without flushing, so offsets stay valid. */
    private void grow(int more) {
        if (buffer.length - length < more) {
            long wanted = Math.max(Math.max(FIRST_BYTES, (long) buffer.length * 2), (long) length + more);
            if ((long) length + more > Integer.MAX_VALUE - 16) {
                throw new OutOfMemoryError("reply exceeds 2 GiB");
            }
            buffer = Arrays.copyOf(buffer, (int) Math.min(wanted, Integer.MAX_VALUE - 16));
        }
    }

    private void put(byte[] bytes) {
        if (muted) {
            return;
        }
        ensure(bytes.length);
        System.arraycopy(bytes, 0, buffer, length, bytes.length);
        length += bytes.length;
    }

    private void header(char type, long number) {
        if (muted) {
            return;
        }
        ensure(3 + Decimals.LENGTH_MAX);
        byte[] to = buffer;
        int at = length;
        to[at++] = (byte) type;
        if (number >= 0 && number < 10) {
            to[at++] = (byte) ('0' + number);
        } else {
            at = Decimals.write(number, to, at);
        }
        to[at++] = '\r';
        to[at++] = '\n';
        length = at;
    }

    /** Appends bytes that are already RESP-encoded. */
    public void raw(byte[] resp, int offset, int count) {
        if (muted) {
            return;
        }
        ensure(count);
        System.arraycopy(resp, offset, buffer, length, count);
        length += count;
    }

    // ------------------------------------------------------------------ messages

    /** Returns whether no reply is buffered or in progress, so that a message may bypass the buffer. */
    public boolean isIdle() {
        return length == 0 && !replying && !dropped;
    }

    /**
     * Marks the start of a command's reply. Messages are held back until {@link #endReply} so that they cannot split
     * it.
     */
    public void beginReply() {
        replying = true;
        openAt = -1;
        replyStart = length;
        lastReplyStart = position();
    }

    /** Returns the number of bytes written since the start, including those passed by reference. */
    public long position() {
        return takenBytes + length + lentBytes;
    }

    /** Returns the number of bytes that have left the buffer since the start. */
    public long takenBytes() {
        return takenBytes;
    }

    /** Returns where the last command's reply starts, on the scale of {@link #takenBytes}. */
    public long lastReplyStart() {
        return lastReplyStart;
    }

    public long lastReplyEnd() {
        return lastReplyEnd;
    }

    /** Marks the end of a command's reply, and inserts the held-back messages before it. */
    public void endReply() {
        replying = false;
        lastReplyEnd = position();
        if (messagesLength > 0) {
            if (replyStart != Integer.MAX_VALUE) {
                lastReplyStart += messagesLength;
                lastReplyEnd += messagesLength;
            }
            int at = Math.min(replyStart, length);
            grow(messagesLength);
            System.arraycopy(buffer, at, buffer, at + messagesLength, length - at);
            System.arraycopy(messages, 0, buffer, at, messagesLength);
            length += messagesLength;
            shiftLent(at, messagesLength);
            messagesLength = 0;
            messages = NONE;
        }
    }

    /**
     * Appends an out-of-band message, such as a pub/sub message, even while muted. It is given as a RESP2 array and
     * becomes a push in RESP3. A long message is not copied, so its array must not be modified afterwards.
     */
    public void message(byte[] array, int offset, int count) {
        appendMessage(array, offset, count, protocol == 3);
    }

    /** Appends a message that is encoded identically in both protocols, such as a MONITOR line. */
    public void notice(byte[] resp) {
        appendMessage(resp, 0, resp.length, false);
    }

    private void appendMessage(byte[] array, int offset, int count, boolean asPush) {
        if (dropped) {
            return;
        }
        int at;
        byte[] to;
        if (!replying && lending && count >= LENT_BYTES_MIN) {
            lend(array, offset, count, asPush);
            return;
        }
        if (replying) {
            at = messagesLength;
            messages = messages.length - at < count ? Arrays.copyOf(messages, (at + count) * 2) : messages;
            messagesLength += count;
            to = messages;
        } else {
            ensure(count);
            at = length;
            length += count;
            to = buffer;
        }
        System.arraycopy(array, offset, to, at, count);
        if (asPush) {
            to[at] = '>';
        }
    }

    /** Adds a long message by reference. Only its first byte, the RESP type, differs between receivers. */
    private void lend(byte[] array, int offset, int count, boolean asPush) {
        ensure(1);
        buffer[length++] = asPush ? (byte) '>' : array[offset];
        addLent(Unpooled.wrappedBuffer(array, offset + 1, count - 1));
    }

    // ------------------------------------------------------------------ simple replies

    @Override
    public void write(Reply reply) {
        if (reply instanceof Reply.Error(String text)) {
            error(ByteText.encode(text));
        } else {
            byte[] encoded = RespEncoder.reply(reply, protocol == 3).getBytes();
            raw(encoded, 0, encoded.length);
        }
    }

    @Override
    public void ok() {
        put(OK);
    }

    /** Writes {@code +QUEUED}. */
    public void queued() {
        put(QUEUED);
    }

    /** Writes {@code +PONG}. */
    public void pong() {
        put(PONG);
    }

    @Override
    public void simple(String text) {
        if (muted) {
            return;
        }
        int count = text.length();
        ensure(count + 3);
        int at = length;
        buffer[at++] = '+';
        for (int i = 0; i < count; i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                put(("+" + text + "\r\n").getBytes(StandardCharsets.UTF_8));
                return;
            }
            buffer[at++] = (byte) c;
        }
        buffer[at++] = '\r';
        buffer[at++] = '\n';
        length = at;
    }

    @Override
    public void error(String text) {
        error(text, false);
    }

    /**
     * Like {@link #error(String)}.
     *
     * @param counted whether the error statistics already include this error because a nested command raised it
     */
    public void error(String text, boolean counted) {
        errors++;
        lastError = text;
        lastErrorCounted = counted;
        byte[] bytes =
                ("-" + text.replace('\r', ' ').replace('\n', ' ') + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        put(bytes);
    }

    @Override
    public void integer(long value) {
        header(':', value);
    }

    @Override
    public void bool(boolean value) {
        if (protocol == 3) {
            put(value ? new byte[] {'#', 't', '\r', '\n'} : new byte[] {'#', 'f', '\r', '\n'});
        } else {
            integer(value ? 1 : 0);
        }
    }

    @Override
    public void nil() {
        put(protocol == 3 ? NULL : NULL_BULK);
    }

    /** Writes a missing aggregate: null in RESP3, a null array in RESP2. */
    public void nilArray() {
        put(protocol == 3 ? NULL : NULL_ARRAY);
    }

    // ------------------------------------------------------------------ strings

    @Override
    public void bulk(byte[] bytes) {
        bulk(bytes, 0, bytes.length);
    }

    @Override
    public void bulk(byte[] array, int offset, int count) {
        if (muted) {
            return;
        }
        header('$', count);
        ensure(count + 2);
        byte[] to = buffer;
        int at = length;
        if (count <= Long.BYTES && offset <= array.length - Long.BYTES && at <= to.length - Long.BYTES) {
            // Copying one word is faster than arraycopy. The excess bytes are overwritten later.
            LONGS.set(to, at, (long) LONGS.get(array, offset));
        } else {
            System.arraycopy(array, offset, to, at, count);
        }
        to[at + count] = '\r';
        to[at + count + 1] = '\n';
        length = at + count + 2;
    }

    @Override
    public void bulk(Blob blob, int at, int count) {
        if (muted) {
            return;
        }
        header('$', count);
        if (count > PIECE_BYTES) {
            bulkPart(blob, at, count);
            endBulk();
            return;
        }
        ensure(count + 2);
        if (count <= Long.BYTES && at <= blob.length() - Long.BYTES && length <= buffer.length - Long.BYTES) {
            LONGS.set(buffer, length, blob.getLong(at)); // the excess bytes are overwritten later
        } else {
            blob.read(at, buffer, length, count);
        }
        length += count;
        buffer[length++] = '\r';
        buffer[length++] = '\n';
    }

    @Override
    public void bulk(Value owner, Blob blob, int at, int count) {
        if (count < LENT_ELEMENT_BYTES_MIN || !lending || muted) {
            bulk(blob, at, count);
            return;
        }
        header('$', count);
        if (lending) { // the header may have exceeded an output limit
            addLent(new PinnedBytes(owner, List.of(blob.view(at, count))));
        }
        endBulk();
    }

    @Override
    public void beginBulk(long count) {
        header('$', count);
    }

    @Override
    public void bulkPart(byte[] array, int offset, int count) {
        raw(array, offset, count);
    }

    @Override
    public void bulkPart(Blob blob, int at, int count) {
        for (int done = 0; done < count && !muted; ) {
            int piece = Math.min(count - done, PIECE_BYTES);
            ensure(piece);
            blob.read(at + done, buffer, length, piece);
            length += piece;
            done += piece;
        }
    }

    @Override
    public void bulkParts(Value owner, List<MemorySegment> views) {
        if (lending
                && !muted
                && views.stream().mapToLong(MemorySegment::byteSize).sum() >= LENT_BYTES_MIN) {
            addLent(new PinnedBytes(owner, views));
            return;
        }
        for (MemorySegment view : views) {
            for (long done = 0; done < view.byteSize() && !muted; done += PIECE_BYTES) {
                int piece = (int) Math.min(view.byteSize() - done, PIECE_BYTES);
                ensure(piece);
                MemorySegment.copy(view, ValueLayout.JAVA_BYTE, done, buffer, length, piece);
                length += piece;
            }
        }
    }

    @Override
    public void endBulk() {
        put(CRLF);
    }

    /** Writes a non-integer string entry as a bulk string. */
    public void bulkOf(Object entry) {
        bulkOf(entry, 0, Entries.stringLength(entry));
    }

    /** Writes a range of a string entry as a bulk string. */
    public void bulkOf(Object entry, int from, int count) {
        if (muted) {
            return;
        }
        header('$', count);
        if (count >= LENT_BYTES_MIN && lending && Entries.value(entry) instanceof StringValue string) {
            addLent(new PinnedBytes(string, string.views(from, count)));
            ensure(2);
        } else {
            ensure(count + 2);
            Entries.copyString(entry, from, buffer, length, count);
            length += count;
        }
        buffer[length++] = '\r';
        buffer[length++] = '\n';
    }

    @Override
    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes an integer as a bulk string of decimal digits. */
    public void bulkInteger(long value) {
        if (muted) {
            return;
        }
        header('$', Decimals.length(value));
        ensure(Decimals.LENGTH_MAX + 2);
        length = Decimals.write(value, buffer, length);
        buffer[length++] = '\r';
        buffer[length++] = '\n';
    }

    /** Writes a stream ID as a bulk string: two unsigned numbers joined by a hyphen. */
    public void bulkPair(long first, long second) {
        if (first < 0 || second < 0) {
            bulk(Long.toUnsignedString(first) + "-" + Long.toUnsignedString(second));
            return;
        }
        if (muted) {
            return;
        }
        header('$', Decimals.length(first) + 1 + Decimals.length(second));
        ensure(2 * Decimals.LENGTH_MAX + 3);
        length = Decimals.write(first, buffer, length);
        buffer[length++] = '-';
        length = Decimals.write(second, buffer, length);
        buffer[length++] = '\r';
        buffer[length++] = '\n';
    }

    @Override
    public void dbl(double value) {
        long integer = (long) value;
        // Allocation-free path for integral scores, the common case. Zero is excluded because it may be -0.
        if (protocol == 2 && integer == value && integer != 0 && Math.abs(integer) < MAX_PLAIN_INTEGER) {
            bulkInteger(integer);
            return;
        }
        String text = Doubles.text(value);
        if (protocol == 3) {
            put(("," + text + "\r\n").getBytes(StandardCharsets.US_ASCII));
        } else {
            bulk(text);
        }
    }

    /** Like {@link #dbl}, but with no exponent and up to 17 decimals. */
    public void plainDouble(double value) {
        plainDouble(new BigDecimal(value));
    }

    /** Like {@link #plainDouble(double)}, for a long double. */
    public void plainDouble(BigDecimal value) {
        byte[] text = LongDoubles.text(value);
        if (protocol == 3) {
            put(new byte[] {','});
            put(text);
            put(new byte[] {'\r', '\n'});
        } else {
            bulk(text);
        }
    }

    /** Writes a big number: a decimal integer that may exceed 64 bits. It is a bulk string in RESP2. */
    public void bigNumber(String digits) {
        if (protocol == 3) {
            put(("(" + digits + "\r\n").getBytes(StandardCharsets.US_ASCII));
        } else {
            bulk(digits);
        }
    }

    /** Writes a verbatim string with its three-letter format (txt or mkd). It is a bulk string in RESP2. */
    public void verbatim(String format, byte[] text) {
        if (protocol == 3) {
            byte[] whole = new byte[text.length + 4];
            for (int i = 0; i < 3; i++) {
                whole[i] = (byte) format.charAt(i);
            }
            whole[3] = ':';
            System.arraycopy(text, 0, whole, 4, text.length);
            if (muted) {
                return;
            }
            header('=', whole.length);
            put(whole);
            put(new byte[] {'\r', '\n'});
        } else {
            bulk(text);
        }
    }

    // ------------------------------------------------------------------ aggregates

    @Override
    public void array(long count) {
        header('*', count);
    }

    @Override
    public void map(int pairs) {
        if (protocol == 3) {
            header('%', pairs);
        } else {
            header('*', 2L * pairs);
        }
    }

    /** Starts a set of {@code count} replies. */
    public void set(int count) {
        header(protocol == 3 ? '~' : '*', count);
    }

    /** Starts a push message of {@code count} replies. It is an array in RESP2. */
    public void push(int count) {
        header(protocol == 3 ? '>' : '*', count);
    }

    @Override
    public int open() {
        openAt = openAt < 0 ? length : openAt;
        return length;
    }

    @Override
    public void closeArray(int mark, int count) {
        close(mark, '*', count);
    }

    /** Like {@link #closeArray}, for a map. */
    public void closeMap(int mark, int pairs) {
        if (protocol == 3) {
            close(mark, '%', pairs);
        } else {
            close(mark, '*', 2L * pairs);
        }
    }

    /** Like {@link #closeArray}, for a set. */
    public void closeSet(int mark, int count) {
        close(mark, protocol == 3 ? '~' : '*', count);
    }

    /** Inserts a bulk string at {@code mark}. */
    public void insertBulk(int mark, byte[] bytes) {
        if (muted) {
            return;
        }
        int more = 5 + Decimals.length(bytes.length) + bytes.length;
        grow(more);
        System.arraycopy(buffer, mark, buffer, mark + more, length - mark);
        shiftLent(mark, more);
        int end = length + more;
        length = mark;
        bulk(bytes);
        length = end;
    }

    private void close(int mark, char type, long count) {
        if (mark == openAt) {
            openAt = -1;
        }
        if (muted) {
            return;
        }
        int headerLength = 3 + Decimals.length(count);
        grow(headerLength);
        System.arraycopy(buffer, mark, buffer, mark + headerLength, length - mark);
        shiftLent(mark, headerLength);
        int end = length + headerLength;
        length = mark;
        header(type, count);
        length = end;
    }

    /** Writes a name and its value, as one pair of a map. */
    public void field(String name, long value) {
        bulk(name);
        integer(value);
    }

    public void field(String name, String value) {
        bulk(name);
        bulk(value);
    }

    public void field(String name, byte[] value) {
        bulk(name);
        bulk(value);
    }
}

package dev.vedette.store.state.reply;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.StringValue;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.platform.number.LongDoubles;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Doubles;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a session's replies as RESP2 or RESP3 into its {@link ReplyStream}. All replies are written through this class.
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
    /** Doubles of this magnitude or more are formatted with an exponent. */
    private static final long MAX_PLAIN_INTEGER = 100_000_000_000_000_000L;

    private final ReplyStream stream = new ReplyStream();
    private final OutputBuffer output = stream.buffer;
    private final ReplyShape shape = new ReplyShape();
    private int protocol = 2;
    private long errors;
    private String lastError = "";
    private boolean lastErrorCounted;
    /** Whether the string since {@link #beginBulk} is long enough to be sent without a copy. */
    private boolean inLongBulk;

    public ReplyStream stream() {
        return stream;
    }

    public OutputBuffer output() {
        return output;
    }

    /** Sets the protocol version for subsequent replies: 2 or 3 (HELLO). */
    public void setProtocol(int protocol) {
        this.protocol = protocol;
    }

    @Override
    public int protocol() {
        return protocol;
    }

    /** While muted, replies are discarded, but errors are still counted (CLIENT REPLY OFF). Returns the previous setting. */
    public boolean setMuted(boolean muted) {
        shape.exempt();
        return stream.setMuted(muted);
    }

    @Override
    public boolean isMuted() {
        return stream.isDiscarding();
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

    /** Returns the array whose first {@link #length()} bytes are the replies, if they are {@linkplain OutputBuffer#isContiguous contiguous}. */
    public byte[] buffer() {
        return output.tail;
    }

    /** Returns the number of buffered bytes, up to {@link Integer#MAX_VALUE}. */
    public int length() {
        return (int) Math.min(output.size(), Integer.MAX_VALUE);
    }

    /** See {@link OutputBuffer#position}. */
    public long position() {
        return output.position();
    }

    /** Empties the buffer. */
    public void clear() {
        output.clear();
    }

    /** Returns a copy of the buffered bytes. */
    public byte[] toBytes() {
        return output.copyFrom(output.takenBytes());
    }

    // ------------------------------------------------------------------ replies and messages

    /** Marks the start of a command's reply. Messages are held back until {@link #endReply}, so that they cannot split it. */
    public void beginReply() {
        stream.beginReply();
        shape.begin();
    }

    /** Returns whether the buffer ends within a reply, and therefore must not be sent yet. */
    public boolean isIncomplete() {
        return stream.isInReply() && !shape.isComplete();
    }

    /** Throws if the command has written anything other than one complete reply, or none. */
    public void checkReply() {
        if (stream.isInReply()) {
            shape.checkComplete();
        }
    }

    /** Accepts a missing element. As in Redis, EXEC's array has none for a command without a reply, such as CLIENT REPLY SKIP. */
    public void omitElement() {
        shape.value(0);
    }

    /** Withdraws the output from the position at which a command began. */
    public void truncate(long position) {
        shape.exempt();
        output.truncate(position);
    }

    /** Marks the end of a command's reply. A reply that exceeded its {@link ReplyStream.Limit} becomes an error. */
    public void endReply() {
        String refusal = stream.endContent();
        if (refusal != null) {
            error(refusal);
        }
        stream.endReply();
    }

    /**
     * Appends an out-of-band message, such as a pub/sub message, even while muted. It is given as a RESP2 array and
     * becomes a push in RESP3.
     *
     * @param rest the end of a long message, which its receivers share
     */
    public void message(Replies encoded, @Nullable StringValue rest) {
        stream.message(encoded.buffer(), encoded.length(), protocol == 3, rest);
    }

    /** Appends a message that is encoded identically in both protocols, such as a MONITOR line, or its next piece. */
    public void notice(byte[] resp) {
        stream.message(resp, resp.length, false, null);
    }

    /** Appends one reply that is already RESP-encoded. */
    public void raw(byte[] resp, int offset, int count) {
        shape.value(0);
        stream.write(resp, offset, count);
    }

    private void put(byte[] reply) {
        raw(reply, 0, reply.length);
    }

    /** Writes a value's first line, and reserves {@code more} bytes after it. Returns false if output is being discarded. */
    private boolean header(char type, long number, int more) {
        if (!stream.reserve(3 + Decimals.LENGTH_MAX + more)) {
            return false;
        }
        byte[] to = output.tail;
        int at = output.tailLength;
        to[at++] = (byte) type;
        if (number >= 0 && number < 10) {
            to[at++] = (byte) ('0' + number);
        } else {
            at = Decimals.write(number, to, at);
        }
        endLine(at);
        return true;
    }

    private void endLine(int at) {
        output.tail[at] = '\r';
        output.tail[at + 1] = '\n';
        output.tailLength = at + 2;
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
        int count = text.length();
        if (!stream.reserve(count + 3)) {
            return;
        }
        int at = output.tailLength;
        output.tail[at++] = '+';
        for (int i = 0; i < count; i++) {
            char c = text.charAt(i);
            if (c >= 0x80 || c < ' ') {
                put(("+" + oneLine(text) + "\r\n").getBytes(StandardCharsets.UTF_8));
                return;
            }
            output.tail[at++] = (byte) c;
        }
        shape.value(0);
        endLine(at);
    }

    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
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
        put(("-" + oneLine(text) + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void integer(long value) {
        shape.value(0);
        header(':', value, 0);
    }

    @Override
    public void unsigned(long value) {
        if (value >= 0) {
            integer(value);
        } else {
            bigNumber(Long.toUnsignedString(value));
        }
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

    @Override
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
        if (!output.isShort(count)) {
            bulk(Blob.wrap(array), offset, count);
        } else if (beginShortBulk(count)) {
            if (count <= Long.BYTES && offset <= array.length - Long.BYTES) {
                // Copying one word is faster than arraycopy. The excess bytes are overwritten later.
                LONGS.set(output.tail, output.tailLength, (long) LONGS.get(array, offset));
            } else {
                System.arraycopy(array, offset, output.tail, output.tailLength, count);
            }
            endLine(output.tailLength + count);
        }
    }

    @Override
    public void bulk(Blob blob, int at, int count) {
        if (!output.isShort(count)) {
            beginBulk(count);
            bulkPart(blob, at, count);
            endBulk();
        } else if (beginShortBulk(count)) {
            if (count <= Long.BYTES && at <= blob.length() - Long.BYTES) {
                LONGS.set(output.tail, output.tailLength, blob.getLong(at)); // the excess bytes are overwritten later
            } else {
                blob.read(at, output.tail, output.tailLength, count);
            }
            endLine(output.tailLength + count);
        }
    }

    /** Writes a string's header, and reserves its content and a spare word in the tail. */
    private boolean beginShortBulk(int count) {
        shape.value(0);
        return header('$', count, count + Long.BYTES);
    }

    @Override
    public void beginBulk(long count) {
        beginString('$', count);
    }

    private void beginString(char type, long count) {
        shape.bulkBytes(count);
        inLongBulk = !output.isShort(count);
        header(type, count, 0);
    }

    @Override
    public void bulkPart(byte[] array, int offset, int count) {
        shape.bulkBytes(-count);
        stream.write(array, offset, count);
    }

    @Override
    public void bulkPart(Blob blob, int at, int count) {
        shape.bulkBytes(-count);
        stream.write(blob, at, count, inLongBulk);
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
        if (!output.isShort(count) && Entries.value(entry) instanceof StringValue string) {
            header('$', count, 0);
            stream.write(string, from, count);
            endBulk();
        } else if (beginShortBulk(count)) {
            Entries.copyString(entry, from, output.tail, output.tailLength, count);
            endLine(output.tailLength + count);
        }
    }

    @Override
    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes an integer as a bulk string of decimal digits. */
    public void bulkInteger(long value) {
        if (beginShortBulk(Decimals.length(value))) {
            endLine(Decimals.write(value, output.tail, output.tailLength));
        }
    }

    /** Writes a stream ID as a bulk string: two unsigned numbers joined by a hyphen. */
    public void bulkPair(long first, long second) {
        if (first < 0 || second < 0) {
            bulk(Long.toUnsignedString(first) + "-" + Long.toUnsignedString(second));
        } else if (beginShortBulk(Decimals.length(first) + 1 + Decimals.length(second))) {
            int hyphen = Decimals.write(first, output.tail, output.tailLength);
            output.tail[hyphen] = '-';
            endLine(Decimals.write(second, output.tail, hyphen + 1));
        }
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
            put(("," + ByteText.of(text) + "\r\n").getBytes(StandardCharsets.US_ASCII));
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
            byte[] prefix = (format.substring(0, 3) + ":").getBytes(StandardCharsets.ISO_8859_1);
            beginString('=', (long) prefix.length + text.length);
            bulkPart(prefix, 0, prefix.length);
            bulkPart(text, 0, text.length);
            endBulk();
        } else {
            bulk(text);
        }
    }

    // ------------------------------------------------------------------ aggregates

    @Override
    public void array(long count) {
        aggregate('*', count, count);
    }

    @Override
    public void map(int pairs) {
        if (protocol == 3) {
            aggregate('%', pairs, 2L * pairs);
        } else {
            array(2L * pairs);
        }
    }

    @Override
    public void set(int count) {
        aggregate(protocol == 3 ? '~' : '*', count, count);
    }

    /** Starts a push message of {@code count} replies. It is an array in RESP2. */
    public void push(int count) {
        shape.exempt();
        aggregate(protocol == 3 ? '>' : '*', count, count);
    }

    /** Starts a RESP3 attribute. The reply that it describes follows its pairs. */
    public void attribute(int pairs) {
        aggregate('|', pairs, 2L * pairs + 1);
    }

    private void aggregate(char type, long count, long elements) {
        shape.value(elements);
        header(type, count, 0);
    }

    @Override
    public int open() {
        return shape.open(position());
    }

    @Override
    public void closeArray(int mark, int count) {
        long end = position();
        array(count);
        moveToMark(end, mark);
    }

    /** Like {@link #closeArray}, and also inserts a cursor before the array, as a bulk string. */
    public void closeArray(int mark, byte[] cursor, int count) {
        long end = position();
        bulk(cursor);
        array(count);
        moveToMark(end, mark);
    }

    /** Like {@link #closeArray}, for a map. */
    public void closeMap(int mark, int pairs) {
        long end = position();
        map(pairs);
        moveToMark(end, mark);
    }

    /** Like {@link #closeArray}, for a set. */
    public void closeSet(int mark, int count) {
        long end = position();
        set(count);
        moveToMark(end, mark);
    }

    private void moveToMark(long from, int mark) {
        long to = shape.close(mark);
        if (!isMuted()) {
            output.moveBack(from, to);
        }
    }

    /** Closes a mark and all later ones, and withdraws the output since. */
    public void discard(int mark) {
        output.truncate(shape.discard(mark));
    }

    /** Returns the number of bytes written since an open mark. */
    public long bytesSince(int mark) {
        return position() - shape.position(mark);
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

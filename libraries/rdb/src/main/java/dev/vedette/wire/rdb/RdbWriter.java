package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.*;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.vedette.syntax.Decimals;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Writes an RDB file in one of the {@link RdbVersion} formats.
 *
 * <p>The call order is {@link #header(RdbVersion)}, any {@link #aux} and {@link #function} calls, then for each database
 * {@link #selectDb}, {@link #resizeDb} and its keys, and finally {@link #end()}. A key starts with optional {@link
 * #expireAtMillis}, {@link #idleSeconds} or {@link #frequency} calls. Its value is one {@link #string} or {@link
 * #opaque} call, or a begin call followed by exactly the declared number of elements. A large collection can therefore
 * be written incrementally. The overloads without a key write only type and value, for {@link DumpPayload}, unless {@link #nextKey} precedes them.
 *
 * <p>Output reaches the sink when the buffer is full, and on {@link #flush()} and {@link #end()}. An exception from the
 * sink propagates and makes the writer unusable. The writer is not thread-safe. Its memory does not grow with the size of a value.
 */
public final class RdbWriter {

    public static final int DEFAULT_BUFFER_BYTES = 64 * 1024;

    /** The largest compression buffer that is kept for reuse. */
    public static final int SCRATCH_KEPT_BYTES = 2 << 20;

    private static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG_BE = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT_LE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT_BE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** As in Redis, strings up to this length are not compressed, because LZF would gain too little. */
    private static final int COMPRESS_ABOVE_BYTES = 20;

    private static final int INTEGER_DIGITS_MAX = 11;

    private final RdbSink sink;
    private final boolean compression;
    private final boolean checksum;
    private final byte[] buffer;
    private final RdbPieces.Sink rawOutput = new RawOutput();
    private @Nullable StringCompressor compressor;
    /** Holds a copy of a segment of at most one compression block. */
    private byte[] staging = new byte[0];

    private int filled;
    private long flushedBytes;
    private long crc;
    private RdbVersion version = RdbVersion.BASELINE;
    private boolean headerWritten;
    // The base for the relative field expiry times of the current hash.
    private long earliestMillis;
    // The number of elements, scores and stream parts that the current collection still needs.
    private long pending;
    // The expiry of the current hash field. Valkey's format stores it after the field's value.
    private long fieldExpiryMillis;
    private int elementsBeforeFieldExpiry;
    // The key from nextKey, until it is written after the type byte.
    private byte @Nullable [] nextKey;
    private int nextKeyOffset;
    private int nextKeyLength;

    /** Creates a writer with the default buffer size. */
    public RdbWriter(RdbSink sink, boolean compression, boolean checksum) {
        this(sink, compression, checksum, DEFAULT_BUFFER_BYTES);
    }

    /**
     * Creates a writer.
     *
     * @param compression true to compress strings longer than 20 bytes if that saves space (rdbcompression)
     * @param checksum true to compute a checksum (rdbchecksum); otherwise the footer is zero, which readers accept
     * @param bufferBytes the output buffer size; at least 64
     */
    public RdbWriter(RdbSink sink, boolean compression, boolean checksum, int bufferBytes) {
        if (bufferBytes < 64) {
            throw new IllegalArgumentException("a buffer of " + bufferBytes + " bytes is too small");
        }
        this.sink = sink;
        this.compression = compression;
        this.checksum = checksum;
        this.buffer = new byte[bufferBytes];
    }

    /** Returns the number of bytes written so far, including buffered bytes. */
    public long position() {
        return flushedBytes + filled;
    }

    /** Writes the nine-byte header for a dump without hash field expiry. */
    public void header() throws IOException {
        header(false);
    }

    /**
     * Writes the nine-byte header: magic string and version.
     *
     * @param expiringFields true to use the version that allows {@link #beginExpiringHash}
     */
    public void header(boolean expiringFields) throws IOException {
        header(expiringFields ? RdbVersion.REDIS_7_4 : RdbVersion.BASELINE);
    }

    /** Writes the nine-byte header, and selects the format of the values that follow. */
    @ApiStatus.Internal
    public void header(RdbVersion format) throws IOException {
        version = format;
        headerWritten = true;
        byte[] magic = format.header().getBytes(StandardCharsets.US_ASCII);
        raw(magic, 0, magic.length);
    }

    /** Selects the format of values that are written without a header. */
    @ApiStatus.Internal
    public void useVersion(RdbVersion format) {
        version = format;
    }

    @ApiStatus.Internal
    public RdbVersion version() {
        return version;
    }

    /** Gives a key to the next value that is written by a method without key parameters. The array is not copied. */
    @ApiStatus.Internal
    public void nextKey(byte[] key, int offset, int length) {
        nextKey = key;
        nextKeyOffset = offset;
        nextKeyLength = length;
    }

    /** Writes an auxiliary field, such as {@code redis-ver}. Readers ignore unknown names. */
    public void aux(String name, String value) throws IOException {
        opcode(OPCODE_AUX);
        utf8(name);
        utf8(value);
    }

    /** Writes an auxiliary field as {@link RdbVisitor#aux} received it. */
    @ApiStatus.Internal
    public void aux(byte[] name, byte[] value) throws IOException {
        opcode(OPCODE_AUX);
        bulk(name, 0, name.length);
        bulk(value, 0, value.length);
    }

    /** Writes a numeric auxiliary field, such as {@code ctime}. */
    public void aux(String name, long value) throws IOException {
        opcode(OPCODE_AUX);
        utf8(name);
        integerString(value);
    }

    /** Writes the source of a function library. Only Redis 7.0 and later can load a dump that contains one. */
    public void function(byte[] code) throws IOException {
        opcode(OPCODE_FUNCTION2);
        bulk(code, 0, code.length);
    }

    /** Selects the database for the following keys. */
    public void selectDb(int database) throws IOException {
        opcode(OPCODE_SELECTDB);
        length(database);
    }

    /** Writes the database's key counts, which let the reader presize its tables. */
    public void resizeDb(long keys, long expires) throws IOException {
        opcode(OPCODE_RESIZEDB);
        length(keys);
        length(expires);
    }

    /** Writes the next key's expiry, as Unix time in milliseconds. */
    public void expireAtMillis(long millis) throws IOException {
        opcode(OPCODE_EXPIRETIME_MS);
        longLittleEndian(millis);
    }

    /** Writes the next key's LRU idle time. */
    public void idleSeconds(long seconds) throws IOException {
        opcode(OPCODE_IDLE);
        length(seconds);
    }

    /** Writes the next key's LFU counter, 0 to 255. */
    public void frequency(int counter) throws IOException {
        opcode(OPCODE_FREQ);
        ensureCapacity(1);
        buffer[filled++] = (byte) counter;
    }

    /** Writes the fields of {@code meta} that are set, for the next key. */
    public void meta(RdbMeta meta) throws IOException {
        if (meta.expireAtMillis() != -1) {
            expireAtMillis(meta.expireAtMillis());
        }
        if (meta.idleSeconds() != -1) {
            idleSeconds(meta.idleSeconds());
        }
        if (meta.frequency() != -1) {
            frequency(meta.frequency());
        }
    }

    /** Writes a string key. */
    public void string(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException {
        opcode(TYPE_STRING);
        bulk(key, keyOffset, keyLength);
        bulk(value, valueOffset, valueLength);
    }

    /** Writes a string key whose value is an integer. */
    public void string(byte[] key, int keyOffset, int keyLength, long value) throws IOException {
        opcode(TYPE_STRING);
        bulk(key, keyOffset, keyLength);
        integerString(value);
    }

    /** Writes a string without a key. */
    public void string(byte[] value, int offset, int length) throws IOException {
        opcode(TYPE_STRING);
        bulk(value, offset, length);
    }

    /** Writes a string without a key. */
    @ApiStatus.Internal
    public void string(MemorySegment value) throws IOException {
        opcode(TYPE_STRING);
        bulk(value);
    }

    /** Writes a string of {@code length} bytes without a key. */
    @ApiStatus.Internal
    public void string(long length, RdbPieces pieces) throws IOException {
        opcode(TYPE_STRING);
        bulk(length, pieces);
    }

    /** Writes an integer string without a key. */
    public void string(long value) throws IOException {
        opcode(TYPE_STRING);
        integerString(value);
    }

    /** Starts a list key. Follow with {@code count} {@code element} calls, from head to tail. */
    public void beginList(byte[] key, int keyOffset, int keyLength, long count) throws IOException {
        nextKey(key, keyOffset, keyLength);
        begin(TYPE_LIST, count, 1);
    }

    /** Starts a set key. Follow with {@code count} {@code element} calls. */
    public void beginSet(byte[] key, int keyOffset, int keyLength, long count) throws IOException {
        nextKey(key, keyOffset, keyLength);
        begin(TYPE_SET, count, 1);
    }

    /** Starts a hash key. For each of the {@code count} fields, call {@code element} with the field, then the value. */
    public void beginHash(byte[] key, int keyOffset, int keyLength, long count) throws IOException {
        nextKey(key, keyOffset, keyLength);
        begin(TYPE_HASH, count, 2);
    }

    /**
     * Starts a sorted set key. For each of the {@code count} members, call {@code element} and {@link #score}, in
     * descending score order as Redis does.
     */
    public void beginZset(byte[] key, int keyOffset, int keyLength, long count) throws IOException {
        nextKey(key, keyOffset, keyLength);
        begin(TYPE_ZSET_2, count, 2);
    }

    /**
     * Starts a hash key with field expiry. For each of the {@code count} fields, call {@link #fieldExpireAt}, then
     * {@code element} with the field and with the value.
     *
     * @param earliestMillis the earliest expiry time of any field
     */
    public void beginExpiringHash(byte[] key, int keyOffset, int keyLength, long count, long earliestMillis)
            throws IOException {
        nextKey(key, keyOffset, keyLength);
        beginExpiringHash(count, earliestMillis);
    }

    /** Starts a hash with field expiry, without a key. */
    public void beginExpiringHash(long count, long earliestMillis) throws IOException {
        if (!version.holds(DataFeature.FIELD_TTL)) {
            if (headerWritten) {
                throw new IllegalStateException("hash field expiry needs header(true)");
            }
            version = RdbVersion.REDIS_7_4;
        }
        if (version == RdbVersion.VALKEY_9) {
            opcode(TYPE_HASH_VALKEY);
        } else {
            opcode(TYPE_HASH_METADATA);
            this.earliestMillis = earliestMillis;
            longLittleEndian(earliestMillis);
        }
        count(count, 3);
    }

    /** Writes the next field's expiry: Unix time in milliseconds, or -1 for no expiry. */
    public void fieldExpireAt(long millis) throws IOException {
        consumeDeclared();
        if (version == RdbVersion.VALKEY_9) {
            fieldExpiryMillis = millis;
            elementsBeforeFieldExpiry = 2;
        } else {
            unsigned(millis == -1 ? 0 : millis - earliestMillis + 1);
        }
    }

    /** Starts a list without a key. */
    public void beginList(long count) throws IOException {
        begin(TYPE_LIST, count, 1);
    }

    /** Starts a set without a key. */
    public void beginSet(long count) throws IOException {
        begin(TYPE_SET, count, 1);
    }

    /** Starts a hash without a key. */
    public void beginHash(long count) throws IOException {
        begin(TYPE_HASH, count, 2);
    }

    /** Starts a sorted set without a key. */
    public void beginZset(long count) throws IOException {
        begin(TYPE_ZSET_2, count, 2);
    }

    /** Writes the next list element, set or sorted set member, hash field or hash value. */
    public void element(byte[] array, int offset, int length) throws IOException {
        consumeDeclared();
        bulk(array, offset, length);
        afterElement();
    }

    /** Like {@link #element(byte[], int, int)}. */
    @ApiStatus.Internal
    public void element(MemorySegment element) throws IOException {
        consumeDeclared();
        bulk(element);
        afterElement();
    }

    /** Writes the next element, which has {@code length} bytes. */
    @ApiStatus.Internal
    public void element(long length, RdbPieces pieces) throws IOException {
        consumeDeclared();
        bulk(length, pieces);
        afterElement();
    }

    /** Writes the next element, given as an integer. */
    public void element(long value) throws IOException {
        consumeDeclared();
        integerString(value);
        afterElement();
    }

    private void afterElement() throws IOException {
        if (elementsBeforeFieldExpiry > 0 && --elementsBeforeFieldExpiry == 0) {
            longLittleEndian(fieldExpiryMillis);
        }
    }

    /** Writes the score of the preceding sorted set member. */
    public void score(double score) throws IOException {
        consumeDeclared();
        longLittleEndian(Double.doubleToRawLongBits(score));
    }

    /**
     * Starts a stream key. Follow with {@code blocks} {@link #streamBlock} calls and {@link #streamState}. Then, for
     * each group, call {@link #streamGroup}, {@link #streamPending} for each pending entry, and {@link
     * #streamConsumers}. For each consumer, call {@link #streamConsumer} and {@link #streamOwned} for each of its
     * entries. End each group with {@link #streamNackedCount} and the stream with {@link #streamIdempotence}; both are
     * optional before RDB version 13.
     */
    public void beginStream(byte[] key, int keyOffset, int keyLength, long blocks) throws IOException {
        nextKey(key, keyOffset, keyLength);
        beginStream(blocks);
    }

    /** Starts a stream without a key. */
    public void beginStream(long blocks) throws IOException {
        opcode(version.streamType());
        length(blocks);
        pending = blocks + (version.holds(DataFeature.STREAM_IDEMPOTENCE) ? 2 : 1);
    }

    /** Writes the next block of stream entries: its base ID and its listpack. */
    public void streamBlock(long millis, long sequence, byte[] listpack, int offset, int length) throws IOException {
        streamBlock(millis, sequence, MemorySegment.ofArray(listpack).asSlice(offset, length));
    }

    /** Like {@link #streamBlock(long, long, byte[], int, int)}. */
    @ApiStatus.Internal
    public void streamBlock(long millis, long sequence, MemorySegment listpack) throws IOException {
        consumeDeclared();
        length(16);
        id(millis, sequence);
        bulk(listpack);
    }

    /** Writes the stream's metadata, which must include the Redis 7.0 counters, and the number of consumer groups. */
    public void streamState(RdbStream state, long groups) throws IOException {
        consumeDeclared();
        unsigned(state.length());
        unsigned(state.lastMillis());
        unsigned(state.lastSequence());
        if (version.streamType() >= TYPE_STREAM_LISTPACKS_2) {
            unsigned(state.firstMillis());
            unsigned(state.firstSequence());
            unsigned(state.deletedMillis());
            unsigned(state.deletedSequence());
            unsigned(state.entriesAdded());
        }
        length(groups);
        pending += groups;
    }

    /** Writes the next consumer group. Its {@code pendingEntries} pending entries and its consumers must follow. */
    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead, long pendingEntries)
            throws IOException {
        consumeDeclared();
        bulk(name, 0, name.length);
        unsigned(lastMillis);
        unsigned(lastSequence);
        if (version.streamType() >= TYPE_STREAM_LISTPACKS_2) {
            unsigned(entriesRead);
        }
        length(pendingEntries);
        pending += pendingEntries + (version.holds(DataFeature.STREAM_NACK) ? 2 : 1);
    }

    /** Writes the group's next pending entry. IDs must be in ascending order. */
    public void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) throws IOException {
        consumeDeclared();
        id(millis, sequence);
        longLittleEndian(deliveredAtMillis);
        unsigned(deliveries);
    }

    /** Writes the number of consumers in the group. */
    public void streamConsumers(long consumers) throws IOException {
        consumeDeclared();
        length(consumers);
        pending += consumers;
    }

    /** Writes the next consumer. Follow with {@code owned} {@link #streamOwned} calls. */
    public void streamConsumer(byte[] name, long seenAtMillis, long owned) throws IOException {
        streamConsumer(name, seenAtMillis, seenAtMillis, owned);
    }

    /** Writes the next consumer with its active time, which the formats before version 11 omit. */
    @ApiStatus.Internal
    public void streamConsumer(byte[] name, long seenAtMillis, long activeAtMillis, long owned) throws IOException {
        consumeDeclared();
        bulk(name, 0, name.length);
        longLittleEndian(seenAtMillis);
        if (version.streamType() >= TYPE_STREAM_LISTPACKS_3) {
            longLittleEndian(activeAtMillis);
        }
        length(owned);
        pending += owned;
    }

    /** Writes the ID of the consumer's next pending entry. IDs must be in ascending order. */
    public void streamOwned(long millis, long sequence) throws IOException {
        consumeDeclared();
        id(millis, sequence);
    }

    /** Writes the number of the group's entries that XNACK released. Follow with as many {@link #streamNacked} calls. */
    @ApiStatus.Internal
    public void streamNackedCount(long count) throws IOException {
        if (version.holds(DataFeature.STREAM_NACK)) {
            consumeDeclared();
            length(count);
            pending += count;
        } else if (count > 0) {
            throw new IllegalStateException("released stream entries need RDB version 14");
        }
    }

    /** Writes the ID of the next released entry, in release order. */
    @ApiStatus.Internal
    public void streamNacked(long millis, long sequence) throws IOException {
        streamOwned(millis, sequence);
    }

    /** Writes the stream's idempotent producers. The formats before version 13 accept only the default state. */
    @ApiStatus.Internal
    public void streamIdempotence(RdbIdempotence state) throws IOException {
        if (!version.holds(DataFeature.STREAM_IDEMPOTENCE)) {
            if (!state.isDefault()) {
                throw new IllegalStateException("idempotent stream producers need RDB version 13");
            }
            return;
        }
        consumeDeclared();
        length(state.durationSeconds());
        length(state.maxSize());
        length(state.producers().size());
        for (RdbIdempotence.Producer producer : state.producers()) {
            bulk(producer.id(), 0, producer.id().length);
            length(producer.messages().size());
            for (RdbIdempotence.Message message : producer.messages()) {
                bulk(message.id(), 0, message.id().length);
                unsigned(message.millis());
                unsigned(message.sequence());
            }
        }
        unsigned(state.added());
        unsigned(state.duplicates());
    }

    private void id(long millis, long sequence) throws IOException {
        ensureCapacity(16);
        LONG_BE.set(buffer, filled, millis);
        LONG_BE.set(buffer, filled + 8, sequence);
        filled += 16;
    }

    void longLittleEndian(long value) throws IOException {
        ensureCapacity(8);
        LONG_LE.set(buffer, filled, value);
        filled += 8;
    }

    /** Writes an unsigned 64-bit value in the length encoding. */
    void unsigned(long value) throws IOException {
        if (value >= 0) {
            length(value);
        } else {
            ensureCapacity(9);
            buffer[filled] = (byte) LENGTH_64_BIT;
            LONG_BE.set(buffer, filled + 1, value);
            filled += 9;
        }
    }

    /** Writes a key with a module value or an array, as received by {@link RdbVisitor#opaque}. */
    public void opaque(
            byte[] key, int keyOffset, int keyLength, int type, byte[] payload, int payloadOffset, int payloadLength)
            throws IOException {
        opcode(type);
        bulk(key, keyOffset, keyLength);
        raw(payload, payloadOffset, payloadLength);
    }

    /** Writes a module value or an array without a key. */
    public void opaque(int type, byte[] payload, int offset, int length) throws IOException {
        opcode(type);
        raw(payload, offset, length);
    }

    /** Like {@link #opaque(int, byte[], int, int)}. */
    @ApiStatus.Internal
    public void opaque(int type, RdbPieces payload) throws IOException {
        opcode(type);
        payload.writeTo(rawOutput);
    }

    /** Writes the EOF opcode and the checksum, and flushes the buffer. */
    public void end() throws IOException {
        opcode(OPCODE_EOF);
        crcFooter();
    }

    /** Writes the buffered bytes to the sink. */
    public void flush() throws IOException {
        if (filled > 0) {
            int ready = filled;
            filled = 0;
            flushedBytes += ready;
            if (checksum) {
                crc = Crc64.update(crc, buffer, 0, ready);
            }
            sink.write(buffer, 0, ready);
        }
    }

    /** Writes the footer of a {@link DumpPayload}: a two-byte version and an eight-byte checksum. */
    void dumpFooter() throws IOException {
        complete();
        ensureCapacity(2);
        buffer[filled++] = (byte) version.number();
        buffer[filled++] = 0;
        crcFooter();
    }

    private void crcFooter() throws IOException {
        flush();
        LONG_LE.set(buffer, 0, crc);
        flushedBytes += 8;
        sink.write(buffer, 0, 8);
    }

    private void begin(int type, long count, int partsPerElement) throws IOException {
        opcode(type);
        count(count, partsPerElement);
    }

    private void count(long count, int partsPerElement) throws IOException {
        // Never write an empty collection: Redis would drop it with a warning when loading.
        if (count <= 0) {
            throw new IllegalArgumentException("a collection of " + count + " elements cannot be dumped");
        }
        length(count);
        pending = count * partsPerElement;
    }

    private void consumeDeclared() {
        if (--pending < 0) {
            throw new IllegalStateException("more elements were written than declared");
        }
    }

    private void complete() {
        if (pending != 0) {
            throw new IllegalStateException(
                    "the collection does not have its declared number of elements: " + pending + " missing");
        }
    }

    void opcode(int opcode) throws IOException {
        complete();
        ensureCapacity(1);
        buffer[filled++] = (byte) opcode;
        byte[] key = nextKey;
        if (key != null) {
            nextKey = null;
            bulk(key, nextKeyOffset, nextKeyLength);
        }
    }

    private void ensureCapacity(int bytes) throws IOException {
        if (buffer.length - filled < bytes) {
            flush();
        }
    }

    private void length(long length) throws IOException {
        ensureCapacity(9);
        if (length < 0) {
            throw new IllegalArgumentException("negative length " + length);
        } else if (length < 1 << 6) {
            buffer[filled++] = (byte) length;
        } else if (length < 1 << 14) {
            buffer[filled++] = (byte) (LENGTH_14_BIT | (length >> 8));
            buffer[filled++] = (byte) length;
        } else if (length <= 0xffff_ffffL) {
            buffer[filled] = (byte) LENGTH_32_BIT;
            INT_BE.set(buffer, filled + 1, (int) length);
            filled += 5;
        } else {
            buffer[filled] = (byte) LENGTH_64_BIT;
            LONG_BE.set(buffer, filled + 1, length);
            filled += 9;
        }
    }

    private void utf8(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        bulk(bytes, 0, bytes.length);
    }

    void bulk(byte[] array, int offset, int length) throws IOException {
        if (length <= INTEGER_DIGITS_MAX && Decimals.isInteger(array, offset, length)) {
            long value = Decimals.parse(array, offset, length);
            if (value == (int) value) {
                integerString(value);
                return;
            }
        } else if (length > StringCompressor.BLOCK_BYTES) {
            bulk(length, out -> out.write(array, offset, length));
            return;
        } else if (compresses(length) && beginCompressed(compressor().compress(array, offset, length), length)) {
            compressor().writeResult(rawOutput);
            return;
        }
        length(length);
        raw(array, offset, length);
    }

    void bulk(MemorySegment string) throws IOException {
        if (string.byteSize() > StringCompressor.BLOCK_BYTES) {
            bulk(string.byteSize(), out -> out.write(string));
            return;
        }
        int length = (int) string.byteSize();
        if (staging.length < length) {
            staging = new byte[Math.min(2 * length, StringCompressor.BLOCK_BYTES)];
        }
        MemorySegment.copy(string, JAVA_BYTE, 0, staging, 0, length);
        bulk(staging, 0, length);
    }

    void bulk(long length, RdbPieces pieces) throws IOException {
        if (length <= INTEGER_DIGITS_MAX) {
            ByteArrayOutputStream digits = new ByteArrayOutputStream();
            pieces.writeTo(piece -> digits.writeBytes(piece.toArray(JAVA_BYTE)));
            requireLength(length, digits.size());
            bulk(digits.toByteArray(), 0, digits.size());
            return;
        }
        long packedLength = compresses(length) ? compressor().compress(length, pieces) : -1;
        if (beginCompressed(packedLength, length)) {
            long from = position();
            compressor().writeResult(pieces, rawOutput);
            requireLength(packedLength, position() - from);
        } else {
            length(length);
            long from = position();
            pieces.writeTo(rawOutput);
            requireLength(length, position() - from);
        }
    }

    static void requireLength(long declared, long written) {
        if (declared != written) {
            throw new IllegalStateException("a string has " + written + " bytes instead of the declared " + declared);
        }
    }

    private void integerString(long value) throws IOException {
        ensureCapacity(1 + Decimals.LENGTH_MAX);
        if (value == (byte) value) {
            buffer[filled++] = (byte) (LENGTH_ENCODED | STRING_INT8);
            buffer[filled++] = (byte) value;
        } else if (value == (short) value) {
            buffer[filled++] = (byte) (LENGTH_ENCODED | STRING_INT16);
            buffer[filled++] = (byte) value;
            buffer[filled++] = (byte) (value >> 8);
        } else if (value == (int) value) {
            buffer[filled] = (byte) (LENGTH_ENCODED | STRING_INT32);
            INT_LE.set(buffer, filled + 1, (int) value);
            filled += 5;
        } else {
            length(Decimals.length(value));
            filled = Decimals.write(value, buffer, filled);
        }
    }

    private boolean compresses(long length) {
        return compression && length > COMPRESS_ABOVE_BYTES;
    }

    /** Creates the compressor on first use, because most DUMP payloads need none. */
    private StringCompressor compressor() {
        if (compressor == null) {
            compressor = new StringCompressor();
        }
        return compressor;
    }

    /** Writes the header of a compressed string. Returns false instead if {@code packedLength} is -1. */
    private boolean beginCompressed(long packedLength, long length) throws IOException {
        if (packedLength < 0) {
            return false;
        }
        ensureCapacity(1);
        buffer[filled++] = (byte) (LENGTH_ENCODED | STRING_LZF);
        length(packedLength);
        length(length);
        return true;
    }

    private final class RawOutput implements RdbPieces.Sink {
        @Override
        public void write(byte[] array, int offset, int length) throws IOException {
            raw(array, offset, length);
        }

        @Override
        public void write(MemorySegment piece) throws IOException {
            for (long at = 0; at < piece.byteSize(); ) {
                ensureCapacity(1);
                int step = (int) Math.min(piece.byteSize() - at, buffer.length - filled);
                MemorySegment.copy(piece, JAVA_BYTE, at, buffer, filled, step);
                filled += step;
                at += step;
            }
        }
    }

    private void raw(byte[] array, int offset, int length) throws IOException {
        if (length <= buffer.length - filled) {
            System.arraycopy(array, offset, buffer, filled, length);
            filled += length;
            return;
        }
        flush();
        if (length < buffer.length) {
            System.arraycopy(array, offset, buffer, 0, length);
            filled = length;
            return;
        }
        // Larger than the buffer, so pass the caller's array directly to the sink.
        flushedBytes += length;
        if (checksum) {
            crc = Crc64.update(crc, array, offset, length);
        }
        sink.write(array, offset, length);
    }
}

package dev.vedette.wire.rdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Receives the contents of an RDB file from an {@link RdbReader}, in file order, on the reader's calling thread.
 *
 * <p>A string key is one {@link #string} call. A collection is a begin call, one call per element and {@link
 * #endValue()}, regardless of its encoding in the file. If the reader fails, the last value may be incomplete and must
 * be discarded.
 *
 * <p>The visitor owns the arrays that it receives, except those that come with a length.
 * The reader does not detect duplicate keys, members or fields; a visitor that finds one may throw {@link
 * RdbFormatException#corrupt}. An exception from the visitor stops the reader and propagates to its caller.
 */
public interface RdbVisitor {

    /** Receives the RDB version. Valkey's own versions start at {@link RdbFormat#VERSION_VALKEY_9}. */
    default void version(int version) throws IOException {}

    /** Receives an auxiliary field, such as redis-ver, ctime or repl-id. Unknown names must be ignored. */
    default void aux(byte[] name, byte[] value) throws IOException {}

    /** Selects the database for the following keys. The initial database is 0. */
    default void selectDb(int database) throws IOException {}

    /** Receives the database's declared number of keys and of keys with an expiry. Both are untrusted hints. */
    default void resizeDb(long keys, long expires) throws IOException {}

    /** Receives the source code of one function library, including its {@code #!engine name=...} line. */
    default void function(byte[] code) throws IOException {}

    /** Reports that a module's auxiliary data was skipped. {@code module} is the 9-character module type name. */
    default void moduleAux(String module) throws IOException {}

    /** Receives a summary of a module's auxiliary data. By default, calls {@link #moduleAux}. */
    @ApiStatus.Internal
    default void moduleRecord(ModuleRecord record) throws IOException {
        moduleAux(record.typeName());
    }

    /** Receives the commands of a {@link DefinitionRecord}. By default, calls {@link #moduleAux}. */
    @ApiStatus.Internal
    default void definitions(List<byte[][]> commands) throws IOException {
        moduleAux(DefinitionRecord.TYPE_NAME);
    }

    /**
     * Reports that a module's annotation of the following key was skipped. By default, fails unless it is optional.
     *
     * @param className the 4-character name of the metadata class
     * @param optional true if the module allows servers without it to discard the annotation
     */
    @ApiStatus.Internal
    default void keyMetadata(byte[] key, String className, boolean optional) throws IOException {
        if (!optional) {
            throw RdbFormatException.corrupt("key '" + new String(key, StandardCharsets.ISO_8859_1)
                            + "' has metadata of the module class '" + className + "', and modules are not supported")
                    .asUnsupported();
        }
    }

    /** Receives a string key. An integer-encoded value arrives as decimal digits. */
    void string(byte[] key, byte[] value, RdbMeta meta) throws IOException;

    /** Receives a string key without copying. The arrays belong to the reader and are valid only during the call. */
    default void string(
            byte[] keyArray,
            int keyOffset,
            int keyLength,
            byte[] valueArray,
            int valueOffset,
            int valueLength,
            RdbMeta meta)
            throws IOException {
        string(
                Arrays.copyOfRange(keyArray, keyOffset, keyOffset + keyLength),
                Arrays.copyOfRange(valueArray, valueOffset, valueOffset + valueLength),
                meta);
    }

    /**
     * Starts a list. Its elements follow from head to tail in {@link #element} calls.
     *
     * @param sizeHint the expected number of elements, capped at {@link RdbReader#SIZE_HINT_MAX} so that a corrupt file
     *     cannot cause a huge allocation
     */
    void beginList(byte[] key, RdbMeta meta, int sizeHint) throws IOException;

    /** Receives the next list element. */
    void element(byte[] element) throws IOException;

    /** Starts a set. See {@link #beginList} for the size hint. */
    void beginSet(byte[] key, RdbMeta meta, int sizeHint) throws IOException;

    /** Receives the next set member. */
    void member(byte[] member) throws IOException;

    /** Starts a hash. See {@link #beginList} for the size hint. */
    void beginHash(byte[] key, RdbMeta meta, int sizeHint) throws IOException;

    /** Receives the next hash field. */
    void field(byte[] field, byte[] value) throws IOException;

    /** Receives the next hash field with its expiry, as Unix time in milliseconds. */
    void field(byte[] field, byte[] value, long expireAtMillis) throws IOException;

    /** Starts a sorted set, whose members may arrive in any order. See {@link #beginList} for the size hint. */
    void beginZset(byte[] key, RdbMeta meta, int sizeHint) throws IOException;

    /** Receives the next sorted set member. The score is never NaN. */
    void member(byte[] member, double score) throws IOException;

    /**
     * Starts a stream. These calls follow: {@link #streamBlock} for each block of entries, {@link #streamState}, then
     * for each consumer group {@link #streamGroup}, its {@link #streamPending} entries and its consumers.
     */
    void beginStream(byte[] key, RdbMeta meta) throws IOException;

    /**
     * Receives the next block of stream entries and its base ID. The listpack's structure has been validated, but the
     * order and uniqueness of the IDs have not.
     */
    void streamBlock(long millis, long sequence, byte[] listpack) throws IOException;

    /** Receives the stream's metadata. Its length equals the number of live entries in all blocks. */
    void streamState(RdbStream state) throws IOException;

    /**
     * Starts a consumer group.
     *
     * @param entriesRead the number of entries that the group has read, or -1 if unknown
     */
    void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) throws IOException;

    /** Receives an entry of the group's pending entries list. {@link #streamOwned} later assigns it to a consumer. */
    void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) throws IOException;

    /** Receives a consumer of the current group and its last-seen time. */
    void streamConsumer(byte[] name, long seenAtMillis) throws IOException;

    /** Receives the time of the most recent consumer's last successful read, or -1 for never. Since Redis 7.2. */
    @ApiStatus.Internal
    default void streamConsumerActive(long activeAtMillis) throws IOException {}

    /** Assigns one of the group's pending entries to the most recent consumer. */
    void streamOwned(long millis, long sequence) throws IOException;

    /** Marks a pending entry as released by XNACK; it has no owner. Follows the consumers, in release order. */
    @ApiStatus.Internal
    default void streamNacked(long millis, long sequence) throws IOException {}

    /** Receives the stream's idempotent producers, after its groups. Since Redis 8.6. */
    @ApiStatus.Internal
    default void streamIdempotence(RdbIdempotence state) throws IOException {}

    /** Ends the current collection. Only a stream can be empty. */
    void endValue() throws IOException;

    /** Receives the type name of a key whose value follows in {@link #opaque}: a module type, or {@code array}. */
    default void module(byte[] key, String type) throws IOException {}

    /**
     * Receives a module value or an array, which this codec does not interpret.
     *
     * @param type the type byte, for {@link RdbWriter#opaque}
     * @param payload all bytes between the key and the next opcode
     */
    void opaque(byte[] key, RdbMeta meta, int type, byte[] payload) throws IOException;

    /** Reports an inconsistency that does not prevent loading. The visitor should log it. */
    default void repaired(String what) throws IOException {}

    /** Reports a skipped empty collection, which old servers could write. Redis also skips and logs such keys. */
    default void emptyKey(byte[] key) throws IOException {}

    /** Signals the end of the file. The checksum was valid, absent or not checked. */
    default void end() throws IOException {}

    // ---- Variants without copies. By default, each one makes the copy and calls its counterpart above. --------------

    /** Receives a string key whose value is over 64 KiB. The visitor need not read the value. */
    @ApiStatus.Internal
    default void largeString(byte[] key, RdbString value, RdbMeta meta) throws IOException {
        string(key, value.toArray(), meta);
    }

    /** Receives the next list element at the start of a reused array. */
    @ApiStatus.Internal
    default void element(byte[] array, int length) throws IOException {
        element(Arrays.copyOf(array, length));
    }

    /** Receives the next set member at the start of a reused array. */
    @ApiStatus.Internal
    default void setMember(byte[] array, int length) throws IOException {
        member(Arrays.copyOf(array, length));
    }

    /** Receives the next sorted set member at the start of a reused array. */
    @ApiStatus.Internal
    default void member(byte[] array, int length, double score) throws IOException {
        member(Arrays.copyOf(array, length), score);
    }

    /** Receives the next hash field and its value at the start of reused arrays. The expiry is -1 if there is none. */
    @ApiStatus.Internal
    default void field(byte[] field, int fieldLength, byte[] value, int valueLength, long expireAtMillis)
            throws IOException {
        if (expireAtMillis == -1) {
            field(Arrays.copyOf(field, fieldLength), Arrays.copyOf(value, valueLength));
        } else {
            field(Arrays.copyOf(field, fieldLength), Arrays.copyOf(value, valueLength), expireAtMillis);
        }
    }

    /** Receives the next block of stream entries at the start of a reused array. */
    @ApiStatus.Internal
    default void streamBlock(long millis, long sequence, byte[] array, int length) throws IOException {
        streamBlock(millis, sequence, Arrays.copyOf(array, length));
    }

    /** Receives a module value. The visitor must finish with {@link ModuleReader#end} or {@link ModuleReader#skipRest}. */
    @ApiStatus.Internal
    default void moduleValue(byte[] key, RdbMeta meta, ModuleReader fields) throws IOException {
        opaqueValue(key, meta, fields.rdbType(), sink -> {
            fields.captureTo(sink);
            fields.skipRest();
        });
    }

    /** Receives a value that this codec does not interpret. The visitor must read the payload exactly once. */
    @ApiStatus.Internal
    default void opaqueValue(byte[] key, RdbMeta meta, int type, Payload payload) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        payload.copyTo(bytes::write);
        opaque(key, meta, type, bytes.toByteArray());
    }

    /** The unread bytes between a key and the next opcode. */
    @ApiStatus.Internal
    @FunctionalInterface
    interface Payload {
        void copyTo(RdbSink sink) throws IOException;
    }
}

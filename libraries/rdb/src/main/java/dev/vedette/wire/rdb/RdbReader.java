package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.*;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Parses an RDB file of Redis or Valkey, and passes its contents
 * to an {@link RdbVisitor}. {@link #read} parses the whole file, and {@link #next} parses one key or opcode. Calls
 * block if the source blocks. The reader is not thread-safe and is unusable after an exception.
 *
 * <p>A new RDB version adds types and opcodes, but does not redefine any. A later version than the known ones is therefore
 * read if it uses only known encodings and has a matching checksum.
 *
 * <p>The input is untrusted, and invalid data causes an {@link RdbFormatException}. A declared length allocates at most
 * {@link #ALLOCATE_UNSEEN_BYTES_MAX} bytes before its data arrives. Every loop consumes input, and no value can exceed
 * the size of a Java array.
 */
public final class RdbReader {

    /** The maximum initial allocation for a string whose bytes have not arrived. The array grows as they arrive. */
    public static final int ALLOCATE_UNSEEN_BYTES_MAX = 1 << 20;

    /** The maximum collection size hint passed to a visitor. */
    public static final int SIZE_HINT_MAX = 1 << 16;

    private static final int HEADER_BYTES = 9;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int CHECKSUM_SINCE_VERSION = 5;
    private static final int KEY_METADATA_CLASSES_MAX = 64;

    private final RdbInput in;
    private final ElementBuffer names = new ElementBuffer();
    private final ElementBuffer values = new ElementBuffer();
    private int version;
    private boolean ended;
    // True when reading a DUMP payload, in which an empty collection is an error instead of a skipped key.
    private boolean bare;
    // True if a part of the file is skipped, so that no checksum can be computed.
    private boolean partial;
    private long expireAtMillis = -1;
    private long idleSeconds = -1;
    private int frequency = -1;
    private long valuePosition;
    private final List<OpaqueData.KeyMetadata> keyMetadata = new ArrayList<>();

    /** Creates a reader that verifies the checksum. */
    public RdbReader(RdbSource source) {
        this(source, true);
    }

    /**
     * Creates a reader.
     *
     * @param verifyChecksum false to skip the checksum (rdbchecksum no), unless the version is unknown
     */
    public RdbReader(RdbSource source, boolean verifyChecksum) {
        this(source, verifyChecksum, new byte[BUFFER_BYTES], 0);
    }

    /**
     * Creates a reader that starts with the first {@code limit} bytes of {@code buffer}. Only a refill writes to it.
     */
    RdbReader(RdbSource source, boolean verifyChecksum, byte[] buffer, int limit) {
        this.in = new RdbInput(source, verifyChecksum, buffer, limit);
    }

    /**
     * Returns the number of bytes consumed. At the end, this is the dump's length, even if the source has more bytes.
     */
    public long position() {
        return in.position();
    }

    /** Returns the position at which the value of the last key other than a string starts, just after the key. */
    @ApiStatus.Internal
    public long valuePosition() {
        return valuePosition;
    }

    /** Returns the RDB version, or 0 before the header has been read. */
    public int version() {
        return version;
    }

    /** Returns the bytes that were read from the source beyond the end of the dump. The caller must process them. */
    public byte[] leftover() {
        return in.leftover();
    }

    /** Reads the whole dump. */
    public void read(RdbVisitor visitor) throws IOException {
        while (next(visitor)) {
            // Each iteration consumes at least one byte.
        }
    }

    /**
     * Reads the header, one opcode, or one key with its value.
     *
     * @return false once the end of the dump has been read
     */
    public boolean next(RdbVisitor visitor) throws IOException {
        if (version == 0) {
            header(visitor);
            return true;
        }
        if (ended) {
            return false;
        }
        int type = in.unsignedByte();
        switch (type) {
            case OPCODE_EXPIRETIME -> expireAtMillis = in.intLittleEndian() * 1000L;
            case OPCODE_EXPIRETIME_MS -> expireAtMillis = in.longLittleEndian();
            case OPCODE_FREQ -> frequency = in.unsignedByte();
            case OPCODE_IDLE -> idleSeconds = in.count("an idle time");
            case OPCODE_SELECTDB -> visitor.selectDb(in.smallCount("a database number"));
            case OPCODE_RESIZEDB -> visitor.resizeDb(in.count("a number of keys"), in.count("a number of expires"));
            case OPCODE_AUX -> visitor.aux(in.string(), in.string());
            case OPCODE_FUNCTION2 -> visitor.function(in.string());
            case OPCODE_FUNCTION_PRE_GA -> visitor.function(functionOfReleaseCandidate());
            case OPCODE_MODULE_AUX -> moduleRecord(visitor);
            case OPCODE_KEY_METADATA -> {
                if (isValkey(version)) {
                    slotImport(visitor);
                } else {
                    keyMetadata();
                }
            }
            case OPCODE_SLOT_INFO -> {
                in.count("a slot");
                in.count("a number of keys");
                in.count("a number of expires");
            }
            case OPCODE_EOF -> {
                footer();
                ended = true;
                visitor.end();
                return false;
            }
            default -> key(type, visitor);
        }
        return true;
    }

    /**
     * Returns a reader that reads the file's header and continues at an offset where an opcode or a key starts. It verifies no
     * checksum, and leaves the channel's position unchanged.
     */
    @ApiStatus.Internal
    public static RdbReader at(FileChannel file, long offset) {
        RdbSource source = new RdbSource() {
            private long delivered;

            @Override
            public int fill(byte[] array, int from, int length) throws IOException {
                int count = delivered < HEADER_BYTES
                        ? file.read(
                                ByteBuffer.wrap(array, from, Math.min(length, HEADER_BYTES - (int) delivered)),
                                delivered)
                        : file.read(ByteBuffer.wrap(array, from, length), offset + delivered - HEADER_BYTES);
                delivered += Math.max(0, count);
                return count;
            }
        };
        RdbReader reader = new RdbReader(source, false);
        reader.partial = true;
        return reader;
    }

    private void header(RdbVisitor visitor) throws IOException {
        byte[] header = in.exactly(HEADER_BYTES);
        String magic = new String(header, StandardCharsets.ISO_8859_1);
        boolean valkey = magic.startsWith("VALKEY");
        if (magic.startsWith("VCS")) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.VERSION,
                    0,
                    "Can't handle a dump with Valkey's streaming compression."
                            + " On the source, set 'rdbcompression yes' instead of lz4 or zstd, and save again");
        }
        if (!valkey && !magic.startsWith("REDIS")) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.SIGNATURE, 0, "Wrong signature trying to load DB from file");
        }
        int declared = 0;
        for (int i = valkey ? 6 : 5; i < 9 && magic.charAt(i) >= '0' && magic.charAt(i) <= '9'; i++) {
            declared = declared * 10 + magic.charAt(i) - '0';
        }
        if (declared == 0 || valkey != isValkey(declared)) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.VERSION, 5, "Can't handle RDB format version " + declared);
        }
        if (isLater(declared) && !partial) {
            in.enableChecksum(header);
        }
        version = declared;
        visitor.version(declared);
    }

    private void footer() throws IOException {
        if (version < CHECKSUM_SINCE_VERSION) {
            return;
        }
        if (!in.checksum() && isLater(version)) {
            throw RdbFormatException.laterWithoutChecksum(in.position(), version);
        }
    }

    /** Reads Valkey's {@link RdbFormat#OPCODE_SLOT_IMPORT}. */
    private void slotImport(RdbVisitor visitor) throws IOException {
        in.skipString();
        for (long left = in.count("a number of slot ranges"); left > 0; left--) {
            visitor.repaired("slots " + in.count("a slot") + "-" + in.count("a slot")
                    + " were being imported from another cluster node, so their keys may be incomplete");
        }
    }

    private void keyMetadata() throws IOException {
        for (long left = in.count("a number of metadata classes"); left > 0; left--) {
            if (keyMetadata.size() == KEY_METADATA_CLASSES_MAX) {
                throw in.corrupt("too many metadata classes for one key");
            }
            keyMetadata.add(OpaqueData.skipKeyMetadata(in));
        }
    }

    private void moduleRecord(RdbVisitor visitor) throws IOException {
        long typeId = ModuleRecord.readHeader(in);
        if (typeId == DefinitionRecord.TYPE_ID) {
            visitor.definitions(DefinitionRecord.read(in));
        } else {
            visitor.moduleRecord(ModuleRecord.read(typeId, in));
        }
    }

    private void requireKnown(int type) throws RdbFormatException {
        int last = isValkey(version) ? TYPE_HASH_VALKEY : TYPE_ARRAY;
        if (type > last || (type > TYPE_MODULE_2 && type < TYPE_HASH_ZIPMAP)) {
            throw RdbFormatException.unknownEncoding(in.position(), version, type);
        }
    }

    private void key(int type, RdbVisitor visitor) throws IOException {
        requireKnown(type);
        RdbMeta meta = expireAtMillis == -1 && idleSeconds == -1 && frequency == -1
                ? RdbMeta.NONE
                : new RdbMeta(expireAtMillis, idleSeconds, frequency);
        expireAtMillis = -1;
        idleSeconds = -1;
        frequency = -1;
        if (type != TYPE_STRING || !keyMetadata.isEmpty() || !in.stringInPlace(meta, visitor)) {
            value(type, in.string(), meta, visitor);
        }
    }

    /** Reads the type and value of a DUMP payload. An empty collection is an error. */
    void bareValue(int payloadVersion, byte[] key, RdbVisitor visitor) throws IOException {
        version = payloadVersion;
        bare = true;
        int type = in.unsignedByte();
        if (type == OPCODE_KEY_METADATA && !isValkey(version)) {
            keyMetadata();
            type = in.unsignedByte();
        }
        requireKnown(type);
        value(type, key, RdbMeta.NONE, visitor);
    }

    /** Reads one library from a FUNCTION DUMP payload. */
    byte[] bareFunction() throws IOException {
        return switch (in.unsignedByte()) {
            case OPCODE_FUNCTION2 -> in.string();
            case OPCODE_FUNCTION_PRE_GA -> functionOfReleaseCandidate();
            default -> throw in.corrupt("expected a function library");
        };
    }

    private void empty(byte[] key, RdbVisitor visitor) throws IOException {
        if (bare) {
            throw in.corrupt("empty collection in DUMP payload");
        }
        visitor.emptyKey(key);
    }

    private void value(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        valuePosition = in.position();
        while (!keyMetadata.isEmpty()) {
            OpaqueData.KeyMetadata skipped = keyMetadata.removeFirst();
            try {
                visitor.keyMetadata(key, skipped.className(), skipped.optional());
            } catch (RdbFormatException withoutOffset) {
                throw withoutOffset.at(in.position());
            }
        }
        switch (type) {
            case TYPE_STRING -> string(key, meta, visitor);
            case TYPE_LIST -> list(key, meta, visitor);
            case TYPE_SET -> set(key, meta, visitor);
            case TYPE_ZSET, TYPE_ZSET_2 -> zset(type, key, meta, visitor);
            case TYPE_HASH -> hash(key, meta, visitor);
            case TYPE_HASH_METADATA_PRE_GA, TYPE_HASH_METADATA -> expiringHash(type, key, meta, visitor);
            case TYPE_HASH_LISTPACK_EX_PRE_GA, TYPE_HASH_LISTPACK_EX -> packedExpiringHash(type, key, meta, visitor);
            case TYPE_LIST_QUICKLIST, TYPE_LIST_QUICKLIST_2 -> quicklist(type, key, meta, visitor);
            case TYPE_HASH_ZIPMAP,
                    TYPE_LIST_ZIPLIST,
                    TYPE_SET_INTSET,
                    TYPE_ZSET_ZIPLIST,
                    TYPE_HASH_ZIPLIST,
                    TYPE_HASH_LISTPACK,
                    TYPE_ZSET_LISTPACK,
                    TYPE_SET_LISTPACK -> packed(type, key, meta, visitor);
            case TYPE_STREAM_LISTPACKS,
                    TYPE_STREAM_LISTPACKS_2,
                    TYPE_STREAM_LISTPACKS_3,
                    TYPE_STREAM_LISTPACKS_4,
                    TYPE_STREAM_LISTPACKS_5 -> {
                visitor.beginStream(key, meta);
                new StreamReader(in, type, visitor, values).read();
                visitor.endValue();
            }
            case TYPE_MODULE_2, TYPE_ARRAY -> fields(type, key, meta, visitor);
            case TYPE_MODULE ->
                throw in.corrupt("key '" + new String(key, StandardCharsets.ISO_8859_1) + "' has the module type '"
                                + OpaqueData.moduleName(in)
                                + "' in the old format (type 6), which only that module can read")
                        .asUnsupported();
            default -> throw in.corrupt("Unknown RDB encoding type " + type);
        }
    }

    private void string(byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        RdbString string = in.openString();
        if (string.length() > BUFFER_BYTES) {
            visitor.largeString(key, string, meta);
            // Validates the part that the visitor did not read.
            string.copyTo((array, offset, length) -> {});
        } else {
            visitor.string(key, 0, key.length, values.read(string), 0, values.length(), meta);
        }
    }

    private void fields(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        ModuleReader fields = new ModuleReader(in, type);
        if (fields.isEmpty()) {
            in.abandonCapture();
            OpaqueData.skipArray(in, 0);
            empty(key, visitor);
            return;
        }
        visitor.module(key, fields.typeName());
        visitor.moduleValue(key, meta, fields);
    }

    // ---- Collections, element by element -------------------------------------------------------------------------

    private void list(byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        long count = in.count("a number of elements");
        if (count == 0) {
            empty(key, visitor);
            return;
        }
        visitor.beginList(key, meta, hint(count));
        for (long i = 0; i < count; i++) {
            visitor.element(values.read(in.openString()), values.length());
        }
        visitor.endValue();
    }

    private void set(byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        long count = in.count("a number of members");
        if (count == 0) {
            empty(key, visitor);
            return;
        }
        visitor.beginSet(key, meta, hint(count));
        for (long i = 0; i < count; i++) {
            visitor.setMember(names.read(in.openString()), names.length());
        }
        visitor.endValue();
    }

    private void hash(byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        long count = in.count("a number of fields");
        if (count == 0) {
            empty(key, visitor);
            return;
        }
        visitor.beginHash(key, meta, hint(count));
        for (long i = 0; i < count; i++) {
            visitor.field(
                    names.read(in.openString()), names.length(), values.read(in.openString()), values.length(), -1);
        }
        visitor.endValue();
    }

    /** Reads a hash with field expiry. Redis stores each time before the field, and Valkey after the value. */
    private void expiringHash(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        boolean valkey = isValkey(version);
        // Each time is stored as its offset from the earliest time, plus one; 0 means no expiry.
        long origin = type == TYPE_HASH_METADATA ? in.longLittleEndian() - 1 : 0;
        long count = in.count("a number of fields");
        if (count == 0) {
            empty(key, visitor);
            return;
        }
        visitor.beginHash(key, meta, hint(count));
        for (long i = 0; i < count; i++) {
            long declared = valkey ? 0 : in.count64();
            byte[] field = names.read(in.openString());
            byte[] value = values.read(in.openString());
            long expiry = valkey ? in.longLittleEndian() : declared == 0 ? -1 : origin + declared;
            visitor.field(field, names.length(), value, values.length(), checkedExpiry(expiry));
        }
        visitor.endValue();
    }

    /** Reads a hash with field expiry from a listpack of (field, value, time) triples; time 0 means no expiry. */
    private void packedExpiringHash(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        String failure = "Hash listpack integrity check failed.";
        if (type == TYPE_HASH_LISTPACK_EX) {
            in.longLittleEndian();
        }
        PackedBlob blob = new ListpackBlob(in.string());
        int elements = validated(blob, failure);
        if (elements == 0) {
            empty(key, visitor);
            return;
        }
        if (elements % 3 != 0) {
            throw in.corrupt(failure);
        }
        visitor.beginHash(key, meta, hint(elements / 3));
        while (blob.hasNext()) {
            byte[] field = blob.next();
            byte[] value = blob.next();
            double time = PackedBlob.score(blob.next());
            if (time != (long) time) {
                throw in.corrupt(failure);
            }
            visitor.field(field, field.length, value, value.length, checkedExpiry(time == 0 ? -1 : (long) time));
        }
        visitor.endValue();
    }

    private long checkedExpiry(long millis) throws RdbFormatException {
        if (millis < -1) {
            throw in.corrupt("invalid expireAt time: " + millis);
        }
        return millis;
    }

    private void zset(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        long count = in.count("a number of members");
        if (count == 0) {
            empty(key, visitor);
            return;
        }
        visitor.beginZset(key, meta, hint(count));
        for (long i = 0; i < count; i++) {
            byte[] member = names.read(in.openString());
            double score = type == TYPE_ZSET_2 ? Double.longBitsToDouble(in.longLittleEndian()) : textDouble();
            if (Double.isNaN(score)) {
                throw in.corrupt("Zset with NAN score detected");
            }
            visitor.member(member, names.length(), score);
        }
        visitor.endValue();
    }

    private static int hint(long count) {
        return (int) Math.min(count, SIZE_HINT_MAX);
    }

    /** Reads a score from before RDB version 8: a length byte and text, or a special length for NaN or an infinity. */
    private double textDouble() throws IOException {
        int length = in.unsignedByte();
        return switch (length) {
            case 253 -> Double.NaN;
            case 254 -> Double.POSITIVE_INFINITY;
            case 255 -> Double.NEGATIVE_INFINITY;
            default -> {
                double score = PackedBlob.score(in.exactly(length));
                if (Double.isNaN(score)) {
                    throw in.corrupt("sorted set score is not a number");
                }
                yield score;
            }
        };
    }

    // ---- Collections packed into a blob --------------------------------------------------------------------------

    private void quicklist(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        long nodes = in.count("a number of list nodes");
        boolean begun = false;
        for (long i = 0; i < nodes; i++) {
            boolean plain = false;
            if (type == TYPE_LIST_QUICKLIST_2) {
                int container = in.smallCount("a quicklist container type");
                if (container != 1 && container != 2) {
                    throw in.corrupt("Quicklist integrity check failed.");
                }
                plain = container == 1;
            }
            byte[] node = in.string();
            if (node.length == 0) {
                throw in.corrupt("empty quicklist node");
            }
            if (plain) {
                if (!begun) {
                    visitor.beginList(key, meta, hint(nodes));
                    begun = true;
                }
                visitor.element(node);
                continue;
            }
            PackedBlob blob = type == TYPE_LIST_QUICKLIST_2 ? new ListpackBlob(node) : new ZiplistBlob(node);
            int elements = validated(
                    blob,
                    type == TYPE_LIST_QUICKLIST_2
                            ? "Listpack integrity check failed."
                            : "Ziplist integrity check failed.");
            if (elements > 0 && !begun) {
                visitor.beginList(key, meta, hint(nodes == 1 ? elements : Math.max(nodes, elements)));
                begun = true;
            }
            while (blob.hasNext()) {
                visitor.element(blob.next());
            }
        }
        if (begun) {
            visitor.endValue();
        } else {
            empty(key, visitor);
        }
    }

    private void packed(int type, byte[] key, RdbMeta meta, RdbVisitor visitor) throws IOException {
        byte[] bytes = in.string();
        PackedBlob blob = switch (type) {
            case TYPE_HASH_ZIPMAP -> new ZipmapBlob(bytes);
            case TYPE_SET_INTSET -> new IntsetBlob(bytes);
            case TYPE_LIST_ZIPLIST, TYPE_ZSET_ZIPLIST, TYPE_HASH_ZIPLIST -> new ZiplistBlob(bytes);
            default -> new ListpackBlob(bytes);
        };
        String failure = switch (type) {
            case TYPE_HASH_ZIPMAP -> "Zipmap integrity check failed.";
            case TYPE_SET_INTSET -> "Intset integrity check failed.";
            case TYPE_LIST_ZIPLIST -> "List ziplist integrity check failed.";
            case TYPE_ZSET_ZIPLIST -> "Zset ziplist integrity check failed.";
            case TYPE_HASH_ZIPLIST -> "Hash ziplist integrity check failed.";
            case TYPE_ZSET_LISTPACK -> "Zset listpack integrity check failed.";
            case TYPE_HASH_LISTPACK -> "Hash listpack integrity check failed.";
            default -> "Set listpack integrity check failed.";
        };
        int elements = validated(blob, failure);
        if (elements == 0) {
            empty(key, visitor);
            return;
        }
        switch (type) {
            case TYPE_LIST_ZIPLIST -> {
                visitor.beginList(key, meta, hint(elements));
                while (blob.hasNext()) {
                    visitor.element(blob.next());
                }
            }
            case TYPE_SET_INTSET, TYPE_SET_LISTPACK -> {
                visitor.beginSet(key, meta, hint(elements));
                while (blob.hasNext()) {
                    visitor.member(blob.next());
                }
            }
            case TYPE_HASH_ZIPMAP, TYPE_HASH_ZIPLIST, TYPE_HASH_LISTPACK -> {
                requirePairs(elements, failure);
                visitor.beginHash(key, meta, hint(elements / 2));
                while (blob.hasNext()) {
                    visitor.field(blob.next(), blob.next());
                }
            }
            default -> {
                requirePairs(elements, failure);
                visitor.beginZset(key, meta, hint(elements / 2));
                while (blob.hasNext()) {
                    byte[] member = blob.next();
                    double score = PackedBlob.score(blob.next());
                    if (Double.isNaN(score)) {
                        throw in.corrupt(failure);
                    }
                    visitor.member(member, score);
                }
            }
        }
        visitor.endValue();
    }

    private int validated(PackedBlob blob, String failure) throws RdbFormatException {
        int elements = blob.validate();
        if (elements < 0) {
            throw in.corrupt(failure);
        }
        return elements;
    }

    private void requirePairs(int elements, String failure) throws RdbFormatException {
        if (elements % 2 != 0) {
            throw in.corrupt(failure);
        }
    }

    // ---- Function libraries ----------------------------------------------------------------------------------------

    /**
     * Reads a library from a Redis 7.0 release candidate, and converts its name and engine fields to a shebang line.
     */
    private byte[] functionOfReleaseCandidate() throws IOException {
        byte[] name = in.string();
        byte[] engine = in.string();
        if (in.count("a description flag") != 0) {
            in.skipString();
        }
        byte[] code = in.string();
        byte[] head = ("#!" + new String(engine, StandardCharsets.ISO_8859_1) + " name="
                        + new String(name, StandardCharsets.ISO_8859_1) + "\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        if (head.length > RdbInput.STRING_BYTES_MAX - code.length) {
            throw in.corrupt("function library is too large");
        }
        byte[] whole = Arrays.copyOf(head, head.length + code.length);
        System.arraycopy(code, 0, whole, head.length, code.length);
        return whole;
    }
}

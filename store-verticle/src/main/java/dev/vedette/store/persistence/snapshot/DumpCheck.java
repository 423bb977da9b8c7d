package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.Value;
import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.wire.rdb.ModuleRecord;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates an RDB without keeping its data, so that a replica can keep its old dataset until the new one is known to
 * load.
 *
 * <p>It rejects everything that {@link KeyspaceBuilder} rejects, and datasets that cannot fit in memory. Small
 * collections are built and discarded. For keys and for members of large collections it keeps 5-byte fingerprints to
 * find duplicates. Fingerprints can collide, so a suspected duplicate needs a second pass ({@link #again}) that
 * compares the names.
 */
final class DumpCheck extends ValueInspector implements DumpReading.Pass {

    /** Entries read per call. */
    private static final int SOME = 16;
    /** Caps preallocation, because a corrupt RDB can claim any key count. */
    private static final long EXPECTED_KEYS_MAX = 8_000_000;
    /** Minimum memory overhead per key. */
    private static final int ENTRY_BYTES_MIN = 16;

    /** Minimum heap size of a key whose value is an object. */
    private static final int OBJECT_BYTES_MIN = 96;
    // Minimum memory overhead per element.
    private static final int LIST_ELEMENT_BYTES = 2;
    private static final int TABLE_ENTRY_BYTES = 6;
    private static final int SCORED_MEMBER_BYTES = 12;

    private final ServerConfig config;
    private final int databases;
    private final MemoryBounds bounds;
    private final DumpReading reading;
    private final System.Logger log;

    private final Map<Integer, KeyFingerprints> printsByDatabase = new HashMap<>();
    private KeyFingerprints prints = new KeyFingerprints();
    private int database;
    private int partition;
    private int partitions = 1;

    private final Set<Long> suspects;
    private final boolean comparesNames;
    private final Set<ByteBuffer> names = new HashSet<>();

    /** The current collection, if it is too large to build. */
    private @Nullable UnbuiltCollection unbuilt;

    private final List<byte[]> functions = new ArrayList<>();
    private long heapBytes;
    private long allBytes;

    DumpCheck(ServerConfig config, MemoryBounds bounds, DumpReading reading, System.Logger log) {
        this(config, bounds, reading, log, new HashSet<>(), false);
    }

    private DumpCheck(
            ServerConfig config,
            MemoryBounds bounds,
            DumpReading reading,
            System.Logger log,
            Set<Long> suspects,
            boolean comparesNames) {
        super(config);
        this.config = config;
        this.databases = config.getInt("databases");
        this.bounds = bounds;
        this.reading = reading;
        this.log = log;
        this.suspects = suspects;
        this.comparesNames = comparesNames;
        printsByDatabase.put(0, prints);
    }

    /** Looks for duplicate keys in only one of several hash partitions, which needs that much less memory. */
    void selectPartition(int index, int count) {
        partition = index;
        partitions = count;
    }

    /** Returns whether a key may be duplicated, so that a second pass is needed. */
    boolean isUnsure() {
        return !comparesNames && !suspects.isEmpty();
    }

    /** Returns the second pass, which compares the names of the suspected duplicates. */
    DumpCheck again() {
        return new DumpCheck(config, bounds, reading, log, suspects, true);
    }

    /** Returns the source code of the function libraries. They have not been compiled. */
    List<byte[]> functions() {
        return functions;
    }

    @Override
    public boolean next(RdbReader reader) throws IOException {
        for (int i = 0; i < SOME; i++) {
            if (reading.isCancelled() || !reader.next(this)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void end() throws IOException {
        expectRoom();
    }

    @Override
    public void close() {
        release();
    }

    @Override
    public void selectDb(int number) throws IOException {
        if (number >= databases) {
            throw FatalDumpException.tooManyDatabases(databases);
        }
        database = number;
        prints = printsByDatabase.computeIfAbsent(number, first -> new KeyFingerprints());
    }

    @Override
    public void resizeDb(long keys, long expires) {
        if (!comparesNames) {
            long share = Math.min(keys / partitions, EXPECTED_KEYS_MAX);
            // Partitions differ slightly in size.
            prints.expect(share + share / 100);
        }
    }

    @Override
    public void function(byte[] code) {
        functions.add(code);
    }

    @Override
    public void definitions(List<byte[][]> commands) throws IOException {
        moduleRecord(ModuleRecords.of(commands));
    }

    @Override
    public void moduleRecord(ModuleRecord record) throws IOException {
        ModuleRecords.load(record);
    }

    private void key(byte[] array, int offset, int length) throws IOException {
        long hash = KeyHash.of(array, offset, length);
        if (!comparesNames) {
            if (Math.floorMod(hash, partitions) == partition && prints.seen(hash)) {
                suspects.add(hash);
            }
        } else if (suspects.contains(hash)) {
            ByteBuffer name = ByteBuffer.allocate(Integer.BYTES + length)
                    .putInt(database)
                    .put(array, offset, length)
                    .flip();
            if (!names.add(name)) {
                String text = new String(array, offset, length, StandardCharsets.ISO_8859_1);
                log.log(WARNING, "RDB has duplicated key '" + text + "' in DB " + database);
                throw FatalDumpException.duplicatedKey();
            }
        }
    }

    /** Throws if the dataset cannot fit in memory even after the old one is dropped. */
    private void expectRoom() throws FatalDumpException {
        if (heapBytes > bounds.heapBytes()) {
            throw tooLarge("Java heap", bounds.heapBytes());
        }
        if (allBytes > bounds.machineBytes()) {
            throw tooLarge("memory", bounds.machineBytes());
        }
    }

    private static FatalDumpException tooLarge(String what, long bytes) {
        return new FatalDumpException("Not enough memory for the data set: it needs more than the " + (bytes >> 20)
                + " MB of " + what + " that this server can have");
    }

    /** Accounts for one key. Its content is off-heap; a value that is too large for a cell also has objects on the heap. */
    private void takes(long bytes, boolean isObject) throws IOException {
        allBytes += bytes;
        if (isObject) {
            heapBytes += OBJECT_BYTES_MIN;
            expectRoom();
        }
    }

    @Override
    public void largeString(byte[] name, RdbString text, RdbMeta about) throws IOException {
        key(name, 0, name.length);
        takes((long) ENTRY_BYTES_MIN + name.length + text.length(), true);
    }

    @Override
    public void string(byte[] name, byte[] text, RdbMeta about) throws IOException {
        string(name, 0, name.length, text, 0, text.length, about);
    }

    @Override
    public void string(
            byte[] nameArray,
            int nameOffset,
            int nameLength,
            byte[] textArray,
            int textOffset,
            int textLength,
            RdbMeta about)
            throws IOException {
        key(nameArray, nameOffset, nameLength);
        takes((long) ENTRY_BYTES_MIN + nameLength + textLength, textLength > Entries.PACKED_VALUE_BYTES_MAX);
    }

    @Override
    public void beginList(byte[] name, RdbMeta about, int hint) {
        unbuilt = new UnbuiltCollection(name, null, suspects, comparesNames);
    }

    @Override
    public void element(byte[] element, int length) throws IOException {
        add(element, length, LIST_ELEMENT_BYTES);
    }

    @Override
    public void beginSet(byte[] name, RdbMeta about, int hint) {
        unbuilt = unbuilt(name, hint, "Duplicate set members detected");
        super.beginSet(name, about, hint);
    }

    @Override
    public void setMember(byte[] member, int length) throws IOException {
        if (!add(member, length, TABLE_ENTRY_BYTES)) {
            super.setMember(member, length);
        }
    }

    @Override
    public void beginHash(byte[] name, RdbMeta about, int hint) {
        unbuilt = unbuilt(name, hint, "Duplicate hash fields detected");
        super.beginHash(name, about, hint);
    }

    @Override
    public void field(byte[] field, int fieldLength, byte[] text, int textLength, long expireAtMillis)
            throws IOException {
        if (!add(field, fieldLength, TABLE_ENTRY_BYTES + textLength)) {
            // Only the fields can make a hash invalid.
            allBytes += textLength;
            super.field(field, fieldLength, text, 0, expireAtMillis);
        }
    }

    @Override
    public void beginZset(byte[] name, RdbMeta about, int hint) {
        unbuilt = unbuilt(name, hint, "Duplicate zset fields detected");
        super.beginZset(name, about, hint);
    }

    @Override
    public void member(byte[] member, int length, double score) throws IOException {
        if (!add(member, length, SCORED_MEMBER_BYTES)) {
            super.member(member, length, score);
        }
    }

    private @Nullable UnbuiltCollection unbuilt(byte[] name, int hint, String duplicate) {
        return hint < RdbReader.SIZE_HINT_MAX ? null : new UnbuiltCollection(name, duplicate, suspects, comparesNames);
    }

    /** Accounts for a member of a large collection. Returns false if the current collection is being built instead. */
    private boolean add(byte[] member, int length, int more) throws IOException {
        UnbuiltCollection large = unbuilt;
        if (large != null) {
            large.add(member, length, more);
        }
        return large != null;
    }

    @Override
    public void endValue() throws IOException {
        UnbuiltCollection large = unbuilt;
        if (large == null) {
            super.endValue();
            return;
        }
        unbuilt = null;
        key(large.name(), 0, large.name().length);
        takes(
                ENTRY_BYTES_MIN + large.name().length + large.memoryBytes(),
                large.memoryBytes() > PackableValue.PACKED_BYTES_MAX);
    }

    @Override
    protected void inspect(byte[] name, RdbMeta about, Value value) throws IOException {
        key(name, 0, name.length);
        int cell = Entries.cellBytes(name.length, value);
        takes(cell > 0 ? cell : ENTRY_BYTES_MIN + name.length + value.memoryBytes(), cell == 0);
    }
}

package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.TRACE;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.ValueBuilder;
import dev.vedette.topology.StandbyPositions;
import dev.vedette.wire.rdb.ModuleRecord;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds a private keyspace from an RDB. Owned by the loader thread, which hands the finished keyspace to the event
 * loop.
 */
final class KeyspaceBuilder extends ValueBuilder {

    /** How to treat expired keys. */
    enum Expired {
        /** Skip them and remember their names, as a master does at start-up. */
        DROP,
        /** Load them, as a replica does; the master will delete them. */
        KEEP
    }

    private static final int KEYS_LOGGED = 10;
    private static final int REPLID_LENGTH = 40;
    /** Strings are inserted in batches of this many. */
    private static final int TOGETHER = 32;
    /** Maximum bytes per batch. */
    private static final int ROOM_BYTES = 32 * 1024;

    /** Caps preallocation, because a corrupt RDB can claim any key count. */
    private static final long EXPECTED_KEYS_MAX = 8_000_000;

    private final Expired expired;
    private final boolean mayRepeatKeys;
    private final long nowMillis;
    private final boolean lfu;
    private final System.Logger log;
    private final Keyspace keyspace;
    private Database database;

    // The current batch of strings, each key followed by its value. One spare byte keeps a value from filling the
    // array, because the database would then keep the array instead of copying it.
    private final byte[] room = new byte[ROOM_BYTES + 1];
    private int roomUsed;
    private final int[] nameLengths = new int[TOGETHER];
    private final int[] textLengths = new int[TOGETHER];
    private final RdbMeta[] abouts = new RdbMeta[TOGETHER];
    private int waiting;
    private final long[] hashes = new long[TOGETHER];

    private final List<LoadedDump.DroppedKey> dropped = new ArrayList<>();
    private final List<byte[]> functions = new ArrayList<>();
    private final List<byte[][]> definitions = new ArrayList<>();
    private final Set<String> skippedMetadata = new HashSet<>();
    private long keysLoaded;
    private long emptyKeys;
    private long opaqueKeys;
    private long usedMemoryBytes;
    private boolean aofBase;
    private boolean expiredKeys;
    private boolean localWrites;
    private StandbyPositions standby = StandbyPositions.NONE;
    private @Nullable String replid;
    private long offset = -1;
    private int streamDatabase = -1;

    KeyspaceBuilder(ServerConfig config, Expired expired, boolean mayRepeatKeys, long nowMillis, System.Logger log) {
        super(config);
        this.expired = expired;
        this.mayRepeatKeys = mayRepeatKeys;
        this.nowMillis = nowMillis;
        this.lfu = config.getString("maxmemory-policy").endsWith("-lfu");
        this.log = log;
        this.keyspace = DataTypes.newKeyspace(config.getBool("cluster-enabled"), config.getInt("databases"));
        keyspace.setExpiryMode(ExpiryMode.IGNORE);
        keyspace.setNowMillis(nowMillis);
        keyspace.setLfu(lfu);
        this.database = keyspace.database(0);
    }

    Keyspace keyspace() {
        return keyspace;
    }

    /** Returns the number of keys read so far. */
    long keys() {
        return keysLoaded + dropped.size() + emptyKeys;
    }

    /** Returns the RDB's used-mem field, or 0 if it has none. */
    long usedMemoryBytes() {
        return usedMemoryBytes;
    }

    long keysLoaded() {
        return keysLoaded;
    }

    List<LoadedDump.DroppedKey> dropped() {
        return dropped;
    }

    List<byte[]> functions() {
        return functions;
    }

    List<byte[][]> definitions() {
        return definitions;
    }

    /** Returns the RDB's replication position, or null if any of its fields is missing. */
    @Nullable
    ReplicationPoint point() {
        String id = replid;
        return id == null || offset == -1 || streamDatabase == -1
                ? null
                : new ReplicationPoint(id, offset, streamDatabase, localWrites);
    }

    StandbyPositions standby() {
        return standby;
    }

    boolean isAofBase() {
        return aofBase;
    }

    boolean hasExpiredKeys() {
        return expiredKeys;
    }

    // ------------------------------------------------------------------ auxiliary fields

    @Override
    public void aux(byte[] name, byte[] text) {
        String value = new String(text, StandardCharsets.ISO_8859_1);
        String field = new String(name, StandardCharsets.ISO_8859_1);
        switch (field) {
            case "redis-ver" -> log.log(INFO, "Loading RDB produced by version " + value);
            case "valkey-ver" -> log.log(INFO, "Loading RDB produced by Valkey version " + value);
            case "ctime" -> log.log(INFO, "RDB age " + Math.max(0, nowMillis / 1000 - number(value)) + " seconds");
            case "used-mem" -> {
                usedMemoryBytes = number(value);
                log.log(
                        INFO,
                        String.format(
                                java.util.Locale.ROOT,
                                "RDB memory usage when created %.2f Mb",
                                usedMemoryBytes / (1024.0 * 1024)));
            }
            case DumpStyle.STANDBY_FIELD -> standby = StandbyPositions.parse(value);
            case "aof-preamble" -> {
                if (number(value) != 0) {
                    aofBase = true;
                    log.log(INFO, "RDB has an AOF tail");
                }
            }
            case "aof-base" -> {
                if (number(value) != 0) {
                    aofBase = true;
                    log.log(INFO, "RDB is base AOF");
                }
            }
            case "repl-stream-db" -> streamDatabase = (int) number(value);
            case "repl-id" -> replid = value.length() == REPLID_LENGTH ? value : null;
            case "repl-offset" -> offset = number(value);
            case "vedette-local-writes" -> localWrites = true;
            case "redis-bits", "lua" -> {}
            default -> {
                if (field.startsWith("%")) {
                    log.log(INFO, "RDB '" + field + "': " + value);
                } else {
                    log.log(TRACE, "Unrecognized RDB AUX field: '" + field + "'");
                }
            }
        }
    }

    /** Parses the leading integer of the text, or returns 0 if there is none. */
    private static long number(String text) {
        long value = 0;
        int at = text.startsWith("-") ? 1 : 0;
        boolean negative = at == 1;
        while (at < text.length() && Character.isDigit(text.charAt(at))) {
            value = value * 10 + text.charAt(at++) - '0';
        }
        return negative ? -value : value;
    }

    @Override
    public void selectDb(int number) throws IOException {
        settle();
        if (number >= keyspace.databaseCount()) {
            throw FatalDumpException.tooManyDatabases(keyspace.databaseCount());
        }
        database = keyspace.database(number);
    }

    @Override
    public void resizeDb(long keys, long expires) {
        database.presize(Math.min(keys, EXPECTED_KEYS_MAX));
    }

    @Override
    public void function(byte[] code) {
        functions.add(code);
    }

    @Override
    public void definitions(List<byte[][]> commands) throws IOException {
        definitions.addAll(ModuleRecords.load(ModuleRecords.of(commands)));
    }

    @Override
    public void moduleRecord(ModuleRecord record) throws IOException {
        definitions.addAll(ModuleRecords.load(record));
        log.log(INFO, (record.indexes().isEmpty() ? "Skipping " : "Translated ") + ModuleRecords.describe(record));
    }

    private void logOpaque(byte[] name, String type) {
        if (opaqueKeys++ < KEYS_LOGGED) {
            log.log(
                    WARNING,
                    "Key '" + new String(name, StandardCharsets.ISO_8859_1) + "' holds a value of "
                            + (type.equals("array") ? "type '" : "module type '") + type
                            + "', which is not supported: the value is saved and replicated unchanged, but no"
                            + " command can read it.");
        }
    }

    @Override
    public void keyMetadata(byte[] name, String className, boolean optional) throws IOException {
        super.keyMetadata(name, className, optional);
        if (skippedMetadata.size() < KEYS_LOGGED && skippedMetadata.add(className)) {
            log.log(WARNING, "Skipping the optional key metadata of module class '" + className + "'");
        }
    }

    @Override
    public void emptyKey(byte[] name) {
        if (emptyKeys++ < KEYS_LOGGED) {
            log.log(WARNING, "rdbLoadObject skipping empty key: " + new String(name, StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public void repaired(String what) {
        log.log(WARNING, "The RDB file is inconsistent: " + what + ". Loading continues.");
    }

    /** Logs the key counts at the end of the load. */
    void logDone() {
        log.log(
                emptyKeys > 0 ? WARNING : INFO,
                "Done loading RDB, keys loaded: " + keysLoaded + ", keys expired: " + dropped.size()
                        + (emptyKeys > 0 ? ", empty keys skipped: " + emptyKeys : "") + ".");
    }

    // ------------------------------------------------------------------ keys

    /** Returns whether the key has expired and is skipped. */
    private boolean drops(byte[] array, int offset, int length, RdbMeta about) {
        boolean isExpired = about.expireAtMillis() != -1 && about.expireAtMillis() < nowMillis;
        expiredKeys |= isExpired;
        if (isExpired && expired == Expired.DROP) {
            byte[] name = Arrays.copyOfRange(array, offset, offset + length);
            dropped.add(new LoadedDump.DroppedKey(database.number(), name));
            return true;
        }
        return false;
    }

    /** Throws if inserting the key did not grow the database, which means that the key is a duplicate. */
    private void expectNew(byte[] array, int offset, int length, long sizeBefore) throws IOException {
        if (!mayRepeatKeys && database.size() == sizeBefore) {
            String text = new String(array, offset, length, StandardCharsets.ISO_8859_1);
            log.log(WARNING, "RDB has duplicated key '" + text + "' in DB " + database.number());
            throw FatalDumpException.duplicatedKey();
        }
    }

    private static long expireAt(RdbMeta about) {
        return about.expireAtMillis() == -1 ? -1 : Math.max(0, about.expireAtMillis());
    }

    private void use(byte[] array, int offset, int length, RdbMeta about) {
        if (lfu && about.frequency() >= 0) {
            database.setAccess(array, offset, length, Access.fromCounter(about.frequency(), nowMillis));
        } else if (!lfu && about.idleSeconds() >= 0) {
            database.setAccess(array, offset, length, Access.fromIdleSeconds(about.idleSeconds(), nowMillis));
        }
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
        if (drops(nameArray, nameOffset, nameLength, about)) {
            return;
        }
        keysLoaded++;
        if (nameLength > ROOM_BYTES - roomUsed || textLength > ROOM_BYTES - roomUsed - nameLength) {
            settle();
            if (nameLength > ROOM_BYTES || textLength > ROOM_BYTES - nameLength) {
                put(nameArray, nameOffset, nameLength, textArray, textOffset, textLength, about);
                return;
            }
        }
        System.arraycopy(nameArray, nameOffset, room, roomUsed, nameLength);
        System.arraycopy(textArray, textOffset, room, roomUsed + nameLength, textLength);
        roomUsed += nameLength + textLength;
        nameLengths[waiting] = nameLength;
        textLengths[waiting] = textLength;
        abouts[waiting] = about;
        if (++waiting == TOGETHER) {
            settle();
        }
    }

    /**
     * Inserts the batched strings. Batching lets their cache misses overlap. Must also be called at the end of the RDB.
     */
    void settle() throws IOException {
        int count = waiting;
        waiting = 0;
        roomUsed = 0;
        int at = 0;
        for (int i = 0; i < count; i++) {
            hashes[i] = database.hash(room, at, nameLengths[i]);
            at += nameLengths[i] + textLengths[i];
        }
        database.prefetchSlots(hashes, count);
        at = 0;
        for (int i = 0; i < count; i++) {
            put(room, at, nameLengths[i], room, at + nameLengths[i], textLengths[i], abouts[i]);
            at += nameLengths[i] + textLengths[i];
        }
    }

    private void put(
            byte[] nameArray,
            int nameOffset,
            int nameLength,
            byte[] textArray,
            int textOffset,
            int textLength,
            RdbMeta about)
            throws IOException {
        long before = database.size();
        database.setString(nameArray, nameOffset, nameLength, textArray, textOffset, textLength, expireAt(about));
        expectNew(nameArray, nameOffset, nameLength, before);
        use(nameArray, nameOffset, nameLength, about);
    }

    @Override
    public void largeString(byte[] name, RdbString text, RdbMeta about) throws IOException {
        built(name, about, readString(text));
    }

    @Override
    protected void attach(Value value) {
        keyspace.attach(value);
    }

    @Override
    protected void built(byte[] name, RdbMeta about, Value value) throws IOException {
        if (value instanceof OpaqueValue) {
            logOpaque(name, value.typeName());
        }
        if (drops(name, 0, name.length, about)) {
            keyspace.writeBack();
            return;
        }
        keysLoaded++;
        value.retain();
        settle();
        value.release();
        long before = database.size();
        database.put(name, 0, name.length, value, expireAt(about));
        keyspace.writeBack();
        expectNew(name, 0, name.length, before);
        use(name, 0, name.length, about);
    }
}

package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.DataNames;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.ModuleRecord;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbSink;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.rdb.Requirement;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Rewrites an RDB file for another server, holding one value in memory at a time. Blocks. */
public final class DumpConverter extends ValueInspector {

    /** Receives a description of each part of the dump that needs attention. */
    public interface Findings {
        /** The target cannot hold a key, a library, an index or module data, and the output lacks it. */
        void omitted(String description);

        /** The output has this part, or lacks only optional data. */
        void note(String description);
    }

    private static final Requirement FUNCTIONS =
            new Requirement("functions", ServerVersion.redis(7, 0), ServerVersion.valkey(7, 2));

    private final ServerVersion target;
    private final RdbWriter out;
    private final Findings findings;
    private final long nowMillis;
    private final Set<String> notes = new HashSet<>();
    private int database;
    private long keys;
    private boolean omitNextKey;
    private boolean keepsDefinitions;

    /** @param nowMillis decides which records of idempotent producers have expired */
    public DumpConverter(ServerConfig config, ServerVersion target, RdbSink sink, Findings findings, long nowMillis) {
        super(config);
        this.target = target;
        this.out = new RdbWriter(sink, true, true);
        this.findings = findings;
        this.nowMillis = nowMillis;
    }

    /** Keeps the index definitions even if the target cannot load them. Call before reading. */
    public void keepDefinitions() {
        keepsDefinitions = true;
    }

    /** Returns the number of keys written. */
    public long keys() {
        return keys;
    }

    @Override
    public void version(int version) throws IOException {
        out.header(RdbVersion.of(target));
    }

    @Override
    public void aux(byte[] name, byte[] value) throws IOException {
        // The output may lack keys, so it must not claim the input's replication offset.
        if (!ByteText.of(name).startsWith("repl-")) {
            out.aux(name, value);
        }
    }

    @Override
    public void selectDb(int number) throws IOException {
        database = number;
        out.selectDb(number);
    }

    @Override
    public void resizeDb(long keyCount, long expires) throws IOException {
        out.resizeDb(keyCount, expires);
    }

    @Override
    public void function(byte[] code) throws IOException {
        if (!target.meets(FUNCTIONS)) {
            findings.omitted(DataNames.describeLibrary(code) + " has " + FUNCTIONS);
        } else if (fits(DataFeature.ofLibrary(code), () -> DataNames.describeLibrary(code))) {
            out.function(code);
        }
    }

    @Override
    public void definitions(List<byte[][]> commands) throws IOException {
        moduleRecord(ModuleRecords.of(commands));
    }

    private void writeDefinitions(List<byte[][]> commands) throws IOException {
        if (keepsDefinitions || target.meets(DataFeature.SEARCH_INDEX.requirement())) {
            DefinitionRecord.write(out, commands);
        } else {
            commands.forEach(
                    command -> findings.omitted(ModuleRecords.describe(command) + ", which only Vedette can load"));
        }
    }

    @Override
    public void moduleRecord(ModuleRecord record) throws IOException {
        if (record.content() == ModuleRecord.Content.EMPTY) {
            note(ModuleRecords.describe(record) + " is left out");
        } else {
            writeDefinitions(ModuleRecords.definitions(
                    record, content -> findings.omitted(content + ", which only its module can read")));
        }
    }

    @Override
    public void keyMetadata(byte[] key, String className, boolean optional) {
        if (optional) {
            note("the optional key metadata of module class " + className + " is left out");
        } else {
            omitNextKey = true;
            findings.omitted(DataNames.describeKey(key, database) + " has metadata of the module class " + className
                    + ", which only that module can read");
        }
    }

    @Override
    public void emptyKey(byte[] key) {
        omitNextKey = false;
    }

    @Override
    public void repaired(String what) {
        note(what);
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) throws IOException {
        if (beginKey(key, meta, Set.of())) {
            out.string(value, 0, value.length);
        }
    }

    @Override
    public void largeString(byte[] key, RdbString value, RdbMeta meta) throws IOException {
        built(key, meta, readString(value));
    }

    @Override
    protected void inspect(byte[] key, RdbMeta meta, Value value) throws IOException {
        Set<DataFeature> features = DatasetFeatures.of(value, nowMillis);
        if (beginKey(key, meta, features)) {
            DataTypes.of(value).write(value, out);
            if (value.type() == ValueType.MODULE && features.isEmpty() && !target.equals(ServerVersion.VEDETTE)) {
                note("the target needs the module that provides the type " + value.typeName());
            }
        }
    }

    @Override
    public void end() throws IOException {
        out.end();
    }

    /** Writes the key's metadata and returns true, unless the key is omitted. */
    private boolean beginKey(byte[] key, RdbMeta meta, Set<DataFeature> features) throws IOException {
        boolean omitted = omitNextKey;
        omitNextKey = false;
        if (omitted || !fits(features, () -> DataNames.describeKey(key, database))) {
            return false;
        }
        out.meta(meta);
        out.nextKey(key, 0, key.length);
        keys++;
        return true;
    }

    private boolean fits(Set<DataFeature> features, Supplier<String> holder) {
        for (DataFeature feature : features) {
            if (!target.meets(feature.requirement())) {
                findings.omitted(holder.get() + " has " + feature.requirement());
                return false;
            }
        }
        return true;
    }

    private void note(String description) {
        if (notes.add(description)) {
            findings.note(description);
        }
    }
}

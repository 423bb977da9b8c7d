package dev.vedette.launcher.toolhost;

import dev.vedette.keyspace.OpaqueValue;
import dev.vedette.keyspace.Value;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.ModuleRecords;
import dev.vedette.store.type.ValueInspector;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.DataNames;
import dev.vedette.tools.host.SourceFindings;
import dev.vedette.tools.host.TemporaryServer;
import dev.vedette.wire.rdb.ModuleRecord;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Loads a migration source's snapshot one value at a time, and reports the parts that Vedette cannot serve. */
final class SourceData extends ValueInspector {

    private static final int KEYS_NAMED_PER_PROBLEM = 20;

    private final SourceFindings report;
    private final TemporaryServer vedette;
    private final int defaultDatabases;
    private final Map<String, Long> keysByProblem = new TreeMap<>();
    private final Set<String> notes = new TreeSet<>();
    private int version;
    private int database;
    private int databases;
    private long keys;
    private long libraries;

    SourceData(ServerConfig defaults, TemporaryServer vedette, SourceFindings report) {
        super(defaults);
        this.report = report;
        this.vedette = vedette;
        this.defaultDatabases = defaults.getInt("databases");
    }

    @Override
    public void version(int number) {
        version = number;
    }

    @Override
    public void selectDb(int number) {
        database = number;
        databases = Math.max(databases, number + 1);
    }

    @Override
    public void function(byte[] code) throws IOException {
        libraries++;
        if (vedette.call(List.of("FUNCTION", "LOAD", ByteText.of(code))) instanceof Reply.Error(String error)) {
            report.problem(DataNames.describeLibrary(code) + " does not load, which prevents a sync: " + error);
        }
    }

    @Override
    public void moduleRecord(ModuleRecord record) {
        ModuleRecords.definitions(
                record, content -> report.problem("a sync would fail: " + ModuleRecords.refusal(record, content)));
    }

    @Override
    public void keyMetadata(byte[] key, String className, boolean optional) {
        if (optional) {
            notes.add("the optional key metadata of module class " + className + " is not copied");
        } else {
            keyProblem(key, "metadata of the module class " + className + ", which prevents a sync");
        }
    }

    @Override
    public void repaired(String what) {
        notes.add(what);
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        keys++;
    }

    @Override
    public void largeString(byte[] key, RdbString value, RdbMeta meta) {
        keys++;
    }

    @Override
    protected void inspect(byte[] key, RdbMeta meta, Value value) {
        keys++;
        if (value instanceof OpaqueValue opaque) {
            keyProblem(
                    key,
                    "the type " + opaque.typeName() + ", which is copied but cannot be read or modified; a write on"
                            + " the source stops replication");
        }
    }

    private void keyProblem(byte[] key, String problem) {
        if (keysByProblem.merge(problem, 1L, Long::sum) <= KEYS_NAMED_PER_PROBLEM) {
            report.problem(DataNames.describeKey(key, database) + " has " + problem);
        }
    }

    @Override
    public void end() {
        keysByProblem.forEach((problem, count) -> {
            if (count > KEYS_NAMED_PER_PROBLEM) {
                report.problem((count - KEYS_NAMED_PER_PROBLEM) + " more keys have " + problem);
            }
        });
        notes.forEach(report::note);
        if (databases > defaultDatabases) {
            report.note("database " + (databases - 1) + " has keys; start Vedette with 'databases " + databases
                    + "' or more");
        }
        report.print("Data", "keys: " + keys + ", function libraries: " + libraries + ", RDB version: " + version);
    }
}

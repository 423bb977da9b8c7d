package dev.vedette.tools.snapshot;

import static dev.vedette.tools.connection.ServerReader.text;

import dev.vedette.client.BlockingConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.Completeness;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CompactionRules;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.KeyDumps;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.tools.datafile.VerifiedRdb;
import dev.vedette.tools.disk.DurableFiles;
import dev.vedette.tools.disk.KeyIndex;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Writes a server's data to one RDB file with SCAN and DUMP, for a server that forbids replication. The file is not of one
 * instant. A failure of the server throws {@link ToolException}, and one of the file {@link IOException}.
 */
public final class ScanBackup {

    /** The help text of a backup's {@code --scan}. */
    public static final String OPTION =
            "Read the keys with SCAN and DUMP, if replication is forbidden. The backup is then not of one instant.";

    private static final long NEW_KEYS_MIN = 1_000_000;
    private static final int PAYLOAD_FOOTER_BYTES = 10;

    @FunctionalInterface
    private interface Contents {
        void writeTo(RdbWriter rdb) throws IOException, ToolException;
    }

    private final ServerReader server;
    private final Path file;
    private final KeyDumps dumps;
    private final SearchIndexes indexes = new SearchIndexes();
    private final List<String> omissions = new ArrayList<>();
    private final TreeSet<Integer> versions = new TreeSet<>(Set.of(RdbVersion.BASELINE.number()));

    /** The connection must have database 0 selected, and has again after a success. */
    public ScanBackup(Connector connector, BlockingConnection connection, Path file) throws ToolException {
        this.server = new ServerReader(connector, connection, false);
        this.file = file;
        dumps = new KeyDumps(server);
    }

    /** Writes all keys, function libraries and search indexes. */
    public void writeAll() throws IOException, ToolException {
        writeAllExcept(_ -> false);
    }

    /** Like {@link #writeAll}, but does not read the keys that match. Their names have one byte per char. */
    public void writeAllExcept(Predicate<String> excluded) throws IOException, ToolException {
        String info = text(server.call("INFO"));
        if (info.contains("master_link_status:down") || info.contains("\nloading:1")) {
            throw ToolException.failed(server.address() + " is loading its data, or is a disconnected replica");
        }
        indexes.add(server::callIfAllowed);
        write(rdb -> {
            for (byte[] code : libraries()) {
                rdb.function(code);
            }
            if (!indexes.creates().isEmpty()) {
                DefinitionRecord.write(rdb, indexes.definitions());
            }
            for (Map.Entry<Integer, ServerReader.KeyCount> database :
                    server.keyCounts().entrySet()) {
                inDatabase(
                        rdb,
                        database.getKey(),
                        _ -> scan(rdb, database.getKey(), database.getValue().keys(), excluded));
            }
        });
    }

    /** Like {@link #writeAll}, but verifies the file, and throws if it lacks data unless that is waived. */
    public VerifiedRdb writeVerified(Completeness completeness, PrintWriter out) throws IOException, ToolException {
        writeAll();
        List<String> missing = new ArrayList<>(omissions);
        for (String key : dumps.torn()) {
            missing.add("the key " + Quoting.quote(key) + " kept changing while it was read in pages, so its copy may"
                    + " mix states or lack elements.");
        }
        if (omitsRules()) {
            missing.add(CompactionRules.OMISSION);
        }
        missing.addAll(indexes.omissions());
        completeness.require(missing, out);
        out.println(
                "Warning: " + server.address() + " was read with SCAN. Unless its writers were stopped, the keys are of"
                        + " different instants, and those created or renamed meanwhile may be missing.");
        return SnapshotDownload.verify(file, server.address());
    }

    /** Writes only these keys, which have one byte per char. Returns those that do not exist. */
    public List<byte[]> writeKeys(int database, List<String> keys) throws IOException, ToolException {
        List<byte[]> missing = new ArrayList<>();
        write(rdb -> inDatabase(rdb, database, _ -> missing.addAll(dump(rdb, keys))));
        return missing;
    }

    /** Returns those of the keys that do not exist, without reading any value. */
    public List<String> lacking(int database, List<String> keys) throws ToolException {
        server.requireSelected(database);
        long[] exists = server.numbers(keys, "EXISTS");
        server.requireSelected(0);
        return IntStream.range(0, keys.size())
                .filter(i -> exists[i] == 0)
                .mapToObj(keys::get)
                .toList();
    }

    /** Returns the source of each function library. */
    public List<byte[]> libraries() throws ToolException {
        Map<String, String> code = server.libraries();
        if (code == null) {
            omissions.add(server.address() + " refuses FUNCTION LIST, so any function libraries are omitted.");
            return List.of();
        }
        return code.values().stream().map(ByteText::bytes).toList();
    }

    /** Returns sentences about data that the server hides, apart from search indexes. */
    public List<String> omissions() {
        return omissions;
    }

    /** See {@link KeyDumps#omitsRules}. */
    public boolean omitsRules() {
        return dumps.omitsRules();
    }

    public SearchIndexes indexes() {
        return indexes;
    }

    /** The header and the checksum are written last, because only the values reveal the server's RDB version. */
    private void write(Contents contents) throws IOException, ToolException {
        Files.deleteIfExists(file);
        try (FileChannel channel = SnapshotDownload.createPrivate(file)) {
            RdbWriter rdb = new RdbWriter(Channels.newOutputStream(channel)::write, true, false);
            rdb.header();
            rdb.aux("ctime", Instant.now().getEpochSecond());
            contents.writeTo(rdb);
            rdb.end();
            int valkey = RdbVersion.VALKEY_9.number();
            if (versions.last() >= valkey
                    && !versions.subSet(RdbVersion.REDIS_7_4.number(), valkey).isEmpty()) {
                throw ToolException.failed(
                        server.address() + " dumps values in both Redis's and Valkey's format; allow PSYNC");
            }
            String header =
                    String.format(Locale.ROOT, versions.last() >= valkey ? "VALKEY%03d" : "REDIS%04d", versions.last());
            DurableFiles.write(channel.position(0), ByteBuffer.wrap(ByteText.bytes(header)));
            VerifiedRdb.storeChecksum(file, channel.size() - Long.BYTES);
        }
    }

    private void inDatabase(RdbWriter rdb, int database, Contents keys) throws IOException, ToolException {
        rdb.selectDb(database);
        server.requireSelected(database);
        keys.writeTo(rdb);
        server.requireSelected(0);
    }

    /** Skips the keys that SCAN repeats, which would make the file unloadable. Two independent hashes identify a key. */
    private void scan(RdbWriter rdb, int database, long expectedKeys, Predicate<String> excluded)
            throws IOException, ToolException {
        AtomicLong capacity = new AtomicLong(expectedKeys * 3 / 2 + NEW_KEYS_MIN);
        try (KeyIndex seen = new KeyIndex(capacity.get())) {
            server.<IOException>scan(database, page -> {
                List<String> keys = new ArrayList<>();
                for (String key : page) {
                    long secondHash = Integer.toUnsignedLong(key.hashCode()) + 1;
                    if (!excluded.test(key) && seen.get(0, key) != secondHash) {
                        seen.put(0, key, secondHash);
                        keys.add(key);
                    }
                }
                dump(rdb, keys);
                if (capacity.addAndGet(-keys.size()) < 0) {
                    throw ToolException.failed(
                            server.address() + " has gained too many keys during the scan; try again");
                }
            });
        }
    }

    /** Returns the keys that do not exist. */
    private List<byte[]> dump(RdbWriter rdb, List<String> keys) throws IOException, ToolException {
        List<byte[]> missing = new ArrayList<>();
        dumps.read(keys, (name, payload, expireAtMillis) -> {
            byte[] key = ByteText.bytes(name);
            if (payload == null) {
                missing.add(key);
                return;
            }
            if (expireAtMillis >= 0) {
                rdb.expireAtMillis(expireAtMillis);
            }
            versions.add(DumpPayload.knownVersion(payload));
            int valueBytes = payload.length - 1 - PAYLOAD_FOOTER_BYTES;
            rdb.opaque(key, 0, key.length, Byte.toUnsignedInt(payload[0]), payload, 1, valueBytes);
        });
        return missing;
    }
}

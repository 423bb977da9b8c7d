package dev.vedette.tools.datafile;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.host.ServerEngine.UnusableData;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.ModuleRecord;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbStream;
import dev.vedette.wire.rdb.RdbVisitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Verifies the encoding and checksum of an RDB file and summarizes it. Holds one element in memory at a time. */
public class RdbScan implements RdbVisitor {

    private final List<VerifiedRdb.Range> replicationFields = new ArrayList<>();
    private final List<String> libraries = new ArrayList<>();
    private final UnusableData unusable = ServerEngine.get().newUnusableData();
    private boolean inReplicationField;
    private long createdSeconds = Timeline.UNKNOWN;
    private long keys;
    private int databases;
    private @Nullable SlotSet shardSlots;

    /**
     * Reads the RDB data at the start of the file.
     *
     * @throws RdbFormatException if it is damaged
     */
    public static VerifiedRdb read(Path file) throws IOException {
        return read(file, true);
    }

    /** Like {@link #read(Path)}. A checksum that is not verified counts as absent. */
    static VerifiedRdb read(Path file, boolean verifyChecksum) throws IOException {
        RdbScan scan = new RdbScan();
        try (FileChannel channel = FileChannel.open(file);
                StatusLine _ = StatusLine.ofFile("Reading", file, channel)) {
            RdbReader reader = new RdbReader(RdbSource.of(channel), verifyChecksum);
            for (long from = 0; reader.next(scan); from = reader.position()) {
                if (scan.inReplicationField) {
                    scan.replicationFields.add(new VerifiedRdb.Range(from, reader.position()));
                    scan.inReplicationField = false;
                }
            }
            ByteBuffer checksum = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            if (verifyChecksum && reader.version() >= VerifiedRdb.CHECKSUM_SINCE_VERSION) {
                channel.read(checksum, reader.position() - Long.BYTES);
            }
            return new VerifiedRdb(
                    file,
                    reader.version(),
                    reader.position(),
                    checksum.getLong(0),
                    scan.createdSeconds,
                    scan.keys,
                    scan.databases,
                    scan.replicationFields,
                    scan.libraries,
                    scan.shardSlots,
                    scan.unusable.describe().stream().map("WARNING: "::concat).toList());
        }
    }

    /** Distinguishes a damaged file from one that cannot be read. */
    static ToolException unreadable(Path file, IOException failure) {
        return failure instanceof RdbFormatException invalid
                ? ToolException.damaged(
                        file + " is " + FileReport.Damage.of(invalid).describe())
                : ToolException.failed("cannot read " + file, failure);
    }

    @Override
    public void aux(byte[] name, byte[] value) {
        String field = ByteText.of(name);
        inReplicationField = field.startsWith("repl-");
        if (field.equals("ctime")) {
            createdSeconds = Timeline.seconds(ByteText.of(value));
        } else if (field.equals(ShardMark.FIELD)) {
            shardSlots = ShardMark.parse(ByteText.of(value));
        }
    }

    @Override
    public void function(byte[] code) {
        libraries.add(ByteText.of(code));
    }

    @Override
    public void selectDb(int database) {
        databases = Math.max(databases, database + 1);
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        keys++;
    }

    @Override
    public void endValue() {
        keys++;
    }

    @Override
    public void module(byte[] key, String type) {
        unusable.addKey(key, type);
    }

    @Override
    public void moduleRecord(ModuleRecord record) throws IOException {
        definitions(record.indexes().stream().flatMap(List::stream).toList());
    }

    @Override
    public void opaque(byte[] key, RdbMeta meta, int type, byte[] payload) {
        keys++;
    }

    /** Receives the key of each collection, before its elements. */
    protected void begin(byte[] key, RdbMeta meta) {}

    // The reader validates the elements of collections; the summary does not need them.

    @Override
    public void beginList(byte[] key, RdbMeta meta, int sizeHint) {
        begin(key, meta);
    }

    @Override
    public void element(byte[] element) {}

    @Override
    public void beginSet(byte[] key, RdbMeta meta, int sizeHint) {
        begin(key, meta);
    }

    @Override
    public void member(byte[] member) {}

    @Override
    public void member(byte[] member, double score) {}

    @Override
    public void beginHash(byte[] key, RdbMeta meta, int sizeHint) {
        begin(key, meta);
    }

    @Override
    public void field(byte[] field, byte[] value) {}

    @Override
    public void field(byte[] field, byte[] value, long expireAtMillis) {}

    @Override
    public void beginZset(byte[] key, RdbMeta meta, int sizeHint) {
        begin(key, meta);
    }

    @Override
    public void beginStream(byte[] key, RdbMeta meta) {
        begin(key, meta);
    }

    @Override
    public void streamBlock(long millis, long sequence, byte[] listpack) {}

    @Override
    public void streamState(RdbStream state) {}

    @Override
    public void streamGroup(byte[] name, long lastMillis, long lastSequence, long entriesRead) {}

    @Override
    public void streamPending(long millis, long sequence, long deliveredAtMillis, long deliveries) {}

    @Override
    public void streamConsumer(byte[] name, long seenAtMillis) {}

    @Override
    public void streamOwned(long millis, long sequence) {}
}

package dev.vedette.tools.datafile;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Copies some databases, keys and function libraries of an RDB file, and all its index definitions. */
public final class RdbExcerpt extends RdbScan {

    private final IntPredicate databases;
    private final Predicate<String> libraries;
    private BiPredicate<Integer, String> keys = (_, _) -> true;
    private Predicate<String> auxFields = _ -> true;
    private boolean definitionsAreWanted = true;
    private int selected;
    private boolean databaseIsWanted = true;
    private boolean recordIsWanted = true;

    /** False after an opcode that belongs to the next key, such as its expiry time. */
    private boolean recordIsComplete = true;

    public RdbExcerpt(IntPredicate databases, Predicate<String> libraries) {
        this.databases = databases;
        this.libraries = libraries;
    }

    /** Selects keys by database and name, which has one byte per char. */
    public static RdbExcerpt ofKeys(BiPredicate<Integer, String> keys) {
        RdbExcerpt excerpt = new RdbExcerpt(_ -> true, _ -> true);
        excerpt.keys = keys;
        return excerpt;
    }

    /** Selects only the keys that match a glob pattern, without function libraries and index definitions. */
    public static RdbExcerpt matching(String pattern) {
        RdbExcerpt excerpt = new RdbExcerpt(_ -> true, _ -> false);
        excerpt.keys = (_, key) -> Glob.matches(pattern, key, false);
        excerpt.definitionsAreWanted = false;
        return excerpt;
    }

    /** Selects a shard's part of a merged file. Only the first shard contributes the index definitions and the time of the snapshot. */
    static RdbExcerpt ofShard(SlotSet slots, Predicate<String> libraries, boolean first) {
        RdbExcerpt excerpt = new RdbExcerpt(_ -> true, libraries);
        excerpt.keys = (_, key) -> slots.contains(HashSlot.of(ByteText.bytes(key)));
        excerpt.auxFields =
                name -> first && Set.of("redis-ver", "redis-bits", "ctime").contains(name);
        excerpt.definitionsAreWanted = first;
        return excerpt;
    }

    /** Verifies the file and writes the excerpt, without a checksum. Returns false instead if it would omit nothing. */
    public boolean write(Path file, Path excerpt) throws IOException {
        try (FileChannel input = FileChannel.open(file);
                FileChannel output =
                        FileChannel.open(excerpt, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            RdbReader reader = new RdbReader(RdbSource.of(input));
            long wantedFrom = copyUntilLastGap(reader, input, 0, output);
            if (wantedFrom > 0) {
                copy(input, wantedFrom, reader.position() - Long.BYTES, output);
                output.write(ByteBuffer.allocate(Long.BYTES));
            }
            return wantedFrom > 0;
        }
    }

    /** Verifies the file, and appends its wanted records without its header and its end. */
    void appendRecords(FileChannel input, int headerBytes, FileChannel output) throws IOException {
        RdbReader reader = new RdbReader(RdbSource.of(input));
        long wantedFrom = copyUntilLastGap(reader, input, headerBytes, output);
        copy(input, wantedFrom, reader.position() - Long.BYTES - 1, output);
    }

    /** Reads the whole file, and copies the wanted records up to the last unwanted one. Returns the position from which all are wanted. */
    private long copyUntilLastGap(RdbReader reader, FileChannel input, long start, FileChannel output)
            throws IOException {
        long wantedFrom = start;
        for (long from = 0; reader.next(this); recordIsComplete = false) {
            if (!recordIsWanted) {
                copy(input, wantedFrom, from, output);
                wantedFrom = reader.position();
            }
            if (recordIsComplete || !recordIsWanted) {
                from = reader.position();
            }
            recordIsWanted = databaseIsWanted;
        }
        return wantedFrom;
    }

    private static void copy(FileChannel input, long from, long to, FileChannel output) throws IOException {
        for (long at = from; at < to && at < input.size(); ) {
            at += input.transferTo(at, to - at, output);
        }
    }

    @Override
    public void selectDb(int database) {
        selected = database;
        databaseIsWanted = databases.test(database);
        endRecord(databaseIsWanted);
    }

    private void endRecord(boolean wanted) {
        recordIsWanted = wanted;
        recordIsComplete = true;
    }

    @Override
    public void aux(byte[] name, byte[] value) {
        endRecord(databaseIsWanted && auxFields.test(ByteText.of(name)));
    }

    @Override
    protected void begin(byte[] key, RdbMeta meta) {
        endRecord(databaseIsWanted && keys.test(selected, ByteText.of(key)));
    }

    @Override
    public void string(byte[] key, byte[] value, RdbMeta meta) {
        begin(key, meta);
    }

    @Override
    public void largeString(byte[] key, RdbString value, RdbMeta meta) {
        begin(key, meta);
    }

    @Override
    public void opaqueValue(byte[] key, RdbMeta meta, int type, Payload payload) throws IOException {
        begin(key, meta);
        payload.copyTo((_, _, _) -> {});
    }

    @Override
    public void emptyKey(byte[] key) {
        begin(key, RdbMeta.NONE);
    }

    @Override
    public void function(byte[] code) {
        endRecord(libraries.test(ByteText.of(code)));
    }

    @Override
    public void definitions(List<byte[][]> commands) {
        endRecord(definitionsAreWanted);
    }
}

package dev.vedette.probabilistic.cuckoo;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.MurmurHash;
import dev.vedette.keyspace.Value;
import dev.vedette.probabilistic.sketch.ChunkedFilter;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLimits;
import dev.vedette.probabilistic.sketch.SketchLoader;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A chain of cuckoo filters. Items are identified by their MurmurHash64A with seed 0. */
final class CuckooValue extends ChunkedFilter {

    private static final int HEADER_BYTES = 38;

    /** A chain is compacted when its deletions exceed this share of its items. */
    private static final double COMPACTION_SHARE = 0.1;

    final CuckooShape shape;
    private final List<CuckooTable> tables = new ArrayList<>(1);
    private long items;
    /** The number of deletions since the last compaction. */
    private long deletions;

    private long memoryBytes = 144;

    private CuckooValue(CuckooShape shape, long items, long deletions) {
        this.shape = shape;
        this.items = items;
        this.deletions = deletions;
    }

    CuckooValue(CuckooShape shape) {
        this(shape, 0, 0);
        grow();
    }

    static long hash(Args args, int arg) {
        return MurmurHash.hash64(args.array(arg), args.offset(arg), args.length(arg), 0);
    }

    int tableCount() {
        return tables.size();
    }

    long items() {
        return items;
    }

    long deletions() {
        return deletions;
    }

    long slotCount() {
        return tables.stream().mapToLong(table -> table.slots().length()).sum();
    }

    /** Returns the number of slots that can hold one item. */
    long stepsPerLookup() {
        return 2 * shape.bucketSize() * tables.size();
    }

    boolean contains(long hash) {
        byte fingerprint = CuckooTable.fingerprint(hash);
        for (CuckooTable table : tables) {
            if (table.find((int) hash, fingerprint, fingerprint) >= 0) {
                return true;
            }
        }
        return false;
    }

    long count(long hash) {
        long count = 0;
        for (CuckooTable table : tables) {
            count += table.count((int) hash, CuckooTable.fingerprint(hash));
        }
        return count;
    }

    /** Adds an item. Returns false, without a change, if that needs another sub-filter. */
    boolean add(long hash) {
        byte fingerprint = CuckooTable.fingerprint(hash);
        boolean added = replaceInNewest(hash, CuckooTable.FREE, fingerprint)
                || tables.getLast().displace((int) hash, fingerprint, (int) shape.maxIterations());
        if (added) {
            items = saturatedSum(items, 1);
        }
        return added;
    }

    /** Removes one occurrence of an item. Returns false if there is none. */
    boolean remove(long hash) {
        if (!replaceInNewest(hash, CuckooTable.fingerprint(hash), CuckooTable.FREE)) {
            return false;
        }
        items = Math.max(0, items - 1);
        deletions = saturatedSum(deletions, 1);
        if (tables.size() > 1 && deletions > items * COMPACTION_SHARE) {
            compactTables(false);
        }
        return true;
    }

    private boolean replaceInNewest(long hash, byte from, byte to) {
        byte fingerprint = CuckooTable.fingerprint(hash);
        for (int i = tables.size() - 1; i >= 0; i--) {
            if (tables.get(i).replace((int) hash, fingerprint, from, to)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Moves fingerprints to free slots of older sub-filters, and frees the newest sub-filters that become empty. Stops
     * after {@link SketchLimits#STEPS_MAX} steps.
     *
     * @param all false to stop at the first sub-filter that cannot be emptied
     */
    void compactTables(boolean all) {
        deletions = 0;
        long steps = 0;
        for (int i = tables.size() - 1; i > 0 && (all || i == tables.size() - 1); i--) {
            CuckooTable table = tables.get(i);
            SketchBytes slots = table.slots();
            boolean emptied = true;
            for (int slot = slots.nextNonZero(0); slot < slots.length(); slot = slots.nextNonZero(slot + 1)) {
                steps += 2L * table.bucketSize() * i;
                if (steps > SketchLimits.STEPS_MAX) {
                    return;
                }
                if (addToOldest(i, slot / table.bucketSize(), slots.get(slot))) {
                    slots.set(slot, CuckooTable.FREE);
                } else {
                    emptied = false;
                }
            }
            if (emptied && i == tables.size() - 1) {
                tables.removeLast();
                memoryBytes -= table.memoryBytes();
                slots.free();
            }
        }
    }

    private boolean addToOldest(int count, int bucket, byte fingerprint) {
        for (int i = 0; i < count; i++) {
            if (tables.get(i).replace(bucket, fingerprint, CuckooTable.FREE, fingerprint)) {
                return true;
            }
        }
        return false;
    }

    /** Appends a sub-filter. The caller checks its size. */
    void grow() {
        append(newArray((int) shape.slots(tables.size()), memoryBytes));
    }

    private void append(SketchBytes slots) {
        tables.add(new CuckooTable(slots, (int) shape.bucketSize()));
        memoryBytes += tables.getLast().memoryBytes();
    }

    @Override
    public String typeName() {
        return CuckooType.NAME;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    protected CuckooValue copy(boolean sharing) {
        CuckooValue copy = new CuckooValue(shape, items, deletions);
        copy.beginCopyOf(this, sharing);
        for (CuckooTable table : tables) {
            copy.append(table.slots().copyFor(copy));
        }
        return copy;
    }

    // ------------------------------------------------------------------ RDB form

    @Override
    protected void write(ModuleWriter out) throws IOException {
        out.unsigned(tables.size());
        out.unsigned(shape.buckets());
        out.unsigned(items);
        out.unsigned(deletions);
        out.unsigned(shape.bucketSize());
        out.unsigned(shape.maxIterations());
        out.unsigned(shape.expansion());
        for (CuckooTable table : tables) {
            out.unsigned(table.buckets());
            table.slots().write(out);
        }
    }

    /** Returns null for buckets larger than {@link CuckooShape#BUCKET_SIZE_MAX}, which early versions allowed. */
    static @Nullable Value read(ModuleReader in, SketchLoader loader) throws IOException {
        long count = in.unsigned();
        long buckets = in.unsigned();
        long items = in.unsigned();
        long deletions = in.unsigned();
        CuckooShape shape = new CuckooShape(buckets, in.unsigned(), in.unsigned(), in.unsigned());
        if (shape.bucketSize() > CuckooShape.BUCKET_SIZE_MAX && shape.bucketSize() <= Character.MAX_VALUE) {
            return null;
        }
        if (!shape.isValid(count) || items < 0 || deletions < 0) {
            throw in.corrupt("invalid parameters or counters");
        }
        CuckooValue value = new CuckooValue(shape, items, deletions);
        for (int i = 0; i < count; i++) {
            long tableBuckets = in.unsigned();
            SketchBytes slots = loader.readArray(value);
            if (slots.length() != shape.slots(i) || tableBuckets != slots.length() / shape.bucketSize()) {
                throw in.corrupt("wrong size of sub-filter " + i);
            }
            value.append(slots);
        }
        return value;
    }

    // ------------------------------------------------------------------ chunks

    @Override
    protected List<SketchBytes> arrays() {
        return tables.stream().map(CuckooTable::slots).toList();
    }

    @Override
    protected byte[] header() {
        return ByteBuffer.allocate(HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(items)
                .putLong(shape.buckets())
                .putLong(deletions)
                .putLong(tables.size())
                .putChar((char) shape.bucketSize())
                .putChar((char) shape.maxIterations())
                .putChar((char) shape.expansion())
                .array();
    }

    /**
     * Returns the empty filter that a header describes, or null if the header is invalid or {@code allowsBytes} rejects
     * the filter's size.
     */
    static @Nullable CuckooValue fromHeader(byte[] header, LongPredicate allowsBytes) {
        if (header.length != HEADER_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        long items = in.getLong();
        long buckets = in.getLong();
        long deletions = in.getLong();
        long count = in.getLong();
        CuckooShape shape = new CuckooShape(buckets, in.getChar(), in.getChar(), in.getChar());
        if (!shape.isValid(count)
                || items < 0
                || deletions < 0
                || !allowsBytes.test(IntStream.range(0, (int) count)
                        .mapToLong(shape::memoryBytes)
                        .sum())) {
            return null;
        }
        CuckooValue value = new CuckooValue(shape, items, deletions);
        for (int i = 0; i < count; i++) {
            value.grow();
        }
        return value;
    }
}

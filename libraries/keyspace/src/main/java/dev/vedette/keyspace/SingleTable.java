package dev.vedette.keyspace;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The key table of a standalone server: one directory for all keys. A key's position is its hash. */
final class SingleTable extends KeyTable {

    /** Keys per segment when presizing, low enough that few segments have to split. */
    private static final int EXPECTED_LOAD = Segment.SLOTS_MAX * 3 / 4;

    private int globalDepth;
    private Segment[] directory;

    SingleTable(Cells cells, long snapshotNumber) {
        super(cells);
        this.directory = new Segment[] {new Segment(cells, 0, 0, Segment.SLOTS_MIN, snapshotNumber)};
    }

    @Override
    Segment segment(long hash) {
        return directory[HashDirectory.index(hash, globalDepth)];
    }

    @Override
    Segment segmentAt(long position) {
        return segment(position);
    }

    @Override
    long after(long position, Segment segment) {
        return segment.nextPrefix(position);
    }

    @Override
    void split(long hash, Segment full) {
        directory = split(directory, hash, full);
        globalDepth = depth(directory);
    }

    @Override
    void presize(long keys, long snapshotNumber) {
        int depth = 0;
        while (keys >>> depth > EXPECTED_LOAD) {
            depth++;
        }
        if (size() > 0 || depth == 0) {
            return;
        }
        globalDepth = depth;
        directory = new Segment[1 << depth];
        Arrays.setAll(directory, i -> new Segment(cells, 0, globalDepth, Segment.SLOTS_MAX, snapshotNumber));
    }

    @Override
    List<Segment[]> directories() {
        return List.<Segment[]>of(directory);
    }

    @Override
    long scan(long cursor, long count, Consumer<Object> action) {
        return SegmentScans.scan(directory, globalDepth, cursor, count, action);
    }

    @Override
    @Nullable
    Object random() {
        return size() == 0 ? null : SegmentScans.random(directory);
    }

    @Override
    boolean sample(Random random, int count, boolean onlyWithTtl, Consumer<Object> action) {
        long wanted = Math.min(count, onlyWithTtl ? ttlCount() : size());
        return wanted > 0 && SegmentScans.sample(directory, globalDepth, random, wanted, onlyWithTtl, action) > 0;
    }
}

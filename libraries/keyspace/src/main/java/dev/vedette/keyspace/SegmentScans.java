package dev.vedette.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Full scans, cursor scans and random sampling of a {@link Database}. Each method takes the segment directory and its
 * depth, and modifies neither.
 */
final class SegmentScans {

    private SegmentScans() {}

    /** Returns the distinct segments in hash prefix order. */
    static List<Segment> segments(Segment[] directory, int depth) {
        List<Segment> all = new ArrayList<>();
        for (int i = 0; i < directory.length; i += span(directory, depth, i)) {
            all.add(directory[i]);
        }
        return all;
    }

    /** Returns the number of directory entries that point to the segment at the index. */
    private static int span(Segment[] directory, int depth, int index) {
        return 1 << (depth - directory[index].depth);
    }

    /** See {@link Database#forEach}. */
    static void forEach(Segment[] directory, int depth, Consumer<Object> action) {
        for (Segment segment : segments(directory, depth)) {
            for (int slot = 0; slot < segment.slotCount(); slot++) {
                if (segment.isUsed(slot)) {
                    action.accept(segment.entry(slot));
                }
            }
        }
    }

    /** See {@link Database#scan}. */
    static long scan(Segment[] directory, int depth, long cursor, long count, Consumer<Object> action) {
        long from = cursor << HashDirectory.CURSOR_SHIFT;
        long visited = 0;
        do {
            Segment segment = directory[HashDirectory.index(from, depth)];
            long next = HashDirectory.scanEnd(from, segment.depth, segment.used, count - visited);
            for (int slot = 0; slot < segment.slotCount(); slot++) {
                if (segment.isUsed(slot)) {
                    long hash = segment.hash(slot);
                    if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                        action.accept(segment.entry(slot));
                        visited++;
                    }
                }
            }
            from = next;
        } while (from != 0 && visited < count);
        return from >>> HashDirectory.CURSOR_SHIFT;
    }

    /** See {@link Database#random}. The database must not be empty. */
    static @Nullable Object random(Segment[] directory) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (true) {
            Segment segment = directory[random.nextInt(directory.length)];
            // Weight segments by load; otherwise entries in sparse segments would be picked too often.
            if (segment.used == 0 || segment.used <= random.nextInt(segment.slotCount()) >> 1 && directory.length > 1) {
                continue;
            }
            int slot;
            do {
                slot = random.nextInt(segment.slotCount());
            } while (!segment.isUsed(slot));
            return segment.entry(slot);
        }
    }

    /** See {@link Database#sample}. Returns the number of entries visited. */
    static long sample(
            Segment[] directory, int depth, Random random, long wanted, boolean onlyWithTtl, Consumer<Object> action) {
        long left = wanted;
        int at = random.nextInt(directory.length);
        Segment first = directory[at];
        int start = random.nextInt(first.slotCount());
        left -= visit(first, start, first.slotCount(), left, onlyWithTtl, action);
        at = after(directory, depth, at);
        while (left > 0 && directory[at] != first) {
            Segment segment = directory[at];
            if (!onlyWithTtl || segment.expiryLowerBound != Long.MAX_VALUE) {
                long visited = visit(segment, 0, segment.slotCount(), left, onlyWithTtl, action);
                if (visited == 0 && onlyWithTtl) {
                    // No entry with a TTL remains, so later passes can skip this segment.
                    segment.expiryLowerBound = Long.MAX_VALUE;
                }
                left -= visited;
            }
            at = after(directory, depth, at);
        }
        if (left > 0) {
            left -= visit(first, 0, start, left, onlyWithTtl, action);
        }
        return wanted - left;
    }

    /** Returns the first directory index of the next segment, wrapping around at the end. */
    private static int after(Segment[] directory, int depth, int index) {
        int span = span(directory, depth, index);
        return (index & -span) + span & directory.length - 1;
    }

    private static long visit(
            Segment segment, int from, int to, long limit, boolean onlyWithTtl, Consumer<Object> action) {
        long visited = 0;
        for (int slot = from; slot < to && visited < limit; slot++) {
            if (segment.isUsed(slot) && (!onlyWithTtl || segment.expireAt(slot) >= 0)) {
                action.accept(segment.entry(slot));
                visited++;
            }
        }
        return visited;
    }
}

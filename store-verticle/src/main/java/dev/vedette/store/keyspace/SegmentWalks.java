package dev.vedette.store.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ways through the entries of a {@link Database}: all of them, step by step, or some chosen at random. Each is given the
 * directory of segments and its depth, and changes neither.
 */
final class SegmentWalks {

    /** How many of the last bits of a hash a cursor leaves out. */
    static final int CURSOR_SHIFT = 16;

    private SegmentWalks() {}

    /** Each segment once, in the order of the hash prefixes. */
    static List<Segment> segments(Segment[] directory, int depth) {
        List<Segment> all = new ArrayList<>();
        for (int i = 0; i < directory.length; i += span(directory, depth, i)) {
            all.add(directory[i]);
        }
        return all;
    }

    /** How many entries of the directory lead to the segment at that index. */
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
        long from = cursor << CURSOR_SHIFT;
        long shown = 0;
        do {
            // Two shifts, since one by 64 would be one by 0.
            Segment segment = directory[HashDirectory.index(from, depth)];
            int bits = segment.depth;
            long share = segment.used;
            // Cut the segment's range of hashes into parts of about count entries each.
            while (share > count && bits < 64 - CURSOR_SHIFT) {
                bits++;
                share >>= 1;
            }
            long next = bits == 0 ? 0 : ((from >>> 64 - bits) + 1) << 64 - bits;
            if (bits > 0 && from >>> 64 - bits == -1L >>> 64 - bits) {
                next = 0;
            }
            for (int slot = 0; slot < segment.slotCount(); slot++) {
                if (segment.isUsed(slot)) {
                    long hash = segment.hash(slot);
                    if (Long.compareUnsigned(hash, from) >= 0 && (next == 0 || Long.compareUnsigned(hash, next) < 0)) {
                        action.accept(segment.entry(slot));
                        shown++;
                    }
                }
            }
            from = next;
        } while (from != 0 && shown < count);
        return from >>> CURSOR_SHIFT;
    }

    /** See {@link Database#random}; there must be an entry. */
    static @Nullable Object random(Segment[] directory) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (true) {
            Segment segment = directory[random.nextInt(directory.length)];
            // Weigh segments by their load, or entries of sparse ones would come up too often.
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

    /** See {@link Database#sample}; answers how many entries were shown. */
    static long sample(
            Segment[] directory, int depth, Random random, long wanted, boolean onlyWithTtl, Consumer<Object> action) {
        long left = wanted;
        int at = random.nextInt(directory.length);
        Segment first = directory[at];
        int start = random.nextInt(first.slotCount());
        left -= show(first, start, first.slotCount(), left, onlyWithTtl, action);
        at = after(directory, depth, at);
        while (left > 0 && directory[at] != first) {
            Segment segment = directory[at];
            if (!onlyWithTtl || segment.expireAtLeast != Long.MAX_VALUE) {
                long shown = show(segment, 0, segment.slotCount(), left, onlyWithTtl, action);
                if (shown == 0 && onlyWithTtl) {
                    // Nothing with a TTL is left here: the next pass need not look.
                    segment.expireAtLeast = Long.MAX_VALUE;
                }
                left -= shown;
            }
            at = after(directory, depth, at);
        }
        if (left > 0) {
            left -= show(first, 0, start, left, onlyWithTtl, action);
        }
        return wanted - left;
    }

    /** Where the segment after that of a directory index begins, the first one after the last. */
    private static int after(Segment[] directory, int depth, int index) {
        int span = span(directory, depth, index);
        return (index & -span) + span & directory.length - 1;
    }

    private static long show(
            Segment segment, int from, int to, long limit, boolean onlyWithTtl, Consumer<Object> action) {
        long shown = 0;
        for (int slot = from; slot < to && shown < limit; slot++) {
            if (segment.isUsed(slot) && (!onlyWithTtl || segment.expireAt(slot) >= 0)) {
                action.accept(segment.entry(slot));
                shown++;
            }
        }
        return shown;
    }
}

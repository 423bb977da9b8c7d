package dev.vedette.search.index;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The times at which indexed keys or hash fields expire. The index must be updated then, even if the store has not deleted them yet.
 * Every key of a cache has a TTL, and objects for each would outweigh small documents, so the entries are packed into pages.
 */
@SuppressWarnings("ArrayRecordComponent") // compared only by the comparators
final class Expiries {

    private static final int PACKED_BYTES_MAX = 1024;
    private static final int PAGE_OVERHEAD_BYTES = 150;
    private static final Comparator<Page> BY_KEY = Comparator.comparing(Page::firstKey, Arrays::compare);

    private record Entry(byte[] key, long atMillis) {}

    /** The entries of one range of keys, in order. Never empty. */
    private record Page(byte[] firstKey, long earliestMillis, byte[] packed) {}

    private final NavigableSet<Page> byKey = new TreeSet<>(BY_KEY);
    private final NavigableSet<Page> byTime =
            new TreeSet<>(Comparator.comparingLong(Page::earliestMillis).thenComparing(BY_KEY));

    private final MemoryBudget budget;

    Expiries(MemoryBudget budget) {
        this.budget = budget;
    }

    /** @param atMillis the earliest expiry time of the key and its fields, or -1 */
    void set(byte[] key, long atMillis) {
        List<Entry> entries = new ArrayList<>();
        if (!byKey.isEmpty()) {
            Page floor = byKey.floor(new Page(key, 0, key));
            Page page = floor == null ? byKey.first() : floor;
            entries = unpack(page);
            if (!entries.removeIf(entry -> Arrays.equals(entry.key(), key)) && atMillis < 0) {
                return;
            }
            byKey.remove(page);
            byTime.remove(page);
            count(page, -1);
        }
        if (atMillis >= 0) {
            entries.add(new Entry(key, atMillis));
            entries.sort((a, b) -> Arrays.compare(a.key(), b.key()));
        }
        pack(entries);
    }

    /** Returns a key that has expired or has an expired field, or null. */
    byte @Nullable [] dueKey(long nowMillis) {
        return isDue(nowMillis) ? earliest(unpack(byTime.first())).key() : null;
    }

    boolean isDue(long nowMillis) {
        return !byTime.isEmpty() && byTime.first().earliestMillis() <= nowMillis;
    }

    void clear() {
        byKey.forEach(page -> count(page, -1));
        byKey.clear();
        byTime.clear();
    }

    private void pack(List<Entry> entries) {
        int bytes = 0;
        for (Entry entry : entries) {
            bytes += Integer.BYTES + entry.key().length + Long.BYTES;
        }
        if (bytes > PACKED_BYTES_MAX && entries.size() > 1) {
            pack(entries.subList(0, entries.size() / 2));
            pack(entries.subList(entries.size() / 2, entries.size()));
        } else if (bytes > 0) {
            ByteBuffer packed = ByteBuffer.allocate(bytes);
            entries.forEach(
                    entry -> packed.putInt(entry.key().length).put(entry.key()).putLong(entry.atMillis()));
            Page page = new Page(entries.getFirst().key(), earliest(entries).atMillis(), packed.array());
            byKey.add(page);
            byTime.add(page);
            count(page, 1);
        }
    }

    private static List<Entry> unpack(Page page) {
        List<Entry> entries = new ArrayList<>();
        for (ByteBuffer packed = ByteBuffer.wrap(page.packed()); packed.hasRemaining(); ) {
            byte[] key = new byte[packed.getInt()];
            packed.get(key);
            entries.add(new Entry(key, packed.getLong()));
        }
        return entries;
    }

    private static Entry earliest(List<Entry> entries) {
        return Collections.min(entries, Comparator.comparingLong(Entry::atMillis));
    }

    private void count(Page page, int sign) {
        long bytes = (long) PAGE_OVERHEAD_BYTES + page.firstKey().length + page.packed().length;
        budget.add(Use.DOCUMENTS, sign * bytes);
        budget.add(Use.OTHER_HEAP, sign * bytes);
    }
}

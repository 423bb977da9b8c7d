package dev.vedette.search.index;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.syntax.ByteText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The times at which indexed keys or hash fields expire. The index must be updated then, even if the store has not deleted them yet. */
final class FieldExpiries {

    private static final int ENTRY_BYTES = 160;

    private record Entry(long atMillis, String key) {}

    private final Map<String, Entry> byKey = new HashMap<>();
    private final NavigableSet<Entry> byTime =
            new TreeSet<>(Comparator.comparingLong(Entry::atMillis).thenComparing(Entry::key));

    private final MemoryBudget budget;

    FieldExpiries(MemoryBudget budget) {
        this.budget = budget;
    }

    /** @param atMillis the earliest expiry time of the key and its fields, or -1 */
    void set(byte[] key, long atMillis) {
        if (atMillis < 0 && byKey.isEmpty()) {
            return;
        }
        String name = ByteText.of(key);
        Entry old = byKey.remove(name);
        if (old != null) {
            byTime.remove(old);
            count(-1);
        }
        if (atMillis >= 0) {
            Entry entry = new Entry(atMillis, name);
            byKey.put(name, entry);
            byTime.add(entry);
            count(1);
        }
    }

    /** Removes and returns a key that has expired or has an expired field, or returns null. */
    byte @Nullable [] takeDue(long nowMillis) {
        if (!isDue(nowMillis)) {
            return null;
        }
        String key = byTime.removeFirst().key();
        byKey.remove(key);
        count(-1);
        return ByteText.bytes(key);
    }

    boolean isDue(long nowMillis) {
        return !byTime.isEmpty() && byTime.first().atMillis() <= nowMillis;
    }

    void clear() {
        count(-byKey.size());
        byKey.clear();
        byTime.clear();
    }

    private void count(long entries) {
        budget.add(Use.DOCUMENTS, entries * ENTRY_BYTES);
        budget.add(Use.OTHER_HEAP, entries * ENTRY_BYTES);
    }
}

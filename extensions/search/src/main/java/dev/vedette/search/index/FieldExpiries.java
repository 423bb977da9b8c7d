package dev.vedette.search.index;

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

    /** @param atMillis the earliest expiry time of the key and its fields, or -1 */
    void set(byte[] key, long atMillis) {
        if (atMillis < 0 && byKey.isEmpty()) {
            return;
        }
        String name = ByteText.of(key);
        Entry old = byKey.remove(name);
        if (old != null) {
            byTime.remove(old);
        }
        if (atMillis >= 0) {
            Entry entry = new Entry(atMillis, name);
            byKey.put(name, entry);
            byTime.add(entry);
        }
    }

    /** Removes and returns a key that has expired or has an expired field, or returns null. */
    byte @Nullable [] takeDue(long nowMillis) {
        if (byTime.isEmpty() || byTime.first().atMillis() > nowMillis) {
            return null;
        }
        String key = byTime.removeFirst().key();
        byKey.remove(key);
        return ByteText.bytes(key);
    }

    long memoryBytes() {
        return (long) ENTRY_BYTES * byKey.size();
    }
}

package dev.vedette.search.index;

import java.util.Arrays;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Finds the indexes that cover a key, in logarithmic time. */
final class Prefixes {

    private final NavigableMap<byte[], Set<LiveIndex>> byPrefix = new TreeMap<>(Arrays::compareUnsigned);

    void add(LiveIndex index) {
        for (byte[] prefix : index.definition().prefixes()) {
            byPrefix.computeIfAbsent(prefix, _ -> new HashSet<>()).add(index);
        }
    }

    void remove(LiveIndex index) {
        for (byte[] prefix : index.definition().prefixes()) {
            byPrefix.computeIfPresent(
                    prefix, (_, indexes) -> indexes.remove(index) && indexes.isEmpty() ? null : indexes);
        }
    }

    /** The caller must not modify the result. */
    Set<LiveIndex> covering(byte[] key) {
        Set<LiveIndex> found = Set.of();
        for (var entry = byPrefix.floorEntry(key); entry != null; ) {
            int common = Arrays.mismatch(entry.getKey(), key);
            if (common >= 0 && common < entry.getKey().length) {
                // Any remaining prefix of the key is also a prefix of the common part.
                entry = byPrefix.floorEntry(Arrays.copyOf(key, common));
                continue;
            }
            if (found.isEmpty()) {
                found = entry.getValue();
            } else {
                found = new HashSet<>(found);
                found.addAll(entry.getValue());
            }
            entry = byPrefix.lowerEntry(entry.getKey());
        }
        return found;
    }
}

package dev.vedette.store.state.stats;

import dev.vedette.store.state.session.ByteKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the keys with the largest total weight in bounded memory (the Misra-Gries summary, reduced in batches). Totals
 * are exact until {@link #CAPACITY} distinct keys have been seen. After that, each is too low by at most the sum of all
 * weights divided by half the capacity.
 */
public final class TopKeys {

    static final int CAPACITY = 2048;

    /** Very long keys lower the capacity. */
    private static final long KEY_BYTES_MAX = 2 << 20;

    /** A key and its total weight. */
    public record Total(ByteKey key, long weight) {}

    private final Map<ByteKey, long[]> weights = new HashMap<>();
    private long keyBytes;

    void add(ByteKey key, long weight) {
        int sizeBefore = weights.size();
        weights.computeIfAbsent(key, added -> new long[1])[0] += weight;
        keyBytes += weights.size() > sizeBefore ? key.bytes().length : 0;
        while (weights.size() > CAPACITY || keyBytes > KEY_BYTES_MAX) {
            long median = weights.values().stream()
                    .mapToLong(total -> total[0])
                    .sorted()
                    .toArray()[weights.size() / 2];
            weights.values().forEach(total -> total[0] -= median);
            weights.values().removeIf(total -> total[0] <= 0);
            keyBytes = weights.keySet().stream()
                    .mapToLong(kept -> kept.bytes().length)
                    .sum();
        }
    }

    /** Returns up to {@code count} keys, heaviest first. */
    public List<Total> top(int count) {
        return weights.entrySet().stream()
                .map(entry -> new Total(entry.getKey(), entry.getValue()[0]))
                .sorted(Comparator.comparingLong(Total::weight).reversed())
                .limit(count)
                .toList();
    }
}

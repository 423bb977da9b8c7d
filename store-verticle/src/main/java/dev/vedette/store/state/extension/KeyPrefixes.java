package dev.vedette.store.state.extension;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An immutable set of key prefixes. A match takes logarithmic time and does not allocate. */
final class KeyPrefixes {

    static final KeyPrefixes NONE = new KeyPrefixes(List.of());

    /** Sorted, and no element starts with another, so at most one matches a key. */
    private final List<byte[]> sorted = new ArrayList<>();

    KeyPrefixes(List<byte[]> prefixes) {
        List<byte[]> all = new ArrayList<>(prefixes);
        all.sort(Arrays::compareUnsigned);
        for (byte[] prefix : all) {
            if (!matches(prefix, 0, prefix.length)) {
                sorted.add(prefix.clone());
            }
        }
    }

    boolean isEmpty() {
        return sorted.isEmpty();
    }

    KeyPrefixes union(KeyPrefixes other) {
        List<byte[]> both = new ArrayList<>(sorted);
        both.addAll(other.sorted);
        return new KeyPrefixes(both);
    }

    boolean matches(byte[] key, int offset, int length) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            byte[] prefix = sorted.get(middle);
            int order = Arrays.compareUnsigned(
                    prefix, 0, prefix.length, key, offset, offset + Math.min(length, prefix.length));
            if (order == 0) {
                return true;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return false;
    }
}

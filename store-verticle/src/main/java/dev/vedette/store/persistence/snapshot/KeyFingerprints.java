package dev.vedette.store.persistence.snapshot;

import java.util.ArrayList;
import java.util.List;

/**
 * Detects possible duplicate keys, using 5 bytes per key.
 *
 * <p>The table stores 32 bits of each key's hash; the other 32 bits select the slot. There are no false negatives. A
 * false positive occurs in about one of a thousand dumps with a million keys, so the caller must then compare the keys.
 * A full table cannot be rehashed, so it is kept and a larger one is added.
 */
final class KeyFingerprints {

    private static final int SLOTS_MIN = 1024;
    /** Maximum load factor, in tenths. */
    private static final int TENTHS_USED_MAX = 8;

    private final List<int[]> full = new ArrayList<>();
    private int[] table = new int[0];
    private int room;

    /** Preallocates for the given number of keys. */
    void expect(long keys) {
        if (keys > room) {
            begin(keys);
        }
    }

    private void begin(long keys) {
        if (table.length > 0) {
            full.add(table);
        }
        long slots = Math.max(SLOTS_MIN, keys * 10 / TENTHS_USED_MAX + 1);
        table = new int[(int) Math.min(slots, Integer.MAX_VALUE - 16)];
        room = (int) (table.length * (long) TENTHS_USED_MAX / 10);
    }

    /** Adds a key's hash. Returns true if the key may have been added before. */
    boolean seen(long hash) {
        for (int i = 0; i < full.size(); i++) {
            int[] earlier = full.get(i);
            if (earlier[find(earlier, hash)] != 0) {
                return true;
            }
        }
        if (table.length > 0 && table[find(table, hash)] != 0) {
            return true;
        }
        if (room == 0) {
            begin(2L * table.length);
        }
        table[find(table, hash)] = print(hash);
        room--;
        return false;
    }

    /** Returns the fingerprint, which is never 0 because 0 marks a free slot. */
    private static int print(long hash) {
        int print = (int) hash;
        return print == 0 ? 1 : print;
    }

    /** Returns the slot that holds the fingerprint, or the free slot where it belongs. */
    private static int find(int[] slots, long hash) {
        int print = print(hash);
        int slot = (int) ((hash >>> 32) * slots.length >>> 32);
        while (slots[slot] != 0 && slots[slot] != print) {
            slot = slot + 1 == slots.length ? 0 : slot + 1;
        }
        return slot;
    }
}

package dev.vedette.probabilistic.bloom;

import dev.vedette.probabilistic.sketch.SketchBytes;

/** One sub-filter: a Bloom filter of fixed size. An item's bits are {@code (first + i * step) mod bits}. */
final class BloomLayer {

    final BloomShape shape;
    final SketchBytes bitmap;
    long items;

    BloomLayer(BloomShape shape, SketchBytes bitmap, long items) {
        this.shape = shape;
        this.bitmap = bitmap;
        this.items = items;
    }

    boolean contains(long first, long step) {
        long hash = first;
        for (int i = (int) shape.hashes(); i > 0; i--, hash += step) {
            long bit = Long.remainderUnsigned(hash, shape.bits());
            if ((bitmap.get((int) (bit >>> 3)) & 1 << (bit & 7)) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Sets an item's bits, and returns whether any of them was clear. */
    boolean add(long first, long step) {
        int changed = 0;
        long hash = first;
        for (int i = (int) shape.hashes(); i > 0; i--, hash += step) {
            long bit = Long.remainderUnsigned(hash, shape.bits());
            int at = (int) (bit >>> 3);
            int mask = 1 << (bit & 7);
            byte before = bitmap.get(at);
            // No branch depends on the loaded byte, so the cache misses of a large filter overlap.
            changed |= ~before & mask;
            bitmap.set(at, (byte) (before | mask));
        }
        return changed != 0;
    }
}

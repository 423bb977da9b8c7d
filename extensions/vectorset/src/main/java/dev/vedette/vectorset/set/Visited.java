package dev.vedette.vectorset.set;

import org.jspecify.annotations.Nullable;

/** The elements that one search has seen. It is a bitmap in lazily allocated parts, so a short search of a large set stays cheap. */
final class Visited {

    private static final int PART_SHIFT = 10;

    private final long[] @Nullable [] parts;

    Visited(int elements) {
        parts = new long[(elements >>> PART_SHIFT) + 1][];
    }

    /** Returns false if the element was seen before. */
    boolean add(int element) {
        long[] part = parts[element >>> PART_SHIFT];
        if (part == null) {
            part = new long[(1 << PART_SHIFT) / Long.SIZE];
            parts[element >>> PART_SHIFT] = part;
        }
        int word = element / Long.SIZE % part.length;
        long before = part[word];
        part[word] = before | 1L << element;
        return part[word] != before;
    }
}

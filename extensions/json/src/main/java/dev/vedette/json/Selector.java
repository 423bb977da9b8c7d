package dev.vedette.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects children of a value; one item between a path's brackets. */
sealed interface Selector {

    record Name(Packed name) implements Selector {}

    /** A negative index counts from the end. */
    record Index(long index) implements Selector {}

    record Slice(@Nullable Long start, @Nullable Long end, long step) implements Selector {}

    /** Selects the children that satisfy the condition. The wildcard is a filter that accepts every child. */
    record Filter(Filters.Condition condition) implements Selector {}

    /** One step of a path. A descendant segment applies its selectors at every depth. */
    record Segment(boolean descendant, List<Selector> selectors) {

        /** Returns whether the segment selects at most one value. */
        boolean isSingular() {
            return !descendant
                    && selectors.size() == 1
                    && (selectors.getFirst() instanceof Name || selectors.getFirst() instanceof Index);
        }
    }
}

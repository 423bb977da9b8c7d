package dev.vedette.search.aggregate;

import java.util.function.Consumer;

/** A running {@link Step}. */
@FunctionalInterface
interface Stage {

    /** Returns true to pass the row to the next stage now, or false to drop or keep it. */
    boolean add(Row row);

    /** Passes on the kept rows, after the last one was added. */
    default void finish(Consumer<Row> next) {}
}

package dev.vedette.search.engine;

import dev.vedette.search.document.RawDocument;
import java.util.concurrent.CompletableFuture;

/** One entry of an index's queue. */
sealed interface Task {

    record Put(RawDocument document) implements Task {}

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record Remove(byte[] key) implements Task {}

    /** Requests a snapshot of exactly the tasks before it. */
    record Barrier(CompletableFuture<IndexSnapshot> snapshot) implements Task {}

    /** Requests a refresh, which frees the segments that a merge has replaced. */
    record Merged() implements Task {}
}

package dev.vedette.search.engine;

import dev.vedette.search.document.RawDocument;
import java.util.concurrent.CompletableFuture;

/** One entry of an index's queue. */
sealed interface Task {

    /** @param scanned whether a build has queued the document, rather than a write */
    record Put(RawDocument document, boolean scanned) implements Task {}

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record Remove(byte[] key) implements Task {}

    /** Requests a snapshot of exactly the tasks before it. */
    record Barrier(CompletableFuture<IndexSnapshot> snapshot) implements Task {}

    /** After a completed merge, a refresh frees the old segments. A cancelled one is retried when the index is idle. */
    record Merged(boolean completed) implements Task {}

    /** Bans the documents that the tasks before it have deleted or replaced from the cache. */
    record Erase(CompletableFuture<?> done) implements Task {}

    /** Requests a refresh and a compaction, if there was no recent task. */
    record IdleCheck() implements Task {}
}

package dev.vedette.search.index;

import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.HitRequest;
import dev.vedette.search.engine.IndexSnapshot;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.Shards;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One FT.DROPINDEX DD in progress. It checks each key against the definition, so it never waits for indexing. Thread: the event loop. */
final class DocumentDeletion {

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int KEYS_PER_STEP = 128;

    /** Listing an index's keys cannot be sliced, so it replaces the scan only for a small index in a large keyspace. */
    private static final int LISTED_KEYS_MAX = 20_000;

    private final ExtensionHost host;
    private final Indexes indexes;
    private final LiveIndex index;
    private final Queue<byte[]> candidates = new ArrayDeque<>();
    private boolean scanning;
    private long cursor;

    private DocumentDeletion(ExtensionHost host, Indexes indexes, LiveIndex index) {
        this.host = host;
        this.indexes = indexes;
        this.index = index;
        host.reportChanges();
        String failure = index.failure();
        if (failure != null && index.skipsOldKeys()) {
            throw new SearchException(failure);
        }
        boolean small = index.engine().documents() < LISTED_KEYS_MAX && host.keyCount() > LISTED_KEYS_MAX;
        if (index.skipsOldKeys() || small && !index.isFarBehind()) {
            listKeys();
        } else {
            scanning = true;
        }
    }

    /** See {@link Catalog#deleteDocuments}. */
    static boolean run(ModuleCall call, ExtensionHost host, Indexes indexes, LiveIndex index) {
        Shards shards = host.shards();
        if (shards != null && shards.isMigrating()) {
            throw new SearchException("TRYAGAIN Cannot delete the documents during a slot migration");
        }
        DocumentDeletion deletion = call.progress() instanceof DocumentDeletion started
                ? started
                : new DocumentDeletion(host, indexes, index);
        if (!deletion.isFor(index)) {
            throw new SearchException(
                    "ERR The index or its alias was changed during the deletion; some documents remain");
        }
        BitSet slots = shards == null ? null : Queries.ownSlots(shards);
        long start = System.nanoTime();
        while (deletion.step(call, slots)) {
            if (call.mayBlock() && System.nanoTime() - start > SLICE_NANOS) {
                call.repeatLater(deletion);
                return false;
            }
        }
        return true;
    }

    /** Only an automatic rebuild retains the definition object. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isFor(LiveIndex other) {
        return other.definition() == index.definition();
    }

    /** In this order, a concurrent refresh cannot hide a key. */
    private void listKeys() {
        candidates.addAll(index.unqueuedKeys());
        candidates.addAll(index.engine().unpublishedKeys());
        try (IndexSnapshot latest = index.engine().latest()) {
            if (latest != null) {
                HitRequest all = new HitRequest(
                        new Node.All(),
                        index.definition().language(),
                        "BM25STD",
                        null,
                        0,
                        null,
                        null,
                        Deadline.afterMillis(0, () -> true));
                latest.scan(all, List.of(), matches -> matches.forEach(match -> candidates.add(match.key())));
            }
        }
    }

    /** Returns whether keys are left. */
    private boolean step(ModuleCall call, @Nullable BitSet slots) {
        if (scanning && candidates.isEmpty()) {
            cursor = host.scanKeys(cursor, KEYS_PER_STEP, candidates::add);
            scanning = cursor != 0;
        }
        for (int i = 0; i < KEYS_PER_STEP && !candidates.isEmpty(); i++) {
            byte[] key = candidates.remove();
            if ((slots == null || slots.get(HashSlot.of(key))) && isDocument(key)) {
                call.deleteKey(key);
            }
        }
        return scanning || !candidates.isEmpty();
    }

    private boolean isDocument(byte[] key) {
        KeyContent content = indexes.covering(key).stream().anyMatch(this::isFor) ? host.read(key) : null;
        RawDocument document =
                content == null ? null : RawDocument.copy(index.definition(), key, content, host.nowMillis());
        try {
            return document != null && document.parse() != null;
        } catch (SearchException invalid) {
            return false;
        }
    }
}

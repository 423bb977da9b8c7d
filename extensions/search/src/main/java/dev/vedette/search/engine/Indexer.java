package dev.vedette.search.engine;

import dev.vedette.search.document.Document;
import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.storage.Merges;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Applies an engine's tasks to Lucene. Thread: one indexing thread at a time; the engine's lock orders them. */
final class Indexer {

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** After at least this long without a task, the index refreshes and starts a compaction. */
    private static final long IDLE_MILLIS = 400;

    /** Buffered removals free nothing. A refresh applies them once they exceed this number plus a share of the documents. */
    private static final int BUFFERED_REMOVALS = 1000;

    private static final int KEY_BYTES = 32;
    private static final int DOCUMENTS_PER_BUFFERED_REMOVAL = 16;

    private final IndexDefinition definition;
    private final @Nullable IndexCache cache;
    private final Scheduler scheduler;
    private final MemoryBudget budget;
    private final IndexEngine engine;
    private final MemoryEstimate memory;
    private final Failures failures;
    private @Nullable LuceneIndex lucene;
    private volatile @Nullable Merges merges;
    private long unpublishedChanges;
    private boolean idleCheckScheduled;
    private boolean busySinceIdleCheck;

    // Since the last refresh.
    private long removals;
    private long keyBytes;

    Indexer(
            IndexDefinition definition,
            @Nullable IndexCache cache,
            Scheduler scheduler,
            MemoryBudget budget,
            IndexEngine engine,
            MemoryEstimate memory,
            Failures failures) {
        this.definition = definition;
        this.cache = cache;
        this.scheduler = scheduler;
        this.budget = budget;
        this.engine = engine;
        this.memory = memory;
        this.failures = failures;
    }

    boolean isMerging() {
        Merges current = merges;
        return current != null && current.isLongMergeRunning();
    }

    /** Applies tasks for a few milliseconds, or closes Lucene if the queue is stopped. */
    void runSlice() {
        if (engine.isStopped()) {
            close();
            return;
        }
        try {
            if (lucene == null) {
                merges = new Merges(
                        definition,
                        scheduler,
                        budget,
                        completed -> engine.add(new Task.Merged(completed)),
                        engine::fail);
                lucene = new LuceneIndex(definition, cache, merges, budget);
                lucene.loadCache(budget.freeOffHeapBytes());
            }
            long start = System.nanoTime();
            for (Task task = engine.peek();
                    task != null && System.nanoTime() - start < SLICE_NANOS;
                    task = engine.peek()) {
                apply(task, lucene);
                engine.done();
            }
            // Many small buffers together can exceed the budget too.
            if (budget.bytes(Use.BUFFERS) > 2 * budget.workingBytes()) {
                refresh(lucene);
            }
        } catch (Throwable e) {
            engine.fail(e);
        }
        engine.endSlice();
    }

    private void scheduleIdleCheck() {
        idleCheckScheduled = true;
        busySinceIdleCheck = false;
        scheduler.index(IDLE_MILLIS, () -> engine.add(new Task.IdleCheck()));
    }

    private void apply(Task task, LuceneIndex index) throws IOException {
        busySinceIdleCheck |= !(task instanceof Task.IdleCheck);
        if (!idleCheckScheduled) {
            scheduleIdleCheck();
        }
        switch (task) {
            case Task.Put put -> {
                RawDocument document = put.document();
                if (!index.isCurrent(document)) {
                    put(document, index);
                } else if (unpublishedChanges == 0 && !index.hasUnconfirmed()) {
                    engine.publishUnchanged();
                    return;
                }
                unpublishedChanges++;
                keyBytes += (long) KEY_BYTES + document.key().length;
                long buffered = index.bufferBytes() + keyBytes;
                memory.buffered(buffered);
                long allowed = budget.workingBytes();
                if (index.needsRefresh()
                        || buffered > budget.bufferBytesMax()
                        || budget.bytes(Use.BUFFERS) > allowed && buffered > allowed / 4) {
                    refresh(index);
                }
            }
            case Task.Remove(byte[] key) -> {
                index.remove(key);
                unpublishedChanges++;
                if (++removals > BUFFERED_REMOVALS + index.documents() / DOCUMENTS_PER_BUFFERED_REMOVAL) {
                    refresh(index);
                }
            }
            case Task.Barrier barrier -> {
                index.removeUnconfirmed();
                IndexSnapshot snapshot = refresh(index).share();
                if (!barrier.snapshot().complete(snapshot)) {
                    snapshot.close();
                }
            }
            case Task.Erase erase -> {
                refresh(index);
                index.eraseDeleted();
                erase.done().complete(null);
            }
            case Task.Merged(boolean completed) -> {
                if (completed) {
                    refresh(index);
                }
            }
            case Task.IdleCheck _ when busySinceIdleCheck -> scheduleIdleCheck();
            case Task.IdleCheck _ -> {
                idleCheckScheduled = false;
                refresh(index);
                index.compact();
            }
        }
    }

    private void put(RawDocument raw, LuceneIndex index) throws IOException {
        try {
            Document document = raw.parse();
            if (document != null) {
                index.put(document);
                return;
            }
        } catch (SearchException e) {
            failures.add(raw.key(), e.reply());
        }
        index.remove(raw.key());
    }

    /** Returns the engine's new snapshot, which stays open until the next refresh. One with unconfirmed documents is closed instead. */
    private IndexSnapshot refresh(LuceneIndex index) throws IOException {
        IndexSnapshot snapshot = index.refresh();
        memory.refreshed(index.segmentBytes(), index.documents(), index.segments(), removals);
        if (index.hasUnconfirmed()) {
            snapshot.close();
        } else {
            engine.publish(snapshot, unpublishedChanges);
            unpublishedChanges = 0;
        }
        removals = 0;
        keyBytes = 0;
        return snapshot;
    }

    private void close() {
        LuceneIndex closing = lucene;
        lucene = null;
        try (closing) {
            engine.publish(null, 0);
        } catch (IOException | RuntimeException e) {
            engine.fail(e);
        }
    }
}

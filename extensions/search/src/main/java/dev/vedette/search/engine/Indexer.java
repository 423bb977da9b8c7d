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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies a queue's tasks to Lucene. Thread: one indexing thread at a time; the queue's lock orders them. */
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
    private final TaskQueue queue;
    private final MemoryEstimate memory;
    private final Failures failures;
    private final Consumer<Throwable> failed;
    private @Nullable LuceneIndex lucene;
    private volatile @Nullable Merges merges;
    private long unpublishedChanges;
    private boolean idleCheckScheduled;
    private boolean busySinceIdleCheck;

    // Since the last refresh.
    private long puts;
    private long removals;
    private long keyBytes;

    /** @param failed must stop the queue; called on any thread */
    Indexer(
            IndexDefinition definition,
            @Nullable IndexCache cache,
            Scheduler scheduler,
            MemoryBudget budget,
            TaskQueue queue,
            MemoryEstimate memory,
            Failures failures,
            Consumer<Throwable> failed) {
        this.definition = definition;
        this.cache = cache;
        this.scheduler = scheduler;
        this.budget = budget;
        this.queue = queue;
        this.memory = memory;
        this.failures = failures;
        this.failed = failed;
    }

    boolean isMerging() {
        Merges current = merges;
        return current != null && current.isLongMergeRunning();
    }

    /** Applies tasks for a few milliseconds, or closes Lucene if the queue is stopped. */
    void runSlice() {
        if (queue.isStopped()) {
            close();
            return;
        }
        try {
            if (lucene == null) {
                merges = new Merges(
                        definition, scheduler, budget, completed -> queue.add(new Task.Merged(completed)), failed);
                lucene = new LuceneIndex(definition, cache, merges, budget);
                lucene.loadCache(budget.freeOffHeapBytes());
            }
            long start = System.nanoTime();
            for (Task task = queue.peek();
                    task != null && System.nanoTime() - start < SLICE_NANOS;
                    task = queue.peek()) {
                apply(task, lucene);
                queue.done();
            }
            // Many small buffers together can exceed the budget too.
            if (budget.bytes(Use.BUFFERS) > 2 * budget.workingBytes()) {
                refresh(lucene);
            }
        } catch (Throwable e) {
            failed.accept(e);
        }
        queue.endSlice();
    }

    private void scheduleIdleCheck() {
        idleCheckScheduled = true;
        busySinceIdleCheck = false;
        scheduler.index(IDLE_MILLIS, () -> queue.add(new Task.IdleCheck()));
    }

    private void apply(Task task, LuceneIndex index) throws IOException {
        busySinceIdleCheck |= !(task instanceof Task.IdleCheck);
        if (!idleCheckScheduled) {
            scheduleIdleCheck();
        }
        switch (task) {
            case Task.Put put -> {
                RawDocument document = put.document();
                put(document, index);
                puts++;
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
        if (index.isCurrent(raw)) {
            return;
        }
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

    /** Returns the queue's new snapshot, which stays open until the next refresh. One with unconfirmed documents is closed instead. */
    private ReaderSnapshot refresh(LuceneIndex index) throws IOException {
        ReaderSnapshot snapshot = index.refresh();
        memory.refreshed(index.segmentBytes(), index.documents(), index.segments(), removals);
        unpublishedChanges += puts + removals;
        if (index.hasUnconfirmed()) {
            snapshot.close();
        } else {
            queue.publish(snapshot, unpublishedChanges);
            unpublishedChanges = 0;
        }
        puts = 0;
        removals = 0;
        keyBytes = 0;
        return snapshot;
    }

    private void close() {
        LuceneIndex closing = lucene;
        lucene = null;
        try (closing) {
            queue.publish(null, 0);
        } catch (IOException | RuntimeException e) {
            failed.accept(e);
        }
    }
}

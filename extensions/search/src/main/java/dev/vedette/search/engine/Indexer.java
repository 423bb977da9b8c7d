package dev.vedette.search.engine;

import dev.vedette.search.document.Document;
import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.storage.Writers;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies a queue's tasks to Lucene. Thread: the indexing thread; the queue's lock orders successive ones. */
final class Indexer {

    /** After this long without a task, the thread refreshes, starts a compaction and ends. */
    private static final long IDLE_MILLIS = 500;

    /** Buffered removals free nothing. A refresh applies them once they exceed this number plus a share of the documents. */
    private static final int BUFFERED_REMOVALS = 1000;

    private static final int DOCUMENTS_PER_BUFFERED_REMOVAL = 16;

    private final IndexDefinition definition;
    private final TaskQueue queue;
    private final MemoryEstimate memory;
    private final Failures failures;
    private final Consumer<Throwable> failed;
    private @Nullable LuceneIndex lucene;
    private long refreshedChanges;

    // Since the last refresh.
    private long puts;
    private long removals;

    /** @param failed must stop the queue; called on any thread */
    Indexer(
            IndexDefinition definition,
            TaskQueue queue,
            MemoryEstimate memory,
            Failures failures,
            Consumer<Throwable> failed) {
        this.definition = definition;
        this.queue = queue;
        this.memory = memory;
        this.failures = failures;
        this.failed = failed;
    }

    /** Returns when the queue is idle or stopped. */
    void run() {
        boolean retired = false;
        try {
            while (!retired && !queue.isStopped()) {
                if (lucene == null) {
                    lucene = new LuceneIndex(definition, () -> queue.add(new Task.Merged()), failed);
                }
                Task task = queue.peek(IDLE_MILLIS);
                if (task != null) {
                    apply(task, lucene);
                    queue.done();
                } else if (!queue.isStopped()) {
                    refresh(lucene);
                    lucene.compact();
                    retired = queue.retire();
                }
            }
        } catch (Throwable e) {
            failed.accept(e);
        } finally {
            if (!retired) {
                close();
            }
        }
    }

    private void apply(Task task, LuceneIndex index) throws IOException {
        switch (task) {
            case Task.Put(RawDocument document) -> {
                put(document, index);
                puts++;
                long buffered = index.bufferBytes();
                memory.putApplied(document.bytes(), buffered);
                if (buffered > Writers.BUFFER_BYTES_MAX) {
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
                IndexSnapshot snapshot = refresh(index).share();
                if (!barrier.snapshot().complete(snapshot)) {
                    snapshot.close();
                }
            }
            case Task.Merged _ -> refresh(index);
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

    /** Returns the queue's new snapshot, which stays open until the next refresh. */
    private ReaderSnapshot refresh(LuceneIndex index) throws IOException {
        ReaderSnapshot snapshot = index.refresh();
        refreshedChanges += puts + removals;
        memory.refreshed(index.segmentBytes(), index.documents(), puts, removals);
        puts = 0;
        removals = 0;
        queue.publish(snapshot, refreshedChanges);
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

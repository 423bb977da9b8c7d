package dev.vedette.search.engine.storage;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.lucene.index.MergePolicy.OneMerge;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.util.IORunnable;

/**
 * Runs one index's merges on the shared threads: one short and one long merge at a time. Thread-safe.
 *
 * <p>A merge that gets no memory or thread is cancelled, and the policy proposes it again later. It must not wait in a queue,
 * because a writer that closes or fails waits for every merge that it has handed out.
 */
public final class Merges extends MergeScheduler {

    private static final long SHORT_BYTES_MAX = 2 << 20;
    private static final int SHORT_GRAPH_NODES_MAX = 500;

    // The heap size of a node in a graph under construction.
    private static final int NODE_BYTES = 200;
    private static final int NODE_BYTES_PER_M = 20;

    private final Scheduler scheduler;
    private final MemoryBudget budget;
    private final Consumer<Boolean> ended;
    private final Consumer<Throwable> failed;
    private final long graphBytesPerDocument;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile boolean longMergeRuns;

    /** @param ended receives true after a merge, and false for a cancelled one. Both callbacks run on a merge thread. */
    public Merges(
            IndexDefinition definition,
            Scheduler scheduler,
            MemoryBudget budget,
            Consumer<Boolean> ended,
            Consumer<Throwable> failed) {
        this.scheduler = scheduler;
        this.budget = budget;
        this.ended = ended;
        this.failed = failed;
        long bytes = 0;
        for (Attribute attribute : definition.attributes()) {
            if (attribute.type() instanceof Attribute.Vector vector && attribute.hasGraph()) {
                bytes += NODE_BYTES + (long) NODE_BYTES_PER_M * vector.m();
            }
        }
        graphBytesPerDocument = bytes;
    }

    public boolean isLongMergeRunning() {
        return longMergeRuns;
    }

    @Override
    public void merge(MergeSource source, MergeTrigger trigger) {
        if (source.hasPendingMerges() && scheduled.compareAndSet(false, true)) {
            scheduler.shortMerge(step(source, () -> {
                startNext(source);
                scheduled.set(false);
            }));
        }
    }

    private Runnable step(MergeSource source, IORunnable work) {
        return () -> {
            try {
                work.run();
                merge(source, MergeTrigger.MERGE_FINISHED);
            } catch (Throwable e) {
                failed.accept(e);
            }
        };
    }

    private void startNext(MergeSource source) throws IOException {
        OneMerge merge = source.getNextMerge();
        if (merge == null) {
            return;
        }
        if (merge.estimatedMergeBytes <= SHORT_BYTES_MAX
                && (graphBytesPerDocument == 0 || merge.totalNumDocs() <= SHORT_GRAPH_NODES_MAX)) {
            source.merge(merge);
            ended.accept(true);
        } else if (longMergeRuns || !startLong(source, merge)) {
            source.onMergeFinished(merge);
            ended.accept(false);
        }
    }

    private boolean startLong(MergeSource source, OneMerge merge) {
        MemoryBudget.Share graph = budget.share(Use.OTHER_HEAP);
        MemoryBudget.Share output = budget.share(Use.OFF_HEAP);
        long graphBytes = graphBytesPerDocument * merge.totalNumDocs();
        boolean rewrite = merge.segments.size() == 1 && budget.admitsRewrite(merge.estimatedMergeBytes);
        // A finished file counts in the directory too, and Lucene may write vectors to a temporary file first.
        if (!rewrite && 3 * merge.estimatedMergeBytes + graphBytes > budget.freeOffHeapBytes()
                || 2 * graphBytes > budget.freeBytes() + MemoryBudget.RESERVE_BYTES) {
            return false;
        }
        graph.set(graphBytes);
        output.set(rewrite ? 0 : merge.estimatedMergeBytes);
        longMergeRuns = true;
        Runnable release = () -> {
            graph.set(0);
            output.set(0);
            longMergeRuns = false;
        };
        boolean started = scheduler.tryLongMerge(step(source, () -> {
            try {
                source.merge(merge);
            } finally {
                release.run();
            }
            ended.accept(true);
        }));
        if (!started) {
            release.run();
        }
        return started;
    }
}

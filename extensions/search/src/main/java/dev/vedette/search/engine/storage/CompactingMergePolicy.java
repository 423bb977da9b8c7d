package dev.vedette.search.engine.storage;

import dev.vedette.search.limits.MemoryBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Tiered merges during writes, and a compaction on {@code IndexWriter.maybeMerge}. A KNN query searches every segment's graph, so
 * few segments matter. A compaction rewrites a segment only if the changes amount to a sixteenth of it, which bounds the write
 * amplification of occasional writes. On a nearly full server, single segments are rewritten to free their deleted documents.
 * So are the segments that the index cache may not hold: when the index is idle, or else every ten minutes.
 */
public final class CompactingMergePolicy extends FilterMergePolicy {

    private static final int REWRITE_RATIO = 16;
    private static final int LIVE_PER_DELETED = 8;

    private static final long BUSY_ERASE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final MemoryBudget budget;
    private final Predicate<SegmentCommitInfo> banned;
    private long erasedNanos = System.nanoTime();
    private final AtomicLong writesSinceCompaction = new AtomicLong();

    private record Segment(SegmentCommitInfo info, int live, int deleted, long liveBytes) {}

    public CompactingMergePolicy(MemoryBudget budget, Predicate<SegmentCommitInfo> banned) {
        super(new TieredMergePolicy().setFloorSegmentMB(1));
        this.budget = budget;
        this.banned = banned;
        in.setNoCFSRatio(0);
    }

    /** Counts one added document, so that a bulk load ends in one segment. */
    public void countWrite() {
        writesSinceCompaction.incrementAndGet();
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos infos, MergeContext context)
            throws IOException {
        ((TieredMergePolicy) in).setMaxMergedSegmentMB((double) budget.segmentBytesMax() / (1 << 20));
        if (!context.getMergingSegments().isEmpty()) {
            return super.findMerges(trigger, infos, context);
        }
        List<Segment> segments = new ArrayList<>();
        for (SegmentCommitInfo info : infos) {
            int deleted = context.numDeletesToMerge(info);
            segments.add(new Segment(info, info.info.maxDoc() - deleted, deleted, size(info, context)));
        }
        segments.sort(Comparator.comparingInt(Segment::live));
        List<Segment> chosen = budget.isNearlyFull() ? mostDeleted(segments) : List.of();
        if (chosen.isEmpty() && trigger == MergeTrigger.EXPLICIT) {
            chosen = segments.subList(0, smallestToMerge(segments, writesSinceCompaction.getAndSet(0)));
        }
        if (chosen.isEmpty()
                && (trigger == MergeTrigger.EXPLICIT || System.nanoTime() - erasedNanos > BUSY_ERASE_NANOS)) {
            erasedNanos = System.nanoTime();
            chosen = largestBanned(segments);
        }
        if (chosen.isEmpty()) {
            return super.findMerges(trigger, infos, context);
        }
        MergeSpecification merges = new MergeSpecification();
        merges.add(new OneMerge(chosen.stream().map(Segment::info).toList()));
        return merges;
    }

    private List<Segment> mostDeleted(List<Segment> segments) {
        return segments.stream()
                .filter(each ->
                        each.deleted() > each.live() / LIVE_PER_DELETED && budget.admitsRewrite(each.liveBytes()))
                .sorted(Comparator.comparingDouble(each -> (double) each.live() / each.deleted()))
                .limit(1)
                .toList();
    }

    private List<Segment> largestBanned(List<Segment> ascending) {
        List<Segment> chosen = new ArrayList<>();
        long bytes = 0;
        for (Segment segment : ascending.reversed()) {
            long together = bytes + segment.liveBytes();
            boolean fits = budget.admitsRewrite(together) && (chosen.isEmpty() || together <= budget.segmentBytesMax());
            if (fits && banned.test(segment.info())) {
                chosen.add(segment);
                bytes = together;
            }
        }
        return chosen;
    }

    private int smallestToMerge(List<Segment> ascending, long writes) {
        int count = 0;
        long smaller = 0;
        long bytes = 0;
        for (int i = 0; i < ascending.size(); i++) {
            Segment segment = ascending.get(i);
            bytes += segment.liveBytes();
            if (bytes > budget.segmentBytesMax()) {
                break;
            }
            long changes = segment.deleted() + (i == 0 ? 0 : Math.max(smaller, writes));
            if (changes > 0 && changes * REWRITE_RATIO >= segment.live()) {
                count = i + 1;
            }
            smaller += segment.live();
        }
        return count;
    }
}

package dev.vedette.node.backup;

import dev.vedette.archive.Part;
import dev.vedette.node.feed.Worker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How far the backup of one master has got. Its threads share this state. */
final class ShardBackup {
    final String shardId;
    private final ContinuousBackup backup;
    private final long startSecond = Instant.now().getEpochSecond();

    /** Counts the links to the master. Each may have started a history that lacks a snapshot. */
    private long link;

    /** The first segment of this link, and its latest uploaded one. */
    private Part.@Nullable Segment first;

    private Part.@Nullable Segment uploaded;
    private boolean hasSnapshot;
    private long restorableSecond;
    private long awaitedOffset = Long.MAX_VALUE;

    /** An uploaded segment of a link. */
    record Head(long link, Part.Segment segment) {}

    ShardBackup(ContinuousBackup backup, String shardId) {
        this.backup = backup;
        this.shardId = shardId;
    }

    /** @param continues false if the stream has a gap before this link */
    synchronized void linked(boolean continues) {
        link++;
        first = null;
        uploaded = null;
        hasSnapshot &= continues;
        notifyAll();
    }

    /** Call before the segment is added to the spool. */
    synchronized void written(Part.Segment segment) {
        first = Objects.requireNonNullElse(first, segment);
    }

    /** Returns whether a segment that ends here should not wait for more changes. */
    synchronized boolean isAwaited(long offset) {
        return first == null || offset >= awaitedOffset;
    }

    synchronized void uploaded(Part part) {
        if (part instanceof Part.Segment segment && (uploaded != null || segment.equals(first))) {
            uploaded = segment;
            restorableSecond = hasSnapshot ? segment.second() - 1 : restorableSecond;
            notifyAll();
        }
    }

    synchronized Head awaitHead() throws InterruptedException {
        while (uploaded == null) {
            wait();
        }
        return new Head(link, uploaded);
    }

    /** Waits until the archive has the stream up to the offset, or the link has changed. */
    synchronized void awaitOffset(Head head, long offset) throws InterruptedException {
        awaitedOffset = offset;
        while (link == head.link && (uploaded == null || uploaded.to() < offset)) {
            wait();
        }
        awaitedOffset = Long.MAX_VALUE;
    }

    /** Waits for this time and returns true, or returns false as soon as the link has changed. */
    synchronized boolean keepsLink(Head head, Duration limit) throws InterruptedException {
        long endNanos = System.nanoTime() + limit.toNanos();
        while (link == head.link && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return link == head.link;
    }

    /** Records whether the archive leads from a snapshot to this segment. */
    synchronized void checked(Head head, boolean restorable) {
        if (link == head.link && uploaded != null) {
            hasSnapshot = restorable;
            restorableSecond = restorable ? uploaded.second() - 1 : restorableSecond;
        }
    }

    /** Returns the fields of INFO. */
    synchronized Map<String, String> info(List<Worker> workers) {
        long ageSeconds = Instant.now().getEpochSecond() - (restorableSecond == 0 ? startSecond : restorableSecond);
        String problem = Stream.concat(
                        Stream.of(backup.uploadProblem()), workers.stream().map(Worker::problem))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        return new TreeMap<>(Map.of(
                "backup_restorable_time", Long.toString(restorableSecond),
                "backup_age_seconds", Long.toString(Math.max(0, ageSeconds)),
                "backup_problem", problem));
    }
}

package dev.vedette.archive;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the segments and snapshots of one shard. Segments form a tree, because an old and a new master can continue at the same position. */
public final class ShardHistory {
    private record End(String replid, long offset) {}

    /** A snapshot, and the segments that follow it in order. The first one contains its position. */
    public record Plan(Part.Snapshot snapshot, List<Part.Segment> segments) {}

    /** The seconds, both inclusive, to which a shard with this many slots can be restored. */
    record Span(long first, long last, int slots) {}

    private static final long NEVER = Long.MAX_VALUE;

    private final List<Part> parts;
    private final List<Part.Segment> segments;
    private final List<Part.Snapshot> snapshots;
    private final Map<End, Part.Segment> byEnd = new HashMap<>();

    /** For each segment, the second of the earliest snapshot that leads to it. */
    private final Map<Part.Segment, Long> earliest = new HashMap<>();

    public ShardHistory(Collection<? extends Part> listed) {
        parts = List.copyOf(listed);
        segments = partsOf(Part.Segment.class)
                .sorted(Comparator.comparingLong(Part.Segment::to))
                .toList();
        snapshots = partsOf(Part.Snapshot.class)
                .sorted(Comparator.comparingLong(Part::second).reversed())
                .toList();
        for (Part.Segment segment : segments) {
            Part.Segment parent = parentOf(segment);
            long inherited = parent == null ? NEVER : earliestOf(parent);
            earliest.put(
                    segment,
                    snapshots.stream()
                            .filter(segment::contains)
                            .mapToLong(Part::second)
                            .reduce(inherited, Math::min));
            byEnd.merge(
                    new End(segment.replid(), segment.to()),
                    segment,
                    BinaryOperator.minBy(Comparator.comparingLong(this::earliestOf)));
        }
    }

    private <T extends Part> Stream<T> partsOf(Class<T> type) {
        return parts.stream().filter(type::isInstance).map(type::cast);
    }

    private long earliestOf(Part.Segment segment) {
        return earliest.getOrDefault(segment, NEVER);
    }

    private Part.@Nullable Segment parentOf(Part.Segment segment) {
        return segment.from() < segment.to() ? byEnd.get(new End(segment.parent(), segment.from())) : null;
    }

    public List<Part> parts() {
        return parts;
    }

    /** Returns the segment at whose end a master continues. */
    public Optional<Part.Segment> head() {
        return segments.stream()
                .max(Comparator.comparingLong(Part.Segment::second).thenComparingLong(Part.Segment::to));
    }

    /** Returns the files for the data at the end of this second, if there are any. */
    public Optional<Plan> plan(long second) {
        return segments.stream()
                .filter(segment -> segment.covers(second) && earliestOf(segment) <= second)
                .max(Comparator.comparingLong(Part::second))
                .flatMap(segment -> planFor(segment, second));
    }

    /** Returns the segments that start at or after the end of this one, in order. */
    public List<Part.Segment> after(Part.Segment segment) {
        return segments.stream().filter(later -> later.from() >= segment.to()).toList();
    }

    /** Like {@link #planFor}, for the stream up to the start of the segment. */
    public Optional<Plan> planBefore(Part.Segment segment, long second) {
        return Optional.ofNullable(parentOf(segment)).flatMap(parent -> planFor(parent, second));
    }

    /** Returns the way to a segment from the latest snapshot up to this second. */
    public Optional<Plan> planFor(Part.Segment last, long second) {
        Deque<Part.Segment> path = new ArrayDeque<>();
        for (Part.Segment segment = last; segment != null; segment = parentOf(segment)) {
            path.addFirst(segment);
            for (Part.Snapshot snapshot : snapshots) {
                if (snapshot.second() <= second && segment.contains(snapshot)) {
                    return Optional.of(new Plan(snapshot, List.copyOf(path)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the restorable times in order. Spans with different numbers of slots may overlap. */
    List<Span> spans() {
        List<Span> merged = new ArrayList<>();
        segments.stream()
                .map(segment ->
                        new Span(Math.max(segment.since(), earliestOf(segment)), segment.second() - 1, segment.slots()))
                .filter(span -> span.first <= span.last)
                .sorted(Comparator.comparingLong(Span::first))
                .forEach(span -> {
                    Span last = merged.isEmpty() ? null : merged.getLast();
                    if (last != null && last.slots == span.slots && span.first <= last.last + 1) {
                        merged.set(merged.size() - 1, new Span(last.first, Math.max(last.last, span.last), last.slots));
                    } else {
                        merged.add(span);
                    }
                });
        return merged;
    }

    /** Returns the segments whose predecessor was archived, but is gone although older files remain. */
    public List<Part.Segment> orphans() {
        long oldest = parts.stream().mapToLong(Part::second).min().orElse(NEVER);
        return segments.stream()
                .filter(segment -> !segment.parent().equals(Part.Segment.FIRST) && parentOf(segment) == null)
                .filter(segment -> oldest < segment.since())
                .toList();
    }

    public List<Long> flushes() {
        return segments.stream().flatMap(segment -> segment.flushes().stream()).toList();
    }

    /** Returns the files from before this second that no restore to it or a later one needs, snapshots first. */
    public List<Part> expired(long oldestSecond) {
        Set<Part> needed = new HashSet<>();
        for (Part.Segment segment : segments) {
            Part.Segment parent = parentOf(segment);
            if (segment.second() > oldestSecond && (parent == null || parent.second() <= oldestSecond)) {
                planFor(segment, Math.max(oldestSecond, segment.since())).ifPresent(plan -> {
                    needed.add(plan.snapshot());
                    needed.addAll(plan.segments());
                });
            }
        }
        return Stream.<Part>concat(snapshots.stream(), segments.stream())
                .filter(part -> part.second() < oldestSecond && !needed.contains(part))
                .toList();
    }
}

package dev.vedette.archive;

import dev.vedette.topology.SlotSet;
import dev.vedette.topology.TimeMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The archive of one group.
 *
 * @param shards by shard ID
 */
public record GroupHistory(Map<String, ShardHistory> shards, List<Part.Settings> settings) {

    /** The seconds from the first to the last, both inclusive. */
    public record Range(long first, long last) {
        public boolean contains(long second) {
            return first <= second && second <= last;
        }
    }

    /** Returns the times at which every slot can be restored, in order. */
    public List<Range> restorable() {
        List<List<ShardHistory.Span>> spans =
                shards.values().stream().map(ShardHistory::spans).toList();
        long[] bounds = spans.stream()
                .flatMap(List::stream)
                .flatMapToLong(span -> LongStream.of(span.first(), span.last() + 1))
                .distinct()
                .sorted()
                .toArray();
        List<Range> ranges = new ArrayList<>();
        for (int i = 0; i + 1 < bounds.length; i++) {
            long second = bounds[i];
            if (spans.stream().mapToInt(ofShard -> slotsAt(ofShard, second)).sum() >= SlotSet.SLOTS) {
                boolean continues = !ranges.isEmpty() && ranges.getLast().last + 1 == second;
                ranges.add(new Range(continues ? ranges.removeLast().first : second, bounds[i + 1] - 1));
            }
        }
        return ranges;
    }

    private static int slotsAt(List<ShardHistory.Span> spans, long second) {
        return spans.stream()
                .filter(span -> span.first() <= second && second <= span.last())
                .mapToInt(ShardHistory.Span::slots)
                .max()
                .orElse(0);
    }

    /** Returns the seconds with a flush of any shard, in order. */
    public List<Long> flushes() {
        return shards.values().stream()
                .flatMap(shard -> shard.flushes().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the settings in force in this second, or else the earliest. */
    public Optional<Part.Settings> settingsAt(long second) {
        Comparator<Part.Settings> age =
                Comparator.comparingLong(Part.Settings::revision).thenComparingLong(Part::second);
        return settings.stream()
                .filter(each -> each.second() <= second)
                .max(age)
                .or(() -> settings.stream().min(age));
    }

    /**
     * Returns the slots to take from each shard, given the shards' last marks up to one time. The later map decides between two owners. A slot
     * that its source has given up, while its target has not learned that, is complete at the target once that has learned it.
     */
    public static Map<String, SlotSet> owners(Map<String, TimeMark> marks) {
        List<Map.Entry<String, TimeMark>> newestFirst = marks.entrySet().stream()
                .sorted(Comparator.comparingLong(mark -> -mark.getValue().mapVersion()))
                .toList();
        Map<String, SlotSet> owners = new TreeMap<>();
        SlotSet left = SlotSet.ALL;
        for (Function<TimeMark, SlotSet> claim :
                List.<Function<TimeMark, SlotSet>>of(TimeMark::slots, TimeMark::importing)) {
            for (Map.Entry<String, TimeMark> mark : newestFirst) {
                SlotSet taken = claim.apply(mark.getValue()).intersection(left);
                left = left.minus(taken);
                owners.merge(mark.getKey(), taken, SlotSet::plus);
            }
        }
        owners.values().removeIf(SlotSet::isEmpty);
        return owners;
    }
}

package dev.vedette.topology;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The positions of one shard of a standby. They are a part of its data, and their slots are disjoint. */
public record StandbyPositions(List<StandbyPosition> all) {
    public static final StandbyPositions NONE = new StandbyPositions(List.of());

    public StandbyPositions {
        all = List.copyOf(all);
    }

    /** Parses the JSON form. Returns no positions for any other text, which only costs a full sync. */
    public static StandbyPositions parse(String json) {
        return Objects.requireNonNullElse(MapJson.readTagged("", json, StandbyPositions.class), NONE);
    }

    /** Adds a position, which takes its slots from the others and ends any other period. */
    public StandbyPositions with(StandbyPosition next) {
        Stream<StandbyPosition> others = in(next.period()).all.stream()
                .map(old -> old.withSlots(old.slots().minus(next.slots())));
        return new StandbyPositions(Stream.concat(others, Stream.of(next))
                .filter(position -> !position.slots().isEmpty())
                .toList());
    }

    /**
     * Returns whether a batch may be applied, so that none is applied twice. Without an expected position, it must begin a full sync, or be the
     * first for its slots.
     */
    public boolean admit(@Nullable StandbyPosition expected, StandbyPosition next) {
        return expected != null
                ? all.contains(expected)
                : next.isLoading() || slots().intersection(next.slots()).isEmpty();
    }

    public StandbyPositions in(String period) {
        return new StandbyPositions(all.stream()
                .filter(position -> position.period().equals(period))
                .toList());
    }

    /** Drops the slots that the shard no longer owns. */
    public StandbyPositions within(SlotSet owned) {
        return new StandbyPositions(all.stream()
                .map(position -> position.withSlots(position.slots().intersection(owned)))
                .filter(position -> !position.slots().isEmpty())
                .toList());
    }

    public SlotSet slots() {
        return all.stream().map(StandbyPosition::slots).reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    /** Returns the position from which the stream of that shard continues for these slots, or null. It may have further slots. */
    public @Nullable StandbyPosition resumable(String shardId, SlotSet slots) {
        return all.stream()
                .filter(position ->
                        position.shardId().equals(shardId) && !position.replid().isEmpty())
                .filter(position -> slots.minus(position.slots()).isEmpty())
                .findAny()
                .orElse(null);
    }

    /** Returns the time before which all these slots have every write of the other group, or 0 if there is none. */
    public long millis(SlotSet owned) {
        return owned.minus(slots()).isEmpty()
                ? all.stream().mapToLong(StandbyPosition::millis).min().orElse(0)
                : 0;
    }

    /** Returns whether the data is a past state of either group. Slots without a position have the data that the group had when it was active. */
    public boolean isComplete(Site site, SlotSet owned) {
        return all.stream().noneMatch(StandbyPosition::isLoading) && (site.since() > 0 || millis(owned) > 0);
    }
}

package dev.vedette.topology;

import org.jspecify.annotations.Nullable;

/**
 * How far a standby has followed one shard of the other group, for the keys in some slots.
 *
 * @param period the standby's {@link Site#period}
 * @param replid empty if the slots need a full sync
 * @param database the one that is selected at the offset
 * @param millis the slots have every write before this time of the other group's clock. 0 while their keys are being replaced
 * @param fencedTerm that of the last {@link TimeMark}
 */
public record StandbyPosition(
        String period,
        String shardId,
        SlotSet slots,
        String replid,
        long offset,
        int database,
        long millis,
        long fencedTerm) {
    private static final String PREFIX = "standby:";

    /** Returns the position of slots whose full sync has begun. The number tells this sync from any other. */
    public static StandbyPosition loading(String period, String shardId, SlotSet slots, long number) {
        return new StandbyPosition(period, shardId, slots, "", number, 0, 0, 0);
    }

    /** Returns null unless the argument of a PING is a position. */
    public static @Nullable StandbyPosition parse(String argument) {
        return MapJson.readTagged(PREFIX, argument, StandbyPosition.class);
    }

    /** Returns the argument of the PING that records this position in the standby's change stream. */
    public String text() {
        return PREFIX + MapJson.write(this);
    }

    public boolean isLoading() {
        return millis == 0;
    }

    public StandbyPosition withSlots(SlotSet value) {
        return new StandbyPosition(period, shardId, value, replid, offset, database, millis, fencedTerm);
    }

    public StandbyPosition at(String newReplid, long newOffset, int selected) {
        return new StandbyPosition(period, shardId, slots, newReplid, newOffset, selected, millis, fencedTerm);
    }

    public StandbyPosition dated(long newMillis, long newFencedTerm) {
        return new StandbyPosition(period, shardId, slots, replid, offset, database, newMillis, newFencedTerm);
    }
}

package dev.vedette.topology;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The argument of a PING with which the master of a group of nodes dates its change stream. The commands up to the next mark have run
 * within this second. Any replica and any AOF accept such a PING.
 *
 * @param mapVersion orders the claims of two shards to the same slot
 * @param slots those that the shard owns; all in a group with one shard
 * @param importing the slots that are moving to the shard
 * @param fencedTerm the {@link Site#term} in which the group refuses writes, or 0 if it is active
 */
public record TimeMark(long millis, long mapVersion, SlotSet slots, SlotSet importing, long fencedTerm) {
    /** The commands that the readers of a stream single out as flushes. */
    public static final Set<String> FLUSHES = Set.of("flushall", "flushdb");

    private static final String PREFIX = "time:";

    /** Returns the mark of a shard's master that obeys this map. */
    public static TimeMark of(long millis, ClusterMap map, Shard shard) {
        SlotSet importing = map.migrations().stream()
                .filter(migration -> migration.targetShardId().equals(shard.id()))
                .map(Migration::slots)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
        Site site = map.site();
        return new TimeMark(millis, map.version(), map.slotsOf(shard), importing, site.standby() ? site.term() : 0);
    }

    /** Returns null unless the argument of a PING is a mark. */
    public static @Nullable TimeMark parse(String argument) {
        return MapJson.readTagged(PREFIX, argument, TimeMark.class);
    }

    public String text() {
        return PREFIX + MapJson.write(this);
    }

    public long second() {
        return Math.floorDiv(millis, 1000);
    }
}

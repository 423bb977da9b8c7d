package dev.vedette.controller.group;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.NodeReport;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The maps that a sentinel knows for one master. Nodes store only committed maps, so a map read from a node is as good as
 * one from the Raft log.
 *
 * @param live the newest map of the group in force
 * @param accepted the one founding that this sentinel supports; kept until its group ends or another group exists
 * @param retired the last known maps of groups that have ended, oldest first
 */
public record KnownMaps(@Nullable ClusterMap live, @Nullable Founding accepted, List<ClusterMap> retired) {

    static final KnownMaps NONE = new KnownMaps(null, null, List.of());

    private static final int MAX_RETIRED = 8;

    public KnownMaps {
        retired = List.copyOf(retired);
    }

    KnownMaps accept(Founding founding) {
        return new KnownMaps(live, founding, retired);
    }

    /** Returns what remains after SENTINEL REMOVE: the name may next be used for other nodes. */
    KnownMaps withoutGroup() {
        return new KnownMaps(null, null, retired);
    }

    /** Returns true if this is the group in force, or the one being founded. */
    boolean isFollowed(String clusterId) {
        return (live != null && live.clusterId().equals(clusterId))
                || (accepted != null && accepted.clusterId().equals(clusterId));
    }

    /** Adds a committed map. */
    KnownMaps learn(ClusterMap map) {
        ClusterMap ended = retired(map.clusterId());
        if (map.sharded() || (ended != null && (!map.released() || map.version() <= ended.version()))) {
            return this;
        }
        KnownMaps known = this;
        if (live != null && live.clusterId().equals(map.clusterId())) {
            if (map.version() <= live.version()) {
                return this;
            }
        } else if (live != null && isSuccessor(map, live)) {
            known = retire(live);
        } else if (live != null) {
            // An earlier group of these nodes has ended. The map of an unrelated group is ignored.
            return map.released() || isSuccessor(live, map) ? retire(map) : this;
        }
        if (map.released()) {
            return known.retire(map);
        }
        Founding own = known.accepted;
        return new KnownMaps(map, own != null && own.clusterId().equals(map.clusterId()) ? own : null, known.retired);
    }

    /** A node joins another group only after its own has ended, and the new group starts with a higher epoch. */
    private static boolean isSuccessor(ClusterMap later, ClusterMap earlier) {
        return later.currentEpoch() > earlier.currentEpoch()
                && !Collections.disjoint(later.nodes().keySet(), earlier.nodes().keySet());
    }

    private KnownMaps retire(ClusterMap last) {
        String id = last.clusterId();
        List<ClusterMap> all = Stream.concat(
                        retired.stream().filter(map -> !map.clusterId().equals(id)), Stream.of(last))
                .toList();
        return new KnownMaps(
                live != null && live.clusterId().equals(id) ? null : live,
                accepted != null && accepted.clusterId().equals(id) ? null : accepted,
                all.subList(Math.max(0, all.size() - MAX_RETIRED), all.size()));
    }

    /** Returns the map in force, or else the last one of the last group, or null. */
    public @Nullable ClusterMap last() {
        return live != null || retired.isEmpty() ? live : retired.getLast();
    }

    public @Nullable ClusterMap retired(String clusterId) {
        return retired.stream()
                .filter(map -> map.clusterId().equals(clusterId))
                .findAny()
                .orElse(null);
    }

    /** Returns true if the id is that of a group that has not ended, as far as this sentinel knows. */
    public boolean isCurrent(String clusterId) {
        return !clusterId.isEmpty() && retired(clusterId) == null;
    }

    /** Returns true if the node has a map that this sentinel does not know. */
    boolean isBehind(NodeReport report) {
        ClusterMap own =
                live != null && live.clusterId().equals(report.clusterId()) ? live : retired(report.clusterId());
        return !report.clusterId().isEmpty() && (own == null || own.version() < report.mapVersion());
    }

    /** Returns the map that the node needs next. A node that missed the end of its group first needs the last map. */
    @Nullable
    ClusterMap mapFor(NodeReport report) {
        ClusterMap last = retired(report.clusterId());
        return last != null && last.released() && last.version() > report.mapVersion() ? last : live;
    }

    long highestEpoch() {
        return retired.stream().mapToLong(ClusterMap::currentEpoch).max().orElse(0);
    }
}

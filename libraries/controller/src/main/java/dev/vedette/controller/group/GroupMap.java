package dev.vedette.controller.group;

import dev.vedette.controller.Verdict;
import dev.vedette.controller.voter.PromotionRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The voter in a node's process, as the node uses it. Call it on the voter's event loop. */
public interface GroupMap {
    /** The node. The voter calls it on its event loop. */
    interface Subscriber {
        /** Returns the status that the voter's heartbeat carries to the other members. */
        MemberStatus status();

        /**
         * Returns the group for as long as the map has none.
         *
         * @param sentinels the addresses of all known sentinels, by run ID
         */
        Group provisional(@Nullable ClusterMap map, Map<String, String> sentinels);

        /** Returns whether clients have used the node's server within about a second. */
        boolean isInUse();

        /** Called at first, and after each change. */
        void changed(GroupView view);
    }

    /**
     * The group, and the present state of its processes.
     *
     * @param statuses those of the running sentinels, this one's first
     * @param reports those of the responsive servers
     * @param sentinels the addresses of all known sentinels, by run ID
     * @param majority true if this process votes, and has a leader
     */
    record Image(
            GroupView view,
            @Nullable ClusterMap map,
            List<PeerStatus> statuses,
            List<NodeReport> reports,
            Map<String, String> sentinels,
            boolean majority) {
        public Group group() {
            return view.group();
        }

        public PeerStatus self() {
            return statuses.getFirst();
        }

        /** Returns the report of a member's server, or null unless that is in the map and responsive. */
        public @Nullable NodeReport reportOf(Group.Member member) {
            Node server = map == null ? null : member.serverIn(map);
            return map == null || server == null
                    ? null
                    : new PromotionRules(map, map.onlyShard(), reports).reportOf(server.id());
        }

        /** Returns the status of a member, or null if it is down. */
        public @Nullable PeerStatus statusOf(String memberId) {
            return statuses.stream()
                    .filter(status -> status.runId().equals(memberId))
                    .findAny()
                    .orElse(null);
        }
    }

    Image image();

    /** Commits a change. Fails if the outcome is unknown. */
    Future<Verdict> propose(MapChange change);

    /** Sends the subscriber's status at once. */
    void statusChanged();
}

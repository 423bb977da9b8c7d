package dev.vedette.controller.group;

import dev.vedette.controller.voter.Controller;
import dev.vedette.topology.ClusterMap;
import java.util.List;

/**
 * Decides when a group of nodes <i>rests</i>. Slow {@link Heartbeats} then show that nothing has changed, and the periodic checks of Raft,
 * Sentinel and the console run rarely. No safety rule depends on it.
 *
 * <p>A voter is <i>calm</i> while it sees a complete and healthy group, and no client uses its server. It reports that in its status. The
 * group rests while all voters are calm, so a client or a fault that one of them sees wakes all others.
 */
final class Rest {
    /** A group whose clients or faults come and go stays awake. */
    private static final long CALM_AFTER_MS = 15_000;

    private final GroupMode mode;
    private final Controller controller;
    private long busyMs;
    private boolean calm;
    private boolean resting;

    Rest(GroupMode mode) {
        this.mode = mode;
        controller = mode.controller;
    }

    /** Call in each update. */
    void update(Monitor.View view, boolean inUse) {
        List<PeerStatus> peers = mode.peers();
        long nowMs = controller.platform.nowMs();
        if (inUse || !isHealthy(view, peers)) {
            busyMs = nowMs;
        }
        calm = nowMs - busyMs >= CALM_AFTER_MS;
        boolean agreed = calm && peers.stream().allMatch(PeerStatus::calm);
        if (agreed != resting) {
            resting = agreed;
            controller.log.rest(agreed);
        }
    }

    /** A sentinel or a server outside the group sends no heartbeats, so it keeps the group awake. */
    private boolean isHealthy(Monitor.View view, List<PeerStatus> peers) {
        ClusterMap map = mode.map();
        return map != null
                && controller.isIdle()
                && mode.isIdle()
                && mode.hosts.areWatched()
                && peers.size() == view.sentinels().size()
                && peers.size() + 1 == controller.log.status().voters().size()
                && controller.log.status().unresponsive().isEmpty()
                && map.onlyShard().inSync().size() == view.nodes().size();
    }

    boolean isCalm() {
        return calm;
    }

    boolean isResting() {
        return resting;
    }
}

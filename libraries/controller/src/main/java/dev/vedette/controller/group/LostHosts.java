package dev.vedette.controller.group;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.NodeLinks;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's early verdicts on the two hosts whose loss stops the group: the master's and the Raft leader's. With a write quorum, a needless
 * failover loses nothing, so they need not wait for {@code down-after-milliseconds}. A value that an operator has chosen turns them off.
 */
public final class LostHosts {
    /** The {@code down-after-milliseconds} of a node whose operator has chosen none. */
    public static final long DEFAULT_DOWN_AFTER_MS = 5000;

    private final GroupMode mode;
    private final Controller controller;
    private final Heartbeats heartbeats;
    private boolean enabled;
    private boolean active;
    private @Nullable String masterHost;

    LostHosts(GroupMode mode, Transport transport, GroupPeers peers) {
        this.mode = mode;
        controller = mode.controller;
        heartbeats = new Heartbeats(
                controller.platform, transport, mode.name, mode.monitor::expectedPauseMs, peers, controller::schedule);
    }

    /** Gives verdicts from now on, while {@code down-after-milliseconds} is the default. */
    public void enable() {
        enabled = true;
    }

    /** Follows the master and the Raft leader. Call in each update. */
    void update(String ownAddress) {
        ClusterMap map = mode.map();
        active = enabled
                && map != null
                && map.onlyShard().phase() == Shard.Phase.ENFORCED
                && mode.monitor.downAfterMs() == DEFAULT_DOWN_AFTER_MS;
        masterHost =
                map == null ? null : mode.hostOf(map, map.onlyShard().leader().nodeId());
        Set<String> watched = new HashSet<>();
        if (active) {
            Optional.ofNullable(masterHost).ifPresent(watched::add);
            Optional.ofNullable(controller.log.status().leader())
                    .map(Voter::address)
                    .ifPresent(watched::add);
            watched.remove(ownAddress);
        }
        heartbeats.watch(watched, mode.isResting());
    }

    /** Returns true if the hosts are watched, and each is known well enough for a verdict. */
    boolean areWatched() {
        return active && heartbeats.areAllMeasured();
    }

    /** Returns the address of the voter on the master's host, or null outside a group of nodes. */
    @Nullable
    String masterHost() {
        return masterHost;
    }

    /**
     * Returns why the map's master counts as down already, or null.
     *
     * @param server the link to that master
     */
    public @Nullable String masterFault(NodeLinks.@Nullable Link server) {
        if (active && server != null && server.hasExited()) {
            return "has exited: its port refuses connections";
        }
        long silentMs = heartbeats.lostAfterMs(masterHost);
        return silentMs == 0 ? null : "is on a host that has sent no heartbeat for " + silentMs + " ms";
    }

    /** Returns the Raft term whose leader is lost, or 0. */
    long lostTerm() {
        return heartbeats.lostTerm(controller.log.status());
    }
}

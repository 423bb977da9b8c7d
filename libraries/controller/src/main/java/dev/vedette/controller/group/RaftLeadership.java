package dev.vedette.controller.group;

import dev.vedette.controller.Log;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Controller;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a node's failover from waiting for a Raft election: moves the leader off the master's host, and replaces a lost leader at once. */
public final class RaftLeadership {
    /** A new leader may have taken over from a node that is stopping, and must not give the leadership back to it. */
    private static final long MIN_TERM_MS = 2000;

    private static final long RETRY_MS = 30_000;

    private final Controller controller;
    private final GroupMode mode;
    private long term;
    private long transferDueMs;

    RaftLeadership(GroupMode mode) {
        this.mode = mode;
        controller = mode.controller;
    }

    /** Call in each update while the voters have a leader. */
    void review(ClusterMap map, PeerStatus self, @Nullable String masterHost) {
        VoterStatus raft = controller.log.status();
        if (raft.term() != term) {
            term = raft.term();
            transferDueMs = controller.platform.nowMs() + MIN_TERM_MS;
        }
        if (self.lostTerm() != 0) {
            campaignIfFirst(controller.log, self, mode.peers(), masterHost);
        } else if (self.leading() && self.address().equals(masterHost)) {
            moveOffMaster(raft, map);
        }
    }

    /** The majority's agreement takes the place of a pre-vote. Only one of those voters campaigns, because two would split the vote. */
    public static void campaignIfFirst(Log log, PeerStatus self, List<PeerStatus> peers, @Nullable String masterHost) {
        VoterStatus raft = log.status();
        List<PeerStatus> agreeing = Stream.concat(Stream.of(self), peers.stream())
                .filter(peer -> peer.lostTerm() == raft.term() && raft.hasVoter(peer.voterId()))
                .sorted(Comparator.comparing((PeerStatus peer) -> peer.address().equals(masterHost))
                        .thenComparing(PeerStatus::voterId))
                .toList();
        if (2 * agreeing.size() > raft.voters().size() && agreeing.getFirst().equals(self)) {
            log.campaign(raft.term());
        }
    }

    /** A group without a spare copy could not replace its master anyway, and is left undisturbed. */
    private void moveOffMaster(VoterStatus raft, ClusterMap map) {
        Shard shard = map.onlyShard();
        long nowMs = controller.platform.nowMs();
        if (nowMs < transferDueMs
                || shard.phase() != Shard.Phase.ENFORCED
                || shard.inSync().size() <= shard.minInSync()
                || controller.ageMs(shard) < MIN_TERM_MS) {
            return;
        }
        List<String> hosts = mode.rules(map).candidates().stream()
                .map(replica -> mode.hostOf(map, replica.nodeId()))
                .filter(Objects::nonNull)
                .toList();
        // The best candidate is the next master, so the last one keeps the leadership longest.
        mode.peers().stream()
                .filter(peer -> peer.member() != null && hosts.contains(peer.address()))
                .filter(peer ->
                        raft.hasVoter(peer.voterId()) && !raft.unresponsive().containsKey(peer.voterId()))
                .max(Comparator.comparingInt(peer -> hosts.indexOf(peer.address())))
                .ifPresent(successor -> {
                    transferDueMs = nowMs + RETRY_MS;
                    var _ = controller.log.transferLeadership(successor.voterId());
                });
    }
}

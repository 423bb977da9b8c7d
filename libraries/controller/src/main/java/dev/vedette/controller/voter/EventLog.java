package dev.vedette.controller.voter;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Logs elections, changes of the map and refused promotions, each once and with its reason. */
final class EventLog {
    private final Platform platform;
    private final Map<String, String> notes = new HashMap<>();
    private VoterStatus status = VoterStatus.inactive(null);
    private String electionReason = "";
    private @Nullable ClusterMap map;

    EventLog(Platform platform) {
        this.platform = platform;
    }

    void statusSeen(VoterStatus now) {
        VoterStatus was = status;
        status = now;
        if (!Objects.equals(now.error(), was.error())) {
            platform.warn(Objects.requireNonNullElse(now.error(), "This voter can use its disk again"));
        }
        if ((now.role() == VoterStatus.Role.SPARE) != (was.role() == VoterStatus.Role.SPARE)) {
            platform.info(
                    was.role() == VoterStatus.Role.SPARE
                            ? "This process is one of the voters"
                            : "This process is no longer a voter");
            electionReason = "this voter had just started or joined";
        }
        Voter before = was.leader();
        Voter leader = now.leader();
        if (now.term() == was.term() && (before == null) == (leader == null)) {
            return;
        }
        if (before != null && leader != null) {
            platform.info("The Raft leader in term " + now.term() + " is " + leader.address() + ", in place of "
                    + before.address());
            return;
        }
        if (before != null && now.role() != VoterStatus.Role.SPARE) {
            electionReason = now.error() != null
                    ? "this voter's disk failed"
                    : !now.hasVoter(before.id())
                            ? before.address() + " was removed from the voters"
                            : was.role() == VoterStatus.Role.LEADER
                                    ? "this voter was paused, lost its majority or is being removed"
                                    : "the heartbeats of " + before.address() + " stopped";
            platform.info("Lost the Raft leader of term " + was.term() + ": " + electionReason);
        }
        if (leader != null) {
            platform.info("The Raft leader in term " + now.term() + " is " + leader.address()
                    + ". There was no leader because " + electionReason);
        }
    }

    /** Logs a line about a shard, unless it is empty or repeats the last one. */
    void note(Shard shard, String line) {
        if (!line.equals(notes.put(shard.id(), line)) && !line.isEmpty()) {
            platform.warn(line);
        }
    }

    /** Logs the differences from the last map on the leader. Returns true if the map is new. */
    boolean mapSeen(ClusterMap after, boolean leading) {
        ClusterMap before = map;
        map = after;
        boolean sameCluster = before != null && before.clusterId().equals(after.clusterId());
        if (before != null && sameCluster && before.version() == after.version()) {
            return false;
        }
        notes.keySet().retainAll(after.shards().keySet());
        if (before != null && sameCluster && leading) {
            compare(before, after);
        }
        return true;
    }

    private void compare(ClusterMap before, ClusterMap after) {
        for (Shard shard : after.shards().values()) {
            Shard was = before.shards().get(shard.id());
            if (was != null && was.epoch() != shard.epoch()) {
                String master = name(after.masterOf(shard));
                String event = was.ledBy(shard.leader().nodeId())
                        ? "Master " + master + " leads its shard again,"
                        : "Failover: " + master + " replaces " + name(before.masterOf(was));
                platform.info(event + " in epoch " + shard.epoch());
            }
        }
        for (Node node : after.nodes().values()) {
            Node was = before.nodes().get(node.id());
            if (was == null) {
                platform.info("Node " + name(node) + " has joined the " + (after.sharded() ? "cluster" : "group"));
            } else if (node.failed() && !was.failed()) {
                platform.info("Marking node " + name(node) + " as failing (quorum reached).");
            } else if (was.failed() && !node.failed()) {
                platform.info("Clear FAIL state for node " + name(node) + ": it is reachable again.");
            }
        }
    }

    private static String name(Node node) {
        return node.id() + " (" + node.endpoint() + ")";
    }
}

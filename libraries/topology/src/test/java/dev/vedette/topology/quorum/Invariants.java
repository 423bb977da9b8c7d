package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The promises of quorum mode, checked against everything that clients have observed. */
final class Invariants {

    static final class Violation extends RuntimeException {
        Violation(String message) {
            super(message);
        }
    }

    private final Map<Long, Leader> leaders = new HashMap<>();
    private History confirmed = History.EMPTY;

    /** Returns the longest history that any reply has revealed. */
    History confirmed() {
        return confirmed;
    }

    void replied(History observed, History confirmedAtArrival) {
        require(
                observed.startsWith(confirmedAtArrival),
                "a reply lacks a write that was confirmed before the command arrived");
        if (observed.startsWith(confirmed)) {
            confirmed = observed;
        }
        require(confirmed.startsWith(observed), "two replies come from histories that have diverged");
    }

    void led(long epoch, Leader leader) {
        require(leaders.computeIfAbsent(epoch, _ -> leader).equals(leader), "an epoch has two masters");
    }

    /** Checks the latest committed map, whether or not any node has seen it. */
    void check(ClusterMap map, List<SimulatedNode> nodes) {
        Shard shard = map.onlyShard();
        if (shard.phase() != Shard.Phase.ENFORCED) {
            return;
        }
        require(shard.minInSync() >= 2 && shard.inSync().size() >= shard.minInSync(), "the in-sync set is too small");
        for (SimulatedNode node : nodes) {
            boolean listed = shard.inSync().contains(node.state.self().copy());
            require(!listed || node.history.startsWith(confirmed), "a listed copy lacks a confirmed write");
        }
    }

    static void require(boolean condition, String violation) {
        if (!condition) {
            throw new Violation(violation);
        }
    }
}

package dev.vedette.console.observe;

import dev.vedette.client.ShardedGroups;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.QuorumFields;
import java.util.Collection;
import java.util.stream.Stream;

/** Discovers a sharded group of nodes from any of its processes. Each sentinel names a server and all sentinels, and a server names those that vote. */
final class ShardedHosts {
    private ShardedHosts() {}

    static Stream<String> seeds(Collection<TrackedNode> nodes) {
        return nodes.stream()
                .filter(node -> !node.silent)
                .flatMap(node -> QuorumFields.addresses(node.info, ShardedGroups.SEED_FIELD).stream());
    }

    static Stream<String> sentinels(Collection<TrackedNode> nodes) {
        return nodes.stream()
                .filter(node -> !node.silent)
                .flatMap(node -> node.info.text(ShardedGroups.INFO_FIELD).isEmpty()
                        ? QuorumFields.addresses(node.info, "node_sentinels").stream()
                        : node.probed.voters().members().stream().map(ClusterVoters.Voter::id))
                .distinct();
    }
}

package dev.vedette.store.control;

import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.role.Failover;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets FAILOVER promote its target through the map. */
final class MapFailover implements Failover.Promoter {

    private final ControlAgent agent;
    private final QuorumDriver driver;
    private final Dataset dataset;

    MapFailover(ControlAgent agent, QuorumDriver driver, Dataset dataset) {
        this.agent = agent;
        this.driver = driver;
        this.dataset = dataset;
    }

    @Override
    public boolean mayPromote(ReplicaProgress replica) {
        return leaderOf(replica) != null;
    }

    private @Nullable Leader leaderOf(ReplicaProgress replica) {
        ClusterMap map = driver.map();
        Shard shard = driver.state().shard();
        Copy copy = driver.links.copyOf(replica.clientId());
        if (map == null || shard == null || copy == null || !shard.inSync().contains(copy)) {
            return null;
        }
        Node node = map.nodes().get(copy.nodeId());
        return node == null ? null : new Leader(node.id(), node.startId(), copy.copyId());
    }

    @Override
    public boolean isCommitted() {
        return driver.committed() >= dataset.changes.offset();
    }

    @Override
    public void promote(ReplicaProgress replica, Consumer<@Nullable String> done) {
        Leader leader = leaderOf(replica);
        Shard shard = driver.state().shard();
        if (leader == null || shard == null) {
            done.accept("The replica is not in the in-sync set");
        } else {
            agent.submit(
                    new MapChange.Promote(shard.id(), shard.version(), leader, replica.ackOffset(), List.of(), false),
                    done);
        }
    }
}

package dev.vedette.store.replication.control;

import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.replication.role.ReplicationReports;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.quorum.Mark;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes a master's replicas to the agent: their acknowledgements, and their promotion by FAILOVER. */
record CountedReplicas(ControlAgent agent, ClientRegistry registry)
        implements ReplicationReports.ReplicaListener, PlannedFailover.Promoter {
    @Override
    public void progressed(ToStore.ReplicaProgress progress) {
        Session session = registry.get(progress.clientId());
        if (session != null && session.replica.identity() != null) {
            boolean online = progress.status() == ToStore.ReplicaStatus.ONLINE;
            Mark acked = new Mark(progress.ackOffset(), progress.confirmation());
            if (session.replica.identity().member()) {
                agent.links().setPromotable(progress.clientId(), progress.promotable());
            }
            agent.links().progressed(progress.clientId(), session.replica.identity(), online, acked);
        }
    }

    @Override
    public void gone(long clientId) {
        agent.links().closed(clientId);
    }

    @Override
    public boolean mayPromote(ToStore.ReplicaProgress replica) {
        return agent.links().promotion(replica.clientId(), replica.ackOffset()) != null;
    }

    @Override
    public boolean isCommitted() {
        return agent.isCommitted();
    }

    @Override
    public void promote(ToStore.ReplicaProgress replica, Consumer<@Nullable String> done) {
        MapChange promotion = agent.links().promotion(replica.clientId(), replica.ackOffset());
        if (promotion == null) {
            done.accept("The replica is not in the in-sync set");
        } else {
            agent.submit(promotion, done);
        }
    }
}

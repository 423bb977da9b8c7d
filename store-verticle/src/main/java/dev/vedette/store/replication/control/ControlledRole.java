package dev.vedette.store.replication.control;

import dev.vedette.controller.Handover;
import dev.vedette.controller.agent.Siblings;
import dev.vedette.controller.agent.Store;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.replication.role.Applications;
import dev.vedette.store.replication.role.HandoverPause;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.Endpoint;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes the server's role and links for the agent, and calls {@code changed} after each change of its master. */
record ControlledRole(
        Instance instance,
        Dataset dataset,
        ClientState clients,
        Dispatcher dispatcher,
        Roles roles,
        Siblings siblings,
        Runnable changed)
        implements Store.Replication {
    @Override
    public boolean isReplica() {
        return dataset.replication.isReplica();
    }

    @Override
    public int portOf(Endpoint master) {
        return master.portFor(instance.config.getBool("tls-replication"));
    }

    @Override
    public void configure(@Nullable HostPort master) {
        instance.config.setMaster(master == null ? null : new MasterAddress(master.host(), master.port()));
    }

    @Override
    public void begin(boolean connect) {
        roles.begin(connect);
    }

    @Override
    public void lead() {
        roles.lead();
        instance.log.log(Level.INFO, "MASTER MODE enabled (by the map)");
        changed.run();
    }

    @Override
    public void follow(HostPort master, boolean fenced, boolean mayLoseWrites) {
        if (fenced) {
            roles.followFenced(master.host(), master.port(), mayLoseWrites);
        } else {
            roles.follow(master.host(), master.port(), false);
        }
        instance.log.log(Level.INFO, "REPLICAOF " + master + " enabled (by the map)");
        changed.run();
    }

    @Override
    public void detach() {
        roles.detach();
    }

    @Override
    public void freeze(boolean frozen) {
        if (frozen) {
            clients.pauses.begin(Pauses.Purpose.NO_ROLE, Long.MAX_VALUE, false);
        } else {
            clients.pauses.end(Pauses.Purpose.NO_ROLE);
        }
    }

    @Override
    public Handover.Clients failoverPause() {
        return new HandoverPause(clients.pauses, Pauses.Purpose.FAILOVER, roles);
    }

    @Override
    public void closeReplicas() {
        for (Session session : List.copyOf(clients.registry.all())) {
            if (session.kind() == Session.Kind.REPLICA && session.replica.identity() != null) {
                session.connection().closeNow();
            }
        }
    }

    @Override
    public void closeClients() {
        new Applications(clients.registry, dispatcher).disconnect(_ -> true);
    }
}

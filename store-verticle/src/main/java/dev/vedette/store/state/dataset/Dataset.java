package dev.vedette.store.state.dataset;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.state.change.AckRequests;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.change.ControlState;
import dev.vedette.store.state.change.KeyOffsets;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.extension.ExtensionStates;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.topology.StandbyPositions;

/** The keys, the stream of their changes, and how far that stream is replicated and persisted. */
public final class Dataset {

    public final Keyspace keyspace;
    public final ChangeStream changes;
    public final KeyChanges keyChanges;
    public final ReplicationState replication = new ReplicationState();
    public final ControlState control;
    public final AckRequests ackRequests;
    public final KeyOffsets keyOffsets;
    public final ReplyGate gate;
    /** The state of RDB saving and of loading. */
    public final PersistenceState persistence = new PersistenceState();

    public final AppendOnlyState appendOnly = new AppendOnlyState();
    public final ExtensionStates extensions;

    public Dataset(Keyspace keyspace, ChangeStream changes, ClientState clients, Instance instance, ServerStats stats) {
        this.keyspace = keyspace;
        this.changes = changes;
        control = new ControlState(persistence.site);
        control.site.watch(instance.config.group().supersedingTerm()::get);
        gate = new ReplyGate(changes, clients.commits);
        gate.addReader(appendOnly);
        ackRequests = new AckRequests(replication, changes);
        keyOffsets = new KeyOffsets(changes);
        keyChanges = new KeyChanges(clients, changes, keyOffsets, instance, stats);
        keyspace.setListener(keyChanges);
        extensions = new ExtensionStates(instance, keyspace.database(0), clients.pauses, persistence::isLoading);
        persistence.definitions.setOwner(extensions);
    }

    /** Deletes all keys and the extensions' definitions, and notifies watching, tracking and blocked clients. */
    public void deleteAllKeys() {
        for (int i = 0; i < keyspace.databaseCount(); i++) {
            keyChanges.reloaded(keyspace.database(i));
            keyspace.database(i).clear();
        }
        extensions.flushed();
        control.site.setPositions(StandbyPositions.NONE);
    }
}

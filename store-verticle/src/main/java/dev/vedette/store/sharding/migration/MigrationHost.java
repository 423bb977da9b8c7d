package dev.vedette.store.sharding.migration;

import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.keyspace.Database;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryHeadroom;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.quorum.Role;

/** The parts of the server that migrations use. */
public record MigrationHost(
        Instance instance,
        Dataset dataset,
        ClientState clients,
        MemoryHeadroom headroom,
        CommandTable<Command> commands,
        Dispatcher dispatcher,
        ControlAgent agent,
        Saving saving,
        SnapshotEnvironment environment,
        PeerLink.Dialer dialer) {

    Database database() {
        return dataset.keyspace.database(0);
    }

    /** Returns whether a map from after this start makes this node a master. */
    boolean isLeading() {
        return agent.state().role() instanceof Role.Leading && !dataset.replication.isReplica();
    }

    /** Runs the task now, or after the script that is running. Tasks keep their order. Call outside of commands. */
    void afterScript(Runnable task) {
        dispatcher.scripts().afterwards(() -> {
            instance.clock.tick();
            task.run();
        });
    }

    /** Runs the task soon, when no command or script is running. */
    void soon(Runnable task) {
        environment.loop().execute(() -> afterScript(task));
    }

    /** Like {@link #soon}, after a delay. */
    void after(long delayMillis, Runnable task) {
        instance.clock.after(delayMillis, () -> afterScript(task));
    }

    /** Proposes to abort the migration. A refusal means that it has already ended, which the map then shows. */
    void proposeAbort(Migration migration) {
        agent.submit(new MapChange.AbortMigration(migration.id()), refusal -> {});
    }
}

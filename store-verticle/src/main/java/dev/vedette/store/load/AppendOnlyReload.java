package dev.vedette.store.load;

import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.store.appendonly.AppendOnlyFile;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.CommandTable;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.PendingReply;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.snapshot.DumpLoader;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import java.lang.System.Logger.Level;

/**
 * Implements DEBUG LOADAOF: drops the dataset and reloads the AOF, so that tests can check that the AOF is complete.
 * The caller blocks; other clients get a LOADING error.
 */
public final class AppendOnlyReload {

    private final Instance instance;
    private final Dataset dataset;
    private final CommandTable commands;
    private final Dispatcher dispatcher;
    private final DumpLoader loader;
    private final AppendOnlyFile appendOnly;
    private final SnapshotEnvironment environment;

    public AppendOnlyReload(
            Instance instance,
            Dataset dataset,
            CommandTable commands,
            Dispatcher dispatcher,
            DumpLoader loader,
            AppendOnlyFile appendOnly,
            SnapshotEnvironment environment) {
        this.instance = instance;
        this.dataset = dataset;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.loader = loader;
        this.appendOnly = appendOnly;
        this.environment = environment;
    }

    public void run(Call call) {
        LinkState link = dataset.replication.link;
        boolean linked = dataset.replication.isReplica() && link != LinkState.CONNECT && link != LinkState.CONNECTING;
        if (!call.mayBlock() || linked) {
            call.fail("ERR DEBUG LOADAOF is not possible within a transaction or while connected to a master");
            return;
        }
        PendingReply reply = new PendingReply(call);
        dataset.appendOnly.reloading = true;
        appendOnly.flush(() -> new AppendOnlyLoad(
                        instance, dataset, commands, dispatcher, loader, environment, outcome -> {
                            boolean loaded = !(outcome instanceof AppendOnlyLoad.Outcome.Failed);
                            dataset.appendOnly.reloading = false;
                            dataset.persistence.dirty = 0;
                            if (loaded) {
                                instance.log.log(Level.WARNING, "Append Only File loaded by DEBUG LOADAOF");
                            }
                            reply.complete(
                                    loaded ? null : "ERR Error trying to load the AOF files, check server logs.");
                        })
                .start());
    }
}

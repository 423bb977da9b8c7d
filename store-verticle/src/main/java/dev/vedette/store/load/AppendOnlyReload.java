package dev.vedette.store.load;

import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.store.appendonly.AppendOnlyFile;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.PendingReply;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.snapshot.DumpLoader;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import java.lang.System.Logger.Level;

/**
 * Implements DEBUG LOADAOF: drops the dataset and reloads the AOF, so that tests can check that the AOF is complete.
 * The caller blocks; other clients get a LOADING error.
 */
public final class AppendOnlyReload {

    private final ServerState server;
    private final Dispatcher dispatcher;
    private final DumpLoader loader;
    private final AppendOnlyFile appendOnly;
    private final SnapshotEnvironment environment;

    public AppendOnlyReload(
            ServerState server,
            Dispatcher dispatcher,
            DumpLoader loader,
            AppendOnlyFile appendOnly,
            SnapshotEnvironment environment) {
        this.server = server;
        this.dispatcher = dispatcher;
        this.loader = loader;
        this.appendOnly = appendOnly;
        this.environment = environment;
    }

    public void run(Call call) {
        LinkState link = server.replication.link;
        boolean linked = server.replication.isReplica() && link != LinkState.CONNECT && link != LinkState.CONNECTING;
        if (!call.mayBlock() || linked) {
            call.fail("ERR DEBUG LOADAOF is not possible within a transaction or while connected to a master");
            return;
        }
        PendingReply reply = new PendingReply(call);
        server.appendOnly.reloading = true;
        appendOnly.flush(() -> new AppendOnlyLoad(server, dispatcher, loader, environment, outcome -> {
                    boolean loaded = !(outcome instanceof AppendOnlyLoad.Outcome.Failed);
                    server.appendOnly.reloading = false;
                    server.persistence.dirty = 0;
                    if (loaded) {
                        server.log.log(Level.WARNING, "Append Only File loaded by DEBUG LOADAOF");
                    }
                    reply.complete(loaded ? null : "ERR Error trying to load the AOF files, check server logs.");
                })
                .start());
    }
}

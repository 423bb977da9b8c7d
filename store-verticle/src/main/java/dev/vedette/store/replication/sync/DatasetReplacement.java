package dev.vedette.store.replication.sync;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.snapshot.DumpLoader;
import dev.vedette.store.persistence.snapshot.DumpLoader.Outcome;
import dev.vedette.store.persistence.snapshot.DumpLoader.Purpose;
import dev.vedette.store.persistence.snapshot.LoadedDump;
import dev.vedette.store.persistence.snapshot.ReceivedDump;
import dev.vedette.store.persistence.snapshot.ReplicationPoint;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.rdb.RdbSource;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces this server's dataset with the one that its master sent.
 *
 * <p>The old dataset and dump stay until the new one is known to be loadable. An RDB received as a file is validated
 * first, and then the old dataset is dropped. An RDB read straight from the socket is loaded beside the old dataset.
 * Runs on the store's event loop.
 */
public final class DatasetReplacement {

    private static final String LOADING = "MASTER <-> REPLICA sync: Loading DB in memory";

    final ReplacedData replacedData;

    private final Instance instance;
    private final Dataset dataset;
    private final ServerStats stats;
    private final Scripts scripts;
    private final Roles roles;
    private final MasterConnection master;
    private final Saving saving;
    private final AppendOnlyFile appendOnly;
    private final DumpLoader loader;
    private final Runnable garbage;
    private final ControlAgent control;
    private boolean copyReplaced;
    private long lastTerm = -1;

    /**
     * @param garbage called when a large amount of data has become garbage at once
     * @param control notified before the old data is removed, and once the new data is served
     */
    public DatasetReplacement(
            Instance instance,
            Dataset dataset,
            ServerStats stats,
            Scripts scripts,
            Roles roles,
            MasterConnection master,
            Saving saving,
            AppendOnlyFile appendOnly,
            DumpLoader loader,
            Runnable garbage,
            ControlAgent control,
            Context context) {
        this.control = control;
        this.instance = instance;
        this.dataset = dataset;
        this.stats = stats;
        this.scripts = scripts;
        this.roles = roles;
        this.master = master;
        this.saving = saving;
        this.appendOnly = appendOnly;
        this.loader = loader;
        this.garbage = garbage;
        replacedData = new ReplacedData(instance, dataset, saving, control.lineage(), context);
    }

    private void log(String line) {
        instance.log.log(Level.INFO, line);
    }

    /** A new term means that an operator or sentinel changed the master, so the next refusal is logged again. */
    private void begin(long term) {
        if (term != lastTerm) {
            lastTerm = term;
            loader.forgetRefusal();
        }
    }

    /**
     * Starts validating the master's RDB while it is still arriving. If this server is empty, starts loading it
     * instead.
     */
    void arrives(ToStore.SnapshotArrives arriving) {
        if (dataset.replication.isReplicaIn(arriving.term())) {
            begin(arriving.term());
            loader.ahead(Path.of(arriving.path()), arriving.source(), dataset.keyspace.size() == 0);
        }
    }

    /**
     * Loads the master's RDB, makes it the current dataset, and completes {@code answer} with its replication position.
     * A failure leaves the old dataset intact, unless it comes after validation, for example out of memory.
     */
    void load(ToStore.LoadSnapshot request, Promise<StreamIdentity> answer) {
        if (!dataset.replication.isReplicaIn(request.term())) {
            loader.dropAhead();
            if (request.path() != null) {
                saving.received(Path.of(request.path())).discard();
            }
            answer.fail("the role has changed");
            return;
        }
        begin(request.term());
        copyReplaced = false;
        if (dataset.keyspace.size() == 0 || request.path() == null) {
            log(LOADING);
        }
        String path = request.path();
        DumpLoader.Load load;
        if (path == null) {
            load = stream(Objects.requireNonNull(request.source()), request, answer);
        } else {
            ReceivedDump file = saving.received(Path.of(path));
            load = loader.received(file.path(), () -> dropOldData(request.term(), file), done(request, file, answer));
        }
        roles.loading(load::cancel);
    }

    private DumpLoader.Load stream(RdbSource source, ToStore.LoadSnapshot request, Promise<StreamIdentity> answer) {
        if (instance.config.getString("repl-diskless-load").startsWith("flush")) {
            beginReplacing();
            flushOldData();
        }
        boolean sameHistory = request.replid().equals(dataset.replication.replid());
        boolean served =
                sameHistory && instance.config.getString("repl-diskless-load").equals("swapdb");
        return loader.source(source, served ? Purpose.FULL_SYNC_ASIDE : Purpose.FULL_SYNC, done(request, null, answer));
    }

    private Consumer<Outcome> done(
            ToStore.LoadSnapshot request, @Nullable ReceivedDump file, Promise<StreamIdentity> answer) {
        return outcome -> scripts.afterwards(() -> ended(request, file, outcome, answer));
    }

    /** Drops the old dataset and its replication history, now that the new RDB has been validated. */
    private void dropOldData(long term, ReceivedDump file) {
        if (!dataset.replication.isReplicaIn(term)) {
            return;
        }
        beginReplacing();
        file.checked();
        flushOldData();
    }

    private void beginReplacing() {
        if (!copyReplaced) {
            copyReplaced = true;
            control.fullSyncBegins();
        }
        stopSaving();
        appendOnly.suspend();
    }

    private void flushOldData() {
        if (dataset.keyspace.size() > 0) {
            log("MASTER <-> REPLICA sync: Flushing old data");
            log(LOADING);
            if (instance.config.getBool("replica-lazy-flush")) {
                stats.add(Counter.LAZY_FREED_OBJECTS, dataset.keyspace.size());
            }
            dataset.deleteAllKeys();
            roles.emptied();
            garbage.run();
        }
    }

    /** Cancels a background save, so that its outdated dump cannot replace the master's. */
    private void stopSaving() {
        if (saving.isRunning()) {
            log("Replica is about to load the RDB file received from the master, but there is a pending RDB child"
                    + " running. Killing process "
                    + ProcessHandle.current().pid() + " and removing its temp file to avoid any race");
            saving.cancel();
        }
    }

    private void ended(
            ToStore.LoadSnapshot request,
            @Nullable ReceivedDump file,
            Outcome outcome,
            Promise<StreamIdentity> answer) {
        instance.clock.tick();
        roles.loading(() -> {});
        if (outcome instanceof Outcome.Loaded(LoadedDump dump)) {
            if (dataset.replication.isReplicaIn(request.term())) {
                answer.complete(activate(request, file, dump));
                return;
            }
            dump.keyspace().release();
        }
        if (file != null) {
            file.discard();
        }
        answer.fail(
                switch (outcome) {
                    case Outcome.Failed(String reason) -> reason;
                    case Outcome.CutOff(String reason) -> reason;
                    case Outcome.NoFile none -> "the received file is missing";
                    case Outcome.Cancelled cancelled -> "cancelled: the role has changed";
                    case Outcome.Loaded unwanted -> "the role has changed";
                });
    }

    private StreamIdentity activate(ToStore.LoadSnapshot request, @Nullable ReceivedDump file, LoadedDump dump) {
        beginReplacing();
        stats.add(
                Counter.LAZY_FREED_OBJECTS, dataset.keyspace.size()); // Redis always frees a swapped-out dataset lazily
        loader.adopt(dump, dataset.keyspace);
        for (int i = 0; i < dataset.keyspace.databaseCount(); i++) {
            dataset.keyChanges.reloaded(dataset.keyspace.database(i));
        }
        ReplicationPoint point = dump.point();
        master.select(point == null ? 0 : Math.max(0, point.database()));
        StreamIdentity at = roles.loaded(request.replid(), request.offset(), point != null && point.localWrites());
        if (file == null) {
            dataset.persistence.countChanges(1); // no dump on disk has this dataset
        } else {
            file.inForce();
        }
        appendOnly.datasetReplaced();
        control.fullSyncEnded();
        return at;
    }
}

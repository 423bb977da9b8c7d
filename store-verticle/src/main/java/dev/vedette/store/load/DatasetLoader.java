package dev.vedette.store.load;

import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.Store;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.aof.StoredPosition;
import dev.vedette.store.persistence.snapshot.DumpLoader;
import dev.vedette.store.persistence.snapshot.ExposedFiles;
import dev.vedette.store.persistence.snapshot.LeftoverFiles;
import dev.vedette.store.persistence.snapshot.LoadedDump;
import dev.vedette.store.persistence.snapshot.ReplicationPoint;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.replication.sync.MasterConnection;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads the dataset from this server's own files, at start-up and for DEBUG LOADAOF. */
public final class DatasetLoader {

    private static final byte[] DEL = {'D', 'E', 'L'};

    private final Instance instance;
    private final Dataset dataset;
    private final Pauses pauses;
    private final CommandTable<Command> commands;
    private final Dispatcher dispatcher;
    private final DumpLoader loader;
    private final AppendOnlyFile appendOnly;
    private final SnapshotEnvironment environment;
    private final Roles roles;
    private final MasterConnection master;
    private final ControlAgent control;
    private Store.@Nullable Loaded position;
    private Consumer<@Nullable String> done = failure -> {};

    public DatasetLoader(
            Instance instance,
            Dataset dataset,
            Pauses pauses,
            CommandTable<Command> commands,
            Dispatcher dispatcher,
            DumpLoader loader,
            AppendOnlyFile appendOnly,
            SnapshotEnvironment environment,
            Roles roles,
            MasterConnection master,
            ControlAgent control) {
        this.control = control;
        this.instance = instance;
        this.dataset = dataset;
        this.pauses = pauses;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.loader = loader;
        this.appendOnly = appendOnly;
        this.environment = environment;
        this.roles = roles;
        this.master = master;
    }

    /**
     * Loads the AOF if it is enabled and exists, otherwise the RDB file, and then lets the server take its role.
     *
     * @param replicas reaches former replicas, for {@code aof-recover-tail}
     * @param onDone receives null on success, or the failure, which has been logged
     */
    public void start(OtherServers replicas, Consumer<@Nullable String> onDone) {
        done = onDone;
        Path dump = instance.config.getPath("dbfilename");
        Path aofDirectory = instance.config.getPath("appenddirname");
        List<Path> named = List.of(dump, aofDirectory, instance.config.getPath("aclfile"));
        environment.workers().execute(() -> {
            LeftoverFiles.delete(Objects.requireNonNull(dump.getParent()), dump, instance.log);
            LeftoverFiles.delete(aofDirectory, dump, instance.log);
            ExposedFiles.restrict(dump.getParent(), named, instance.log);
        });
        if (!instance.config.getBool("appendonly")) {
            loadDump();
            return;
        }
        aofLoad(outcome -> {
                    instance.clock.tick();
                    switch (outcome) {
                        case AppendOnlyLoad.Outcome.Loaded loaded -> {
                            StoredPosition.Point point = loaded.point();
                            if (point != null) {
                                roles.restore(point.replid(), point.offset(), point.localWrites(), loaded.recent());
                                position = point.localWrites()
                                        ? null
                                        : new Store.Loaded(point.replid(), point.offset(), true, true);
                            } else {
                                restoreEstimate(loaded.estimate());
                            }
                            master.select(loaded.database());
                            dataset.persistence.markClean();
                            appendOnly.resume(
                                    loaded.files(), point == null ? 0 : point.verbatimBytes(), pauseUntilStarted());
                        }
                        case AppendOnlyLoad.Outcome.Nothing none -> loadDump();
                        case AppendOnlyLoad.Outcome.Failed(String reason) -> done.accept(reason);
                    }
                })
                .startWithRecovery(replicas);
    }

    /** Keeps the offset of an AOF that a power loss has truncated, because failovers compare it. A new ID rules out a partial resync. */
    private void restoreEstimate(StoredPosition.@Nullable Point estimate) {
        if (estimate != null && !estimate.localWrites()) {
            roles.restore(estimate.replid(), estimate.offset(), false, new byte[0]);
            roles.abandonHistory(); // leaves a master no previous ID to revert to
            position = new Store.Loaded(estimate.replid(), estimate.offset(), true, false);
        }
    }

    private void loadDump() {
        boolean replica = instance.config.master() != null;
        loader.file(
                instance.config.getPath("dbfilename"),
                replica ? DumpLoader.Purpose.START_AS_REPLICA : DumpLoader.Purpose.START_AS_MASTER,
                outcome -> {
                    instance.clock.tick();
                    switch (outcome) {
                        case DumpLoader.Outcome.Loaded(LoadedDump dump) -> {
                            loaded(dump);
                            createAof();
                        }
                        case DumpLoader.Outcome.NoFile none -> createAof();
                        case DumpLoader.Outcome.Failed(String reason) -> done.accept(reason);
                        case DumpLoader.Outcome.CutOff(String reason) -> done.accept(reason);
                        case DumpLoader.Outcome.Cancelled cancelled -> begin("The load was cancelled");
                    }
                });
    }

    private void createAof() {
        if (instance.config.getBool("appendonly")) {
            appendOnly.create(pauseUntilStarted());
        } else {
            begin(null);
        }
    }

    /** Pauses all clients until the AOF is open, so that no write is acknowledged without it. */
    private Consumer<@Nullable String> pauseUntilStarted() {
        pauses.begin(Pauses.Purpose.FIRST_FILE, Long.MAX_VALUE, true);
        return failure -> {
            begin(failure);
            if (failure == null) {
                pauses.end(Pauses.Purpose.FIRST_FILE);
            }
        };
    }

    private void loaded(LoadedDump dump) {
        loader.adopt(dump, dataset.keyspace);
        instance.log.log(
                Level.INFO, String.format(Locale.ROOT, "DB loaded from disk: %.3f seconds", dump.milliseconds() / 1e3));
        ReplicationPoint point = dump.point();
        if (point == null) {
            return;
        }
        position = point.localWrites() ? null : new Store.Loaded(point.replid(), point.offset(), false, true);
        roles.restore(point.replid(), point.offset(), point.localWrites(), new byte[0]);
        master.select(Math.max(0, point.database()));
        for (LoadedDump.DroppedKey dropped : dump.dropped()) {
            dataset.changes.add(dropped.database(), DEL, dropped.key());
        }
        dataset.changes.endUnit(false);
    }

    private void begin(@Nullable String failure) {
        dataset.persistence.load.end();
        if (failure != null) {
            instance.log.log(Level.WARNING, failure);
            done.accept(failure);
            return;
        }
        control.start(position);
        done.accept(null);
    }

    /**
     * Implements DEBUG LOADAOF: drops the dataset and reloads the AOF, so that tests can check that the AOF is complete.
     * The caller blocks; other clients get a LOADING error.
     */
    public void reloadAof(Call call) {
        LinkState link = dataset.replication.link().state();
        boolean linked = dataset.replication.isReplica() && link != LinkState.CONNECT && link != LinkState.CONNECTING;
        if (!call.mayBlock() || linked) {
            call.fail("ERR DEBUG LOADAOF is not possible within a transaction or while connected to a master");
            return;
        }
        DeferredCall reply = call.defer(DeferredCall.Work.ADMIN);
        dataset.appendOnly.markReloading(true);
        appendOnly.flush(() -> aofLoad(outcome -> {
                    boolean loaded = !(outcome instanceof AppendOnlyLoad.Outcome.Failed);
                    dataset.appendOnly.markReloading(false);
                    dataset.persistence.markClean();
                    if (loaded) {
                        instance.log.log(Level.WARNING, "Append Only File loaded by DEBUG LOADAOF");
                    }
                    reply.finish(loaded ? null : "ERR Error trying to load the AOF files, check server logs.");
                })
                .start());
    }

    private AppendOnlyLoad aofLoad(Consumer<AppendOnlyLoad.Outcome> onDone) {
        return new AppendOnlyLoad(instance, dataset, commands, dispatcher, loader, environment, onDone);
    }
}

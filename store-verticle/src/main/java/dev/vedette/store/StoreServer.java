package dev.vedette.store;

import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.appendonly.AppendOnlyFile;
import dev.vedette.store.change.ChangeStream;
import dev.vedette.store.change.ReplicationState;
import dev.vedette.store.client.ClientState;
import dev.vedette.store.cluster.ClusterMode;
import dev.vedette.store.collation.ServerCollation;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.CommandRecorder;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.ConfigSaver;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.connection.MasterConnection;
import dev.vedette.store.control.ControlledStore;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.family.persistence.Reload;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.instance.Clock;
import dev.vedette.store.instance.Endpoints;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.keyspace.value.EmptyValues;
import dev.vedette.store.load.DatasetLoader;
import dev.vedette.store.memory.Eviction;
import dev.vedette.store.memory.MemoryState;
import dev.vedette.store.migration.MigrationHost;
import dev.vedette.store.migration.SlotMigrations;
import dev.vedette.store.role.Failover;
import dev.vedette.store.role.ProcessPauseGuard;
import dev.vedette.store.role.ReplicaLocalExpiry;
import dev.vedette.store.role.ReplicasFirst;
import dev.vedette.store.role.ReplicationOutbox;
import dev.vedette.store.role.ReplicationReports;
import dev.vedette.store.role.ReplicationSettingsFeed;
import dev.vedette.store.role.Roles;
import dev.vedette.store.snapshot.DumpLoader;
import dev.vedette.store.snapshot.ReplicationPoint;
import dev.vedette.store.snapshot.Saving;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import dev.vedette.store.snapshot.Snapshots;
import dev.vedette.store.stats.CommandLogs;
import dev.vedette.store.stats.LatencyMonitor;
import dev.vedette.store.stats.ServerStats;
import dev.vedette.store.sync.FullSync;
import dev.vedette.store.sync.ReplicationInbox;
import io.vertx.core.Context;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Assembles one server, except for its sockets and event loop. The store verticle, tests and benchmarks all use it,
 * each with its own {@link ServerEnvironment}.
 *
 * <p>Components are created in dependency order. The command families come last, because they depend on all the others.
 */
@ApiStatus.Internal
public final class StoreServer {

    public final Instance instance;
    public final Dataset dataset;
    public final ClientState clients;
    public final MemoryState memory;
    public final ServerStats stats = new ServerStats();
    public final CommandLogs commandLogs;
    public final LatencyMonitor latency;
    public final CommandTable<Command> commands = new CommandTable<>();
    final Endpoints endpoints = new Endpoints();

    public final Dispatcher dispatcher;
    public final Users users;
    public final Scripting scripting;
    public final Shutdown shutdown;

    /** Sends changes and records to the replication verticle. */
    public final ReplicationOutbox outbox;
    /** Executes the master's stream. */
    public final MasterConnection master;

    public final ReplicasFirst replicasFirst;
    final ReplicationSettingsFeed settingsFeed;
    public final Roles roles;
    public final ReplicaLocalExpiry localExpiry;
    /** Applies the replication verticle's reports. */
    public final ReplicationReports reports;

    /** The node's end of the control plane of quorum mode and cluster mode. */
    public final ControlAgent control;

    /** Null outside cluster mode. */
    public final @Nullable ClusterMode cluster;

    /** Null outside cluster mode. */
    final @Nullable SlotMigrations migrations;

    public final Saving saving;
    public final AppendOnlyFile appendOnly;
    public final DumpLoader loader;
    final DatasetLoader datasetLoader;
    /** Takes snapshots for replicas. */
    public final Snapshots snapshots;

    /**
     * Creates an empty master with a closed change stream.
     *
     * @throws FatalConfigException if a rename-command, user or locale directive, or the node's state file, is invalid
     */
    public StoreServer(ServerConfig config, NodeFacts facts, ServerEnvironment environment, System.Logger log)
            throws FatalConfigException {
        if (config.getBool("cluster-enabled")) {
            config.assign("databases", "1");
        }
        Keyspace keyspace = EmptyValues.keyspace(config.getBool("cluster-enabled"), config.getInt("databases"));
        ChangeStream changes = new ChangeStream(environment::changed);
        Clock clock = new Clock(keyspace, environment::nowMillis, environment::dataClockOffsetMillis, environment);
        instance = new Instance(config, log, clock, ReplicationState.newReplid());
        instance.settings.follow(keyspace);
        commandLogs = CommandLogs.of(config);
        latency = new LatencyMonitor(instance.settings);
        clients = new ClientState(clock, instance.settings);
        dataset = new Dataset(keyspace, changes, clients, instance.settings, stats);
        dataset.persistence.lastSaveMillis = clock.startMillis();
        memory = new MemoryState(instance, dataset, clients.registry, stats);
        config.onChange(
                changed -> {
                    memory.clients.limitChanged();
                    return null;
                },
                "maxmemory",
                "maxmemory-clients");
        ReplicationState replication = dataset.replication;
        MissingFeatures.watch(config, log);

        users = new Users(commands, config, clients.registry, clock, log);
        Scripting scripts = new Scripting(instance, dataset, stats, commands);
        scripting = scripts;
        Eviction eviction = new Eviction(instance, dataset, clients, memory.usage, stats, latency);
        config.onChange(
                changed -> {
                    eviction.limitChanged();
                    return null;
                },
                "maxmemory");
        localExpiry = new ReplicaLocalExpiry(keyspace);
        dispatcher = new Dispatcher(
                instance,
                dataset,
                clients,
                memory,
                stats,
                commands,
                users,
                scripting,
                eviction,
                new CommandRecorder(instance, clients.monitors, stats, commandLogs, latency),
                localExpiry);

        ReplicationOutbox records = new ReplicationOutbox(
                replication, changes, dataset.appendOnly.progress::holdsReplicas, environment::send);
        replicasFirst = new ReplicasFirst(dataset, records, environment::later);
        dataset.gate.addReader(replicasFirst);
        dataset.appendOnly.progress.onProgress(replicasFirst::diskMoved);
        settingsFeed = new ReplicationSettingsFeed(config, records, environment::encryptionOfReplication);
        MasterConnection fromMaster = new MasterConnection(
                instance, dataset, clients.registry, stats, dispatcher, records, environment::abort);
        ProcessPauseGuard pauseGuard = new ProcessPauseGuard(replication, clients.pauses, clock, log);
        clock.onGap(pauseGuard::noticed);
        outbox = records;
        master = fromMaster;
        roles = new Roles(
                instance,
                dataset,
                clients,
                dispatcher,
                records,
                localExpiry,
                pauseGuard,
                fromMaster,
                environment::roleChanged);
        Failover failover = new Failover(instance, dataset, clients.pauses, roles);
        ReplicationReports replicationReports = new ReplicationReports(
                instance.log, dataset, clients.registry, stats, dispatcher, records, roles, failover, pauseGuard);
        dataset.appendOnly.progress.onProgress(replicationReports::saved);
        reports = replicationReports;

        SnapshotEnvironment snapshotEnvironment = new SnapshotEnvironment(
                environment::later,
                environment::aside,
                environment::after,
                environment::nowMillis,
                memory.usage::usedBytes,
                facts.pid(),
                log);
        saving = new Saving(
                keyspace, config, dataset.persistence, snapshotEnvironment, () -> point(dataset, fromMaster));
        Executor betweenCommands = task -> environment.later(() -> scripts.afterwards(task));
        appendOnly = new AppendOnlyFile(
                keyspace,
                config,
                dataset.persistence,
                dataset.appendOnly,
                changes,
                replication,
                snapshotEnvironment,
                betweenCommands,
                records::sendPersistedChanges,
                (event, millis) -> latency.add(event, millis, clock.nowMillis()));
        appendOnly.followSettings();
        changes.recordTo(appendOnly, fromMaster::database);
        loader = new DumpLoader(config, dataset.persistence, snapshotEnvironment, scripting::checkLibraries);
        snapshots = new Snapshots(keyspace, config, dataset.persistence, snapshotEnvironment, saving, records::tell);
        shutdown = new Shutdown(instance, dataset, clients, dispatcher, saving, appendOnly, environment);
        ControlledStore controlled =
                new ControlledStore(instance, dataset, clients, dispatcher, roles, records, snapshotEnvironment);
        control = controlled.agent;
        ConfigSaver configSaver =
                new ConfigSaver(config, users::describeForRewrite, environment::aside, betweenCommands);
        controlled.connect(replicationReports, failover, () -> configSaver.saveInBackground(this::logRewriteFailure));
        Runnable endIteration = environment::changed;
        clients.commits.onOpened(endIteration);
        replicasFirst.beforeSending(() -> controlled.endIteration(endIteration));
        shutdown.onSaved(() -> {
            logRewriteFailure(configSaver.finish());
            controlled.shutDown();
        });
        OtherServers otherServers = environment.otherServers();
        datasetLoader = new DatasetLoader(
                instance,
                dataset,
                clients.pauses,
                commands,
                dispatcher,
                loader,
                appendOnly,
                snapshotEnvironment,
                roles,
                master,
                control);

        cluster = keyspace.isBySlot()
                ? new ClusterMode(
                        instance,
                        dataset,
                        clients,
                        commands,
                        dispatcher,
                        control,
                        environment.controlPlane(),
                        environment.messageLinks(),
                        betweenCommands)
                : null;
        if (cluster != null) {
            cluster.start();
        }
        migrations = cluster == null
                ? null
                : SlotMigrations.start(new MigrationHost(
                        instance,
                        dataset,
                        clients,
                        memory.headroom,
                        commands,
                        dispatcher,
                        control,
                        cluster.moves::afterCommit,
                        saving,
                        snapshotEnvironment,
                        environment.peerLinks()));
        commands.add(Families.of(
                instance,
                dataset,
                clients,
                memory.usage,
                stats,
                commandLogs,
                latency,
                commands,
                otherServers,
                facts,
                endpoints,
                ServerCollation.of(config, environment.locale()),
                users,
                configSaver,
                scripting,
                saving,
                appendOnly,
                datasetLoader,
                snapshots,
                new Reload(instance, dataset, clients.pauses, saving, loader, scripting),
                shutdown,
                roles,
                failover,
                records,
                control,
                cluster,
                migrations,
                environment::aside));
        for (ConfigLine line : config.renameLines()) {
            String refusal = commands.rename(line.words().get(1), line.words().get(2));
            if (refusal != null) {
                throw line.refuse(refusal);
            }
        }
        users.load(dispatcher);
    }

    private void logRewriteFailure(@Nullable String reason) {
        if (reason != null) {
            instance.log.log(System.Logger.Level.WARNING, "CONFIG REWRITE failed: " + reason);
        }
    }

    /**
     * Creates the handler of the replication verticle's messages.
     *
     * @param onGarbage called when a full sync has dropped the dataset
     */
    ReplicationInbox newInbox(Runnable onGarbage, Context context) {
        FullSync fullSync = new FullSync(
                instance, dataset, scripting, roles, master, saving, appendOnly, loader, onGarbage, control);
        return new ReplicationInbox(
                instance.clock,
                dataset,
                scripting,
                outbox,
                roles,
                reports,
                master,
                snapshots,
                fullSync,
                control,
                context);
    }

    /** Initializes the classes of most commands, which takes long without an AOT cache. Thread-safe. */
    public static void loadCommands() {
        try {
            MethodHandles.lookup().ensureInitialized(Families.class);
        } catch (IllegalAccessException samePackage) {
            throw new AssertionError(samePackage);
        }
    }

    /** Returns the replication position for a dump taken now, or null if the server takes no part in replication. */
    private static @Nullable ReplicationPoint point(Dataset dataset, MasterConnection master) {
        if (!dataset.replication.streamKept) {
            return null;
        }
        int database = dataset.replication.isReplica() ? master.database() : Math.max(0, dataset.changes.selected());
        return new ReplicationPoint(
                dataset.replication.replid(), dataset.changes.offset(), database, dataset.changes.hasLocalWrites());
    }
}

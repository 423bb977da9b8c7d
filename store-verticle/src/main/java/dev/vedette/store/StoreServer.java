package dev.vedette.store;

import dev.vedette.acl.AclCommands;
import dev.vedette.commands.CommandCommands;
import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.CommandRecorder;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.ConfigLine;
import dev.vedette.store.config.ConfigSaver;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.family.connection.ClientCommands;
import dev.vedette.store.family.connection.ConnectionCommands;
import dev.vedette.store.family.connection.ModuleCommands;
import dev.vedette.store.family.control.ControlCommands;
import dev.vedette.store.family.key.DumpCommands;
import dev.vedette.store.family.key.ExpiryCommands;
import dev.vedette.store.family.key.KeyCommands;
import dev.vedette.store.family.key.MigrateCommand;
import dev.vedette.store.family.key.ScanCommands;
import dev.vedette.store.family.key.SortCommands;
import dev.vedette.store.family.persistence.PersistenceCommands;
import dev.vedette.store.family.persistence.Reload;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.pubsub.PubSubCommands;
import dev.vedette.store.family.replication.CatchUpCommands;
import dev.vedette.store.family.replication.ReplicationCommands;
import dev.vedette.store.family.scripting.FunctionCommands;
import dev.vedette.store.family.scripting.ScriptCommands;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.family.server.BackgroundDigest;
import dev.vedette.store.family.server.CommandLogCommands;
import dev.vedette.store.family.server.ConfigCommands;
import dev.vedette.store.family.server.DebugCommands;
import dev.vedette.store.family.server.HotKeysCommands;
import dev.vedette.store.family.server.InfoCommands;
import dev.vedette.store.family.server.InfoReport;
import dev.vedette.store.family.server.LatencyCommands;
import dev.vedette.store.family.server.MemoryCommands;
import dev.vedette.store.family.server.MonitorCommands;
import dev.vedette.store.family.server.ServerCommands;
import dev.vedette.store.family.sharding.ClusterCommands;
import dev.vedette.store.family.transaction.TransactionCommands;
import dev.vedette.store.load.DatasetLoader;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.snapshot.DumpLoader;
import dev.vedette.store.persistence.snapshot.ReplicationPoint;
import dev.vedette.store.persistence.snapshot.Saving;
import dev.vedette.store.persistence.snapshot.SnapshotEnvironment;
import dev.vedette.store.persistence.snapshot.Snapshots;
import dev.vedette.store.platform.collation.ServerCollation;
import dev.vedette.store.replication.control.ControlledStore;
import dev.vedette.store.replication.role.CommittedReaders;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.replication.role.ProcessPauseGuard;
import dev.vedette.store.replication.role.ReplicaLag;
import dev.vedette.store.replication.role.ReplicaLocalExpiry;
import dev.vedette.store.replication.role.ReplicasFirst;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.ReplicationReports;
import dev.vedette.store.replication.role.ReplicationSettingsFeed;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.replication.role.TailClient;
import dev.vedette.store.replication.sync.DatasetReplacement;
import dev.vedette.store.replication.sync.MasterConnection;
import dev.vedette.store.replication.sync.ReplicationInbox;
import dev.vedette.store.replication.sync.SiblingStreams;
import dev.vedette.store.replication.sync.StandbyFeed;
import dev.vedette.store.sharding.ClusterMode;
import dev.vedette.store.sharding.migration.MigrationCommands;
import dev.vedette.store.sharding.migration.MigrationHost;
import dev.vedette.store.sharding.migration.SlotMigrations;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.extension.HostServices;
import dev.vedette.store.state.instance.Endpoints;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.memory.Eviction;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.stats.CommandLogs;
import dev.vedette.store.state.stats.LatencyMonitor;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.Documents;
import dev.vedette.syntax.RandomId;
import io.vertx.core.Context;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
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

    final ControlledStore controlled;

    /** Null outside cluster mode. */
    public final @Nullable ClusterMode cluster;

    /** Null outside cluster mode. */
    final @Nullable SlotMigrations migrations;

    public final Saving saving;
    public final AppendOnlyFile appendOnly;
    public final DumpLoader loader;
    final DatasetLoader datasetLoader;
    private final CommittedReaders readers;

    /** Applies the stream of the active group. */
    final StandbyFeed standby;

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
        Keyspace keyspace = DataTypes.newKeyspace(config.getBool("cluster-enabled"), config.getInt("databases"));
        ChangeStream changes = new ChangeStream(environment::changed);
        ServerClock clock =
                new ServerClock(keyspace, environment::nowMillis, environment::dataClockOffsetMillis, environment);
        instance = new Instance(config, keyspace, log, clock, RandomId.next());
        latency = new LatencyMonitor(instance);
        clients = new ClientState(instance, keyspace);
        dataset = new Dataset(keyspace, changes, clients, instance, stats);
        dataset.persistence.saved(0, clock.startMillis());
        memory = new MemoryState(instance, dataset, clients.registry, stats);
        config.afterChange(memory.clients::limitChanged, "maxmemory", "maxmemory-clients");
        CommandLogs logs = CommandLogs.of(config, memory.tables::logBytesMax);
        commandLogs = logs;
        ReplicationState replication = dataset.replication;
        MissingFeatures.watch(config, log);

        users = new Users(commands, config, clients.registry, clock, memory.tables, log);
        Scripting scripts = new Scripting(instance, dataset, memory, stats, commands);
        scripting = scripts;
        memory.usage.countScripts(() -> scripts.scriptMemoryBytes() + scripts.functionMemoryBytes());
        memory.usage.countTables(
                () -> clients.tracking.heapBytes() + scripts.scriptBytes() + scripts.functionBytes(),
                () -> users.acl().heapBytes() + logs.heapBytes());
        clients.tracking.limitBy(memory.tables::bytesMax);
        Eviction eviction = new Eviction(instance, dataset, clients, memory, stats, latency);
        config.afterChange(eviction::limitChanged, "maxmemory");
        config.afterChange(memory.sizing::check, "maxmemory", "maxmemory-policy");
        memory.sizing.check();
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

        LongPredicate awaitsAof =
                offset -> !dataset.control.mayReplicasGetAhead() && dataset.appendOnly.progress.holdsReplicas(offset);
        ReplicationOutbox records = new ReplicationOutbox(replication, changes, awaitsAof, environment::send);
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
        readers = new CommittedReaders(clock, dataset, clients, records);
        standby = new StandbyFeed(clock, dataset, dispatcher, readers);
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
        PlannedFailover failover =
                new PlannedFailover(instance, dataset, clients.pauses, dispatcher.scripts(), roles, records);
        ReplicationReports replicationReports = new ReplicationReports(
                instance.log,
                dataset,
                clients.registry,
                stats,
                dispatcher,
                records,
                roles,
                failover,
                pauseGuard,
                new ReplicaLag(instance, dataset, clients, memory, environment::send));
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
                config,
                dataset,
                snapshotEnvironment,
                betweenCommands,
                records::sendPersistedChanges,
                (event, millis) -> latency.add(event, millis, clock.nowMillis()));
        appendOnly.followSettings();
        changes.recordTo(appendOnly, fromMaster::database);
        loader = new DumpLoader(config, dataset.persistence, snapshotEnvironment, scripting::checkLibraries);
        snapshots = new Snapshots(keyspace, config, dataset.persistence, snapshotEnvironment, saving, records::tell);
        shutdown =
                new Shutdown(instance, dataset, clients, dispatcher, roles, failover, saving, appendOnly, environment);
        SiblingStreams siblings = new SiblingStreams(
                instance,
                dataset,
                clients.pauses,
                roles,
                records,
                fromMaster,
                new TailClient(config, commands, environment.replicationPeers()));
        controlled = new ControlledStore(
                instance,
                dataset,
                clients,
                dispatcher,
                roles,
                siblings,
                records,
                memory.usage,
                stats,
                snapshotEnvironment,
                environment.failureClock());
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
                        saving,
                        snapshotEnvironment,
                        environment.peerLinks()));
        Shards shards = cluster == null ? null : cluster.shards(environment.peerLinks());
        dataset.extensions.connect(new HostServices(
                environment::afterIo,
                scripts::afterwards,
                Documents::contentOf,
                eviction::freeMemory,
                eviction::evictForExtension,
                memory.headroom::temporaryLeftBytes,
                memory.usage::usedBytes,
                dataset.persistence,
                () -> shards));
        InstalledExtensions.all().forEach(dataset.extensions::install);
        commands.add(DataTypes.commands());
        commands.add(keyFamilies(otherServers, ServerCollation.of(config, environment.locale())));
        commands.add(clientFamilies());
        commands.add(serverFamilies(facts, otherServers, configSaver, snapshotEnvironment));
        commands.add(replicationFamilies(failover, siblings));
        for (ConfigLine line : config.renameLines()) {
            String refusal = commands.rename(line.words().get(1), line.words().get(2));
            if (refusal != null) {
                throw line.refuse(refusal);
            }
        }
        users.load(dispatcher);
    }

    /** Returns the commands that work on keys of any type. */
    private List<List<Command>> keyFamilies(OtherServers otherServers, ServerCollation collation) {
        return List.of(
                KeyCommands.FAMILY,
                ExpiryCommands.FAMILY,
                ScanCommands.FAMILY,
                new SortCommands(collation).family(),
                new DumpCommands(instance, dataset.persistence).family(),
                new MigrateCommand(instance, dataset, clients.migrations, otherServers).family());
    }

    /** Returns the commands for connections, modules, pub/sub, transactions, scripts and users. */
    private List<List<Command>> clientFamilies() {
        return List.of(
                new ConnectionCommands(instance.config, clients, users, dataset.control.site).family(),
                ModuleCommands.FAMILY,
                new ClientCommands(clients, users).family(),
                new PubSubCommands(clients.pubSub, cluster == null ? null : cluster.relay).family(),
                new TransactionCommands(dataset.appendOnly, clients.watches).family(),
                new ScriptCommands(scripting).family(),
                new FunctionCommands(instance.config, dataset, scripting).family(),
                List.of(users.command(new AclCommands(users.acl()).command())));
    }

    /** Returns the commands that administer, inspect and save this server. */
    private List<List<Command>> serverFamilies(
            NodeFacts facts, OtherServers otherServers, ConfigSaver configSaver, SnapshotEnvironment threads) {
        Reload reload = new Reload(instance, dataset, clients.pauses, saving, loader, scripting);
        return List.of(
                new ServerCommands(
                                dataset,
                                clients,
                                appendOnly::beforeFlush,
                                this::flushedAll,
                                cluster == null ? _ -> {} : cluster.changes::flushed)
                        .family(),
                new ConfigCommands(instance, dataset, endpoints, users, configSaver).family(),
                new InfoCommands(new InfoReport(
                                instance,
                                dataset,
                                clients,
                                memory.usage,
                                stats,
                                commandLogs,
                                commands,
                                otherServers,
                                facts,
                                endpoints,
                                roles,
                                scripting,
                                shutdown))
                        .family(),
                List.of(Command.of(new CommandCommands(commands).command(), Call::session)),
                new DebugCommands(
                                instance,
                                dataset,
                                clients.watches,
                                reload,
                                datasetLoader::reloadAof,
                                appendOnly,
                                shutdown,
                                scripting,
                                configSaver,
                                outbox,
                                new BackgroundDigest(threads))
                        .family(),
                new CommandLogCommands(commandLogs).family(),
                new HotKeysCommands(instance.clock, stats).family(),
                new LatencyCommands(instance, latency).family(),
                new MemoryCommands(
                                instance.config, dataset, clients.registry, memory.usage, scripting, threads.workers())
                        .family(),
                new MonitorCommands(clients.monitors).family(),
                new PersistenceCommands(dataset.persistence, saving, appendOnly, shutdown, scripting).family());
    }

    /** Returns the commands for replication, quorum mode and cluster mode. */
    private List<List<Command>> replicationFamilies(PlannedFailover failover, SiblingStreams siblings) {
        return List.of(
                new ReplicationCommands(
                                instance,
                                dataset,
                                roles,
                                failover,
                                outbox,
                                users,
                                control,
                                new CatchUpCommands(instance, dataset, dispatcher, control, siblings),
                                readers)
                        .family(),
                new ControlCommands(control, dataset).family(),
                new ClusterCommands(cluster, dataset, roles).family(MigrationCommands.subcommands(migrations)));
    }

    /** Called after FLUSHALL. If save points are set, the RDB file is emptied too. */
    private void flushedAll() {
        snapshots.afterFlushAll();
        saving.afterFlushAll();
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
        DatasetReplacement fullSync = new DatasetReplacement(
                instance,
                dataset,
                stats,
                scripting,
                roles,
                master,
                saving,
                appendOnly,
                loader,
                onGarbage,
                control,
                context);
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
        DataTypes.commands();
    }

    /** Returns the replication position for a dump taken now, or null if the server takes no part in replication. */
    private static @Nullable ReplicationPoint point(Dataset dataset, MasterConnection master) {
        if (!dataset.replication.isStreamKept()) {
            return null;
        }
        int database = dataset.replication.isReplica() ? master.database() : Math.max(0, dataset.changes.selected());
        return new ReplicationPoint(
                dataset.replication.replid(), dataset.changes.offset(), database, dataset.changes.hasLocalWrites());
    }
}

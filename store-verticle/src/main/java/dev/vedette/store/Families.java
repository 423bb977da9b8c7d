package dev.vedette.store;

import dev.vedette.acl.AclCommands;
import dev.vedette.commands.CommandCommands;
import dev.vedette.commands.CommandTable;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.store.appendonly.AppendOnlyFile;
import dev.vedette.store.client.ClientState;
import dev.vedette.store.cluster.ClusterMode;
import dev.vedette.store.collation.ServerCollation;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.ConfigSaver;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.family.cluster.ClusterCommands;
import dev.vedette.store.family.cluster.ModuleCommands;
import dev.vedette.store.family.connection.ClientCommands;
import dev.vedette.store.family.connection.ConnectionCommands;
import dev.vedette.store.family.control.ControlCommands;
import dev.vedette.store.family.hash.FieldExpiryCommands;
import dev.vedette.store.family.hash.HashCommands;
import dev.vedette.store.family.key.DumpCommands;
import dev.vedette.store.family.key.ExpiryCommands;
import dev.vedette.store.family.key.KeyCommands;
import dev.vedette.store.family.key.MigrateCommand;
import dev.vedette.store.family.key.ScanCommands;
import dev.vedette.store.family.key.SortCommands;
import dev.vedette.store.family.list.BlockingListCommands;
import dev.vedette.store.family.list.ListCommands;
import dev.vedette.store.family.persistence.PersistenceCommands;
import dev.vedette.store.family.persistence.Reload;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.pubsub.PubSubCommands;
import dev.vedette.store.family.replication.ReplicationCommands;
import dev.vedette.store.family.scripting.FunctionCommands;
import dev.vedette.store.family.scripting.ScriptCommands;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.family.server.CommandLogCommands;
import dev.vedette.store.family.server.ConfigCommands;
import dev.vedette.store.family.server.DebugCommands;
import dev.vedette.store.family.server.HotKeysCommands;
import dev.vedette.store.family.server.InfoCommands;
import dev.vedette.store.family.server.LatencyCommands;
import dev.vedette.store.family.server.MemoryCommands;
import dev.vedette.store.family.server.MonitorCommands;
import dev.vedette.store.family.server.ServerCommands;
import dev.vedette.store.family.set.SetCommands;
import dev.vedette.store.family.sortedset.GeoCommands;
import dev.vedette.store.family.sortedset.SortedSetAlgebraCommands;
import dev.vedette.store.family.sortedset.SortedSetCommands;
import dev.vedette.store.family.sortedset.SortedSetRangeCommands;
import dev.vedette.store.family.stream.IdempotencyCommands;
import dev.vedette.store.family.stream.StreamClaims;
import dev.vedette.store.family.stream.StreamCommands;
import dev.vedette.store.family.stream.StreamDeletions;
import dev.vedette.store.family.stream.StreamGroupCommands;
import dev.vedette.store.family.stream.StreamInfo;
import dev.vedette.store.family.stream.StreamReads;
import dev.vedette.store.family.stream.StreamReleases;
import dev.vedette.store.family.string.BitCommands;
import dev.vedette.store.family.string.ComparisonCommands;
import dev.vedette.store.family.string.HyperLogLogCommands;
import dev.vedette.store.family.string.StringCommands;
import dev.vedette.store.family.transaction.TransactionCommands;
import dev.vedette.store.instance.Endpoints;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.load.DatasetLoader;
import dev.vedette.store.memory.MemoryUse;
import dev.vedette.store.migration.MigrationCommands;
import dev.vedette.store.migration.SlotMigrations;
import dev.vedette.store.role.Failover;
import dev.vedette.store.role.ReplicationOutbox;
import dev.vedette.store.role.Roles;
import dev.vedette.store.snapshot.Saving;
import dev.vedette.store.snapshot.Snapshots;
import dev.vedette.store.stats.CommandLogs;
import dev.vedette.store.stats.LatencyMonitor;
import dev.vedette.store.stats.ServerStats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Lists every command family. The {@link CommandTable} is built from this list. */
final class Families {

    private static final List<List<Command>> BEFORE_SORT = List.of(
            StringCommands.FAMILY,
            ComparisonCommands.FAMILY,
            BitCommands.FAMILY,
            HyperLogLogCommands.FAMILY,
            KeyCommands.FAMILY,
            ExpiryCommands.FAMILY,
            ScanCommands.FAMILY);

    private static final List<List<Command>> AFTER_SORT = List.of(
            ListCommands.FAMILY,
            BlockingListCommands.FAMILY,
            HashCommands.FAMILY,
            FieldExpiryCommands.FAMILY,
            SetCommands.FAMILY,
            SortedSetCommands.FAMILY,
            SortedSetRangeCommands.FAMILY,
            SortedSetAlgebraCommands.FAMILY,
            GeoCommands.FAMILY,
            StreamCommands.FAMILY,
            StreamReads.FAMILY,
            StreamGroupCommands.FAMILY,
            StreamClaims.FAMILY,
            StreamDeletions.FAMILY,
            StreamReleases.FAMILY,
            IdempotencyCommands.FAMILY,
            StreamInfo.FAMILY);

    private Families() {}

    /** Returns the families in documentation order. A family that needs more than a Call gets its dependencies here. */
    static List<List<Command>> of(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryUse memoryUse,
            ServerStats stats,
            CommandLogs commandLogs,
            LatencyMonitor latency,
            CommandTable<Command> commands,
            OtherServers otherServers,
            NodeFacts facts,
            Endpoints endpoints,
            ServerCollation collation,
            Users users,
            ConfigSaver configSaver,
            Scripting scripting,
            Saving saving,
            AppendOnlyFile appendOnly,
            DatasetLoader datasetLoader,
            Snapshots snapshots,
            Reload reload,
            Shutdown shutdown,
            Roles roles,
            Failover failover,
            ReplicationOutbox outbox,
            ControlAgent control,
            @Nullable ClusterMode cluster,
            @Nullable SlotMigrations migrations,
            Executor aside) {
        List<List<Command>> families = new ArrayList<>(BEFORE_SORT);
        families.add(new SortCommands(collation).family());
        families.add(new DumpCommands(instance, dataset.persistence).family());
        families.add(new MigrateCommand(instance, dataset, clients.migrations, otherServers).family());
        families.addAll(AFTER_SORT);
        Collections.addAll(
                families,
                new ConnectionCommands(instance.config, clients, users).family(),
                new ClientCommands(clients, users).family(),
                new PubSubCommands(clients.pubSub, cluster == null ? null : cluster.relay).family(),
                new TransactionCommands(dataset.appendOnly, clients.watches).family(),
                new ScriptCommands(scripting).family(),
                new FunctionCommands(instance.config, dataset.persistence, scripting).family(),
                List.of(users.command(new AclCommands(users.acl()).command())),
                new ServerCommands(dataset, clients, () -> flushedAll(saving, snapshots)).family(),
                new ConfigCommands(instance, dataset, endpoints, users, configSaver).family(),
                new InfoCommands(
                                instance,
                                dataset,
                                clients,
                                memoryUse,
                                stats,
                                commandLogs,
                                commands,
                                otherServers,
                                facts,
                                endpoints,
                                roles,
                                scripting,
                                shutdown)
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
                                outbox)
                        .family(),
                new CommandLogCommands(commandLogs).family(),
                new HotKeysCommands(instance.clock, stats).family(),
                new LatencyCommands(instance.settings, latency).family(),
                new MemoryCommands(instance.config, dataset, clients.registry, memoryUse, scripting, aside).family(),
                new MonitorCommands(clients.monitors).family(),
                new PersistenceCommands(dataset.persistence, saving, appendOnly, shutdown, scripting).family(),
                new ReplicationCommands(instance, dataset, roles, failover, outbox, users, control).family(),
                new ControlCommands(control).family(),
                new ClusterCommands(cluster, dataset).family(MigrationCommands.subcommands(migrations)),
                ModuleCommands.FAMILY);
        return families;
    }

    /** Called after FLUSHALL. If save points are set, the RDB file is emptied too. */
    private static void flushedAll(Saving saving, Snapshots snapshots) {
        snapshots.afterFlushAll();
        saving.afterFlushAll();
    }
}

package dev.vedette.store.family.server;

import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.bus.local.ToStore.SyncCounts;
import dev.vedette.commands.CommandTable;
import dev.vedette.file.BuildCommit;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.machine.GcPauses;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.LatencyHistogram;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.change.LinkHistory;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.client.ClientCensus;
import dev.vedette.store.state.client.ClientCensus.State;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.disk.AppendOnlyState;
import dev.vedette.store.state.disk.LoadState;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.instance.Endpoints;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryUse;
import dev.vedette.store.state.session.Subscriptions;
import dev.vedette.store.state.stats.CommandLog;
import dev.vedette.store.state.stats.CommandLogs;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.resp.RedisVersion;
import dev.vedette.wire.tls.TlsInfo;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Builds INFO replies. Sections and fields follow the order of Redis, because clients and dashboards parse
 * them. Fields for features that Vedette lacks, such as allocator defragmentation, have the values of a Redis that does
 * not use the feature.
 */
public final class InfoReport {

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryUse memoryUse;
    private final ServerStats stats;
    private final CommandLogs commandLogs;
    private final CommandTable<Command> commands;
    private final OtherServers otherServers;
    private final NodeFacts facts;
    private final Endpoints endpoints;
    private final Roles roles;
    private final Scripting scripting;
    private final Shutdown shutdown;
    private @Nullable Set<String> wanted;
    private final StringBuilder out = new StringBuilder(4096);

    public InfoReport(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryUse memoryUse,
            ServerStats stats,
            CommandLogs commandLogs,
            CommandTable<Command> commands,
            OtherServers otherServers,
            NodeFacts facts,
            Endpoints endpoints,
            Roles roles,
            Scripting scripting,
            Shutdown shutdown) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memoryUse = memoryUse;
        this.stats = stats;
        this.commandLogs = commandLogs;
        this.commands = commands;
        this.otherServers = otherServers;
        this.facts = facts;
        this.roles = roles;
        this.scripting = scripting;
        this.shutdown = shutdown;
        this.endpoints = endpoints;
    }

    /** Returns the sections with the given lower-case names, which may include {@code all} and {@code everything}. */
    String text(Set<String> sections) {
        boolean all = sections.contains("all") || sections.contains("everything");
        if (all || sections.contains("replication")) {
            roles.checkMasterLink();
        }
        wanted = all ? null : sections;
        out.setLength(0);
        section("server", "Server", this::server);
        section("clients", "Clients", this::clients);
        section("memory", "Memory", this::memory);
        section("persistence", "Persistence", this::persistence);
        section("stats", "Stats", this::stats);
        section("replication", "Replication", this::replication);
        section("cpu", "CPU", this::cpu);
        section(wanted != null && wanted.contains("module_list") ? "module_list" : "modules", "Modules", this::modules);
        section("commandstats", "Commandstats", this::commandStats);
        section("errorstats", "Errorstats", this::errorStats);
        section("latencystats", "Latencystats", this::latencyStats);
        section("cluster", "Cluster", this::cluster);
        section("keyspace", "Keyspace", this::keyspace);
        if (wanted == null || wanted.contains("tls")) {
            var tls = TlsInfo.fields(endpoints.encryption(), instance.clock.nowMillis());
            if (!tls.isEmpty()) {
                section("tls", "TLS", () -> tls.forEach(this::field));
            }
        }
        ExtensionInfo.append(out, sections, dataset.extensions);
        return out.toString();
    }

    private void section(String name, String title, Runnable fields) {
        if (wanted != null && !wanted.contains(name)) {
            return;
        }
        if (!out.isEmpty()) {
            out.append("\r\n");
        }
        out.append("# ").append(title).append("\r\n");
        fields.run();
    }

    private void field(String name, long value) {
        out.append(name).append(':').append(value).append("\r\n");
    }

    private void field(String name, String value) {
        out.append(name).append(':').append(value).append("\r\n");
    }

    private void field(String name, Counter counter) {
        field(name, stats.get(counter));
    }

    private void field(String name, boolean value) {
        field(name, value ? 1 : 0);
    }

    private void zeros(String... names) {
        for (String name : names) {
            field(name, 0);
        }
    }

    private void bytes(String name, long bytes) {
        field(name, bytes);
        field(name + "_human", ReadableNumbers.human(bytes));
    }

    // ------------------------------------------------------------------ server

    private void server() {
        ServerConfig config = instance.config;
        long uptimeSeconds = (instance.clock.nowMillis() - instance.clock.startMillis()) / 1000;
        long hz = config.getLong("hz");
        field("redis_version", config.getString(RedisVersion.DIRECTIVE));
        field("server_name", "vedette");
        field("vedette_version", facts.vedetteVersion());
        field("vertx_version", HostDetails.VERTX_VERSION);
        field("java_version", HostDetails.JAVA_VERSION);
        field("redis_git_sha1", BuildCommit.CURRENT.id());
        field("redis_git_dirty", BuildCommit.CURRENT.modified() ? 1 : 0);
        field("redis_build_id", HostDetails.buildId(facts.vedetteVersion()));
        field("redis_mode", config.isSentinel() ? "sentinel" : dataset.keyspace.isBySlot() ? "cluster" : "standalone");
        field("os", HostDetails.OS);
        field("arch_bits", 64);
        field("monotonic_clock", "POSIX clock_gettime");
        field("multiplexing_api", facts.transport());
        field("atomicvar_api", "java-varhandle");
        field("gcc_version", "0.0.0");
        field("process_id", facts.pid());
        boolean supervised = Set.of("systemd", "auto").contains(config.getString("supervised"))
                && System.getenv("NOTIFY_SOCKET") != null;
        field("process_supervised", supervised ? "systemd" : "no");
        field("run_id", instance.runId);
        field("tcp_port", port(config));
        field("server_time_usec", instance.clock.nowMillis() * 1000);
        field("uptime_in_seconds", uptimeSeconds);
        field("uptime_in_days", uptimeSeconds / 86_400);
        field("hz", hz);
        field("configured_hz", hz);
        field("lru_clock", instance.clock.nowMillis() / 1000 & 0xffffff);
        field("executable", facts.executable());
        field("config_file", config.file() == null ? "" : config.file().toString());
        field("io_threads_active", stats.ioThreadsActive());
        if (!config.getString("availability-zone").isEmpty()) {
            field("availability_zone", config.getString("availability-zone").replaceAll("[\r\n]", " "));
        }
        listeners(config);
        field("warm_up", facts.warmUp().get());
        field("started_empty", dataset.replication.startedEmpty());
        if (!dataset.replication.emptyHistoryReplid().isEmpty()) {
            field("empty_history_replid", dataset.replication.emptyHistoryReplid());
            field("empty_history_offset", dataset.replication.emptyHistoryOffset());
        }
        long shutdownMillis = shutdown.millisecondsLeft();
        if (shutdownMillis >= 0) {
            field("shutdown_in_milliseconds", shutdownMillis);
        }
    }

    private void listeners(ServerConfig config) {
        StringBuilder binds = new StringBuilder();
        config.bindAddresses().forEach(address -> binds.append(",bind=").append(address));
        if (config.getLong("port") != 0) {
            field("listener0", "name=tcp" + binds + ",port=" + config.getLong("port"));
        }
        if (!config.getString("unixsocket").isEmpty()) {
            field("listener1", "name=unix,bind=" + config.getString("unixsocket"));
        }
        if (config.getLong("tls-port") != 0) {
            field("listener2", "name=tls" + binds + ",port=" + config.getLong("tls-port"));
        }
    }

    private static long port(ServerConfig config) {
        long port = config.getLong("port");
        return port == 0 ? config.getLong("tls-port") : port;
    }

    // ------------------------------------------------------------------ clients

    private void clients() {
        ClientBytes totals = memoryUse.currentClients();
        ClientCensus census = totals.census;
        field("connected_clients", clients.registry.count() - census.count(State.REPLICA));
        field("cluster_connections", 0);
        field("maxclients", instance.config.getLong("maxclients"));
        field(
                "client_recent_max_input_buffer",
                totals.largest(client -> client.connection().pendingInputBytes()));
        field(
                "client_recent_max_output_buffer",
                totals.largest(client -> client.connection().pendingOutputBytes()
                        + client.replies().length()));
        field("blocked_clients", census.count(State.BLOCKED) + census.count(State.POSTPONED));
        field("tracking_clients", clients.tracking.clients());
        field("pubsub_clients", census.count(State.SUBSCRIBED));
        field("watching_clients", census.count(State.WATCHING));
        field("clients_in_timeout_table", census.count(State.BLOCKED_WITH_DEADLINE));
        field("total_watched_keys", clients.watches.keys());
        field("total_blocking_keys", clients.keyWaits.keys());
        field("total_blocking_keys_on_nokey", clients.keyWaits.keysThatFailOnLoss());
    }

    // ------------------------------------------------------------------ memory

    private void memory() {
        MemoryUse memory = memoryUse;
        MemoryMetrics metrics = MemoryMetrics.of(instance.config, dataset, memoryUse);
        bytes("used_memory", metrics.used());
        bytes("used_memory_rss", metrics.resident());
        bytes("used_memory_peak", metrics.peak());
        field("used_memory_peak_perc", ReadableNumbers.fixed(metrics.peakPercent(), 2) + "%");
        field("used_memory_overhead", metrics.overhead());
        field("used_memory_startup", metrics.startup());
        field("used_memory_dataset", metrics.dataset());
        field("used_memory_dataset_perc", ReadableNumbers.fixed(metrics.datasetPercent(), 2) + "%");
        field("allocator_allocated", metrics.allocated());
        field("allocator_active", metrics.active());
        field("allocator_resident", metrics.held());
        zeros("allocator_muzzy");
        bytes("total_system_memory", MemoryUse.systemBytes());
        scripts();
        bytes("maxmemory", instance.settings().maxMemoryBytes);
        field("maxmemory_policy", instance.settings().maxMemoryPolicy);
        field("allocator_frag_ratio", ReadableNumbers.fixed(metrics.gapRatio(), 2));
        field("allocator_frag_bytes", metrics.gaps());
        field("allocator_rss_ratio", ReadableNumbers.fixed(metrics.heldRatio(), 2));
        field("allocator_rss_bytes", metrics.held() - metrics.active());
        field("rss_overhead_ratio", ReadableNumbers.fixed(metrics.residentRatio(), 2));
        field("rss_overhead_bytes", metrics.resident() - metrics.held());
        field("mem_fragmentation_ratio", ReadableNumbers.fixed(metrics.fragmentationRatio(), 2));
        field("mem_fragmentation_bytes", metrics.wasted());
        field("mem_not_counted_for_evict", memory.notCountedBytes());
        field("mem_replication_backlog", metrics.backlog());
        field("mem_total_replication_buffers", metrics.backlog() + metrics.replicaBuffers());
        field("mem_replication_retained", metrics.retained());
        field("mem_large_values", dataset.keyspace.allocatedBlobBytes());
        field("mem_search_indexes", dataset.extensions.memoryBytes());
        field("mem_search_total", dataset.extensions.heapBytes() + dataset.extensions.offHeapBytes());
        field("search_failed_indexes", dataset.extensions.failedParts());
        field("mem_clients_slaves", metrics.replicaBuffers());
        field("mem_clients_normal", metrics.clients());
        zeros("mem_cluster_links", "mem_aof_buffer");
        field("mem_allocator", "jvm");
        zeros("mem_overhead_db_hashtable_rehashing");
        // Deleted values are not counted; their bytes stay in mem_large_values until they are freed.
        zeros("active_defrag_running", "lazyfree_pending_objects");
        field("lazyfreed_objects", Counter.LAZY_FREED_OBJECTS);
        field("maxmemory_effective", memory.limitBytes());
        long processLimit = memory.bounds().machineBytes();
        field("process_memory_limit", processLimit == Long.MAX_VALUE ? 0 : processLimit);
        field("jvm_heap_used", MemoryUse.heapUsedBytes());
        field("jvm_heap_committed", MemoryUse.heapCommittedBytes());
        field("jvm_heap_max", memory.bounds().heapBytes());
        field("jvm_gc_pauses", GcPauses.count());
        field("jvm_gc_pause_seconds", ReadableNumbers.fixed(GcPauses.totalMillis() / 1000.0, 3));
    }

    private void scripts() {
        long eval = scripting.scriptMemoryBytes();
        long functions = scripting.functionMemoryBytes();
        field("used_memory_lua", eval);
        field("used_memory_vm_eval", eval);
        field("used_memory_lua_human", ReadableNumbers.human(eval));
        field("used_memory_scripts_eval", scripting.scriptBytes());
        field("number_of_cached_scripts", scripting.scriptCount());
        field("number_of_functions", scripting.functionCount());
        field("number_of_libraries", scripting.libraryCount());
        field("used_memory_vm_functions", functions);
        field("used_memory_vm_total", eval + functions);
        field("used_memory_vm_total_human", ReadableNumbers.human(eval + functions));
        field("used_memory_functions", scripting.functionBytes());
        field("used_memory_scripts", scripting.scriptBytes() + scripting.functionBytes());
        field("used_memory_scripts_human", ReadableNumbers.human(scripting.scriptBytes() + scripting.functionBytes()));
    }

    // ------------------------------------------------------------------ persistence

    private void persistence() {
        PersistenceState state = dataset.persistence;
        LoadState.Progress load = state.load.progress();
        long now = instance.clock.nowMillis();
        field("loading", state.load.isBlocking() && !state.load.isAsync());
        field("async_loading", state.load.isAsync());
        field("loading_indexes", dataset.extensions.indexLoad.isInProgress());
        snapshot(state);
        field("rdb_changes_since_last_save", state.dirty());
        field("rdb_bgsave_in_progress", state.isSnapshotInProgress());
        field("rdb_last_save_time", state.lastSaveMillis() / 1000);
        field("rdb_last_bgsave_status", state.bgsave.hasFailed() ? "err" : "ok");
        field("rdb_last_bgsave_time_sec", state.bgsave.lastSeconds());
        field(
                "rdb_current_bgsave_time_sec",
                state.isSnapshotInProgress() ? (now - state.snapshot().startMillis()) / 1000 : -1);
        field("rdb_saves", state.bgsave.runs());
        field("rdb_last_cow_size", state.lastLeftBytes());
        field("rdb_last_load_keys_expired", load.expiredKeys());
        field("rdb_last_load_keys_loaded", load.keys());
        appendOnly();
        zeros("module_fork_in_progress", "module_fork_last_cow_size");
        appendOnlySizes();
        if (state.isLoading()) {
            loading(load, now);
        }
    }

    /**
     * Writes the progress of the current snapshot. The copy-on-write fields show memory that is retained only for the
     * snapshot.
     */
    private void snapshot(PersistenceState state) {
        long left = state.isSnapshotInProgress() ? dataset.keyspace.copyOnWriteBytes() : 0;
        long processed = state.snapshot().writtenKeys().getAsLong();
        long total = state.snapshot().keys();
        field("current_cow_peak", left);
        field("current_cow_size", left);
        zeros("current_cow_size_age");
        field("current_fork_perc", ReadableNumbers.fixed(total == 0 ? 0 : 100.0 * processed / total, 2));
        field("current_save_keys_processed", processed);
        field("current_save_keys_total", total);
    }

    private void appendOnly() {
        AppendOnlyState state = dataset.appendOnly;
        field("aof_enabled", state.isEnabled());
        field("aof_rewrite_in_progress", state.rewrite.isRunning());
        field("aof_rewrite_scheduled", state.rewrite.isScheduled());
        field("aof_last_rewrite_time_sec", state.rewrite.lastSeconds());
        field("aof_current_rewrite_time_sec", state.rewrite.currentSeconds(instance.clock.nowMillis()));
        field("aof_last_bgrewrite_status", state.rewrite.hasFailed() ? "err" : "ok");
        field("aof_rewrites", state.rewrite.runs());
        field("aof_rewrites_consecutive_failures", state.consecutiveFailures());
        field("aof_last_write_status", state.writeError() == null ? "ok" : "err");
        field("aof_last_cow_size", dataset.persistence.lastLeftBytes());
    }

    /** Writes the AOF sizes. As in Redis, they follow the other fields and appear only while the AOF is enabled. */
    private void appendOnlySizes() {
        AppendOnlyState state = dataset.appendOnly;
        if (state.isEnabled()) {
            // The open batch can hold acknowledged writes.
            field("aof_current_size", state.currentBytes() + dataset.changes.batchBytes());
            field("aof_base_size", state.rewrittenBytes());
            field("aof_pending_rewrite", state.rewrite.isScheduled());
            field("aof_buffer_length", state.waitingBytes());
            zeros("aof_pending_bio_fsync");
            field("aof_delayed_fsync", state.delayedSyncs());
            field("aof_write_overdue", state.progress.isLate() ? 1 : 0);
        }
    }

    private void loading(LoadState.Progress load, long now) {
        long read = load.readBytes();
        long total = load.totalBytes();
        long elapsedSeconds = (now - load.startMillis()) / 1000;
        field("loading_start_time", load.startMillis() / 1000);
        field("loading_total_bytes", total);
        field("loading_rdb_used_mem", load.usedMemoryBytes());
        field("loading_loaded_bytes", read);
        field("loading_loaded_perc", ReadableNumbers.fixed(total == 0 ? 0 : 100.0 * read / total, 2));
        field("loading_eta_seconds", elapsedSeconds == 0 ? 1 : elapsedSeconds * Math.max(1, total - read) / (read + 1));
    }

    // ------------------------------------------------------------------ stats

    private void stats() {
        ReplicationState replication = dataset.replication;
        field("total_connections_received", Counter.CONNECTIONS_RECEIVED);
        field("total_commands_processed", Counter.COMMANDS_PROCESSED);
        field("instantaneous_ops_per_sec", stats.commandRate.perSecond());
        field(
                "total_net_input_bytes",
                stats.get(Counter.NET_INPUT_BYTES) + stats.get(Counter.NET_REPLICATION_INPUT_BYTES));
        field(
                "total_net_output_bytes",
                stats.get(Counter.NET_OUTPUT_BYTES) + stats.get(Counter.NET_REPLICATION_OUTPUT_BYTES));
        field("total_net_repl_input_bytes", Counter.NET_REPLICATION_INPUT_BYTES);
        field("total_net_repl_output_bytes", Counter.NET_REPLICATION_OUTPUT_BYTES);
        field("instantaneous_input_kbps", kilobytes(stats.inputRate.perSecond()));
        field("instantaneous_output_kbps", kilobytes(stats.outputRate.perSecond()));
        field("instantaneous_input_repl_kbps", kilobytes(stats.replicationInputRate.perSecond()));
        field("instantaneous_output_repl_kbps", kilobytes(stats.replicationOutputRate.perSecond()));
        field("rejected_connections", Counter.REJECTED_CONNECTIONS);
        SyncCounts counts = replication.counts();
        field("sync_full", counts.full());
        field("sync_partial_ok", counts.partialOk());
        field("sync_partial_err", counts.partialErr());
        if (dataset.replication.isReplica()) {
            linkHistory(dataset.replication.linkHistory);
        }
        field("expired_subkeys", Counter.EXPIRED_FIELDS);
        field("expired_subkeys_active", Counter.ACTIVELY_EXPIRED_FIELDS);
        field("expired_keys", Counter.EXPIRED_KEYS);
        field("expired_keys_active", Counter.ACTIVELY_EXPIRED_KEYS);
        field("expired_stale_perc", "0.00");
        field("expired_time_cap_reached_count", Counter.EXPIRED_TIME_CAP_REACHED);
        field("expire_cycle_cpu_milliseconds", stats.get(Counter.EXPIRE_CYCLE_NANOS) / 1_000_000);
        field("evicted_keys", Counter.EVICTED_KEYS);
        field("evicted_clients", Counter.EVICTED_CLIENTS);
        field("evicted_scripts", Counter.EVICTED_SCRIPTS);
        field("total_eviction_exceeded_time", Counter.EVICTION_EXCEEDED_MILLIS);
        field("current_eviction_exceeded_time", stats.currentEvictionExceededMillis(instance.clock.nowMillis()));
        field("keyspace_hits", Counter.KEYSPACE_HITS);
        field("keyspace_misses", Counter.KEYSPACE_MISSES);
        field("pubsub_channels", clients.pubSub.all(Subscriptions.Kind.CHANNEL).size());
        field("pubsub_patterns", clients.pubSub.all(Subscriptions.Kind.PATTERN).size());
        field(
                "pubsubshard_channels",
                clients.pubSub.all(Subscriptions.Kind.SHARD).size());
        zeros("latest_fork_usec");
        field(
                "total_forks",
                dataset.persistence.bgsave.runs() + dataset.appendOnly.rewrite.runs()); // threads replace Redis's forks
        field("migrate_cached_sockets", otherServers.kept());
        zeros(
                "slave_expires_tracked_keys",
                "active_defrag_hits",
                "active_defrag_misses",
                "active_defrag_key_hits",
                "active_defrag_key_misses",
                "total_active_defrag_time",
                "current_active_defrag_time");
        field("tracking_total_keys", clients.tracking.keys());
        field("tracking_total_items", clients.tracking.items());
        field("tracking_total_prefixes", clients.tracking.prefixes());
        field("unexpected_error_replies", Counter.UNEXPECTED_ERROR_REPLIES);
        field("total_error_replies", Counter.TOTAL_ERROR_REPLIES);
        clients.registry.denials.report((name, count) -> field(name, count.longValue()));
        zeros("dump_payload_sanitizations");
        field("total_reads_processed", Counter.TOTAL_READS_PROCESSED);
        field("total_writes_processed", Counter.TOTAL_WRITES_PROCESSED);
        field("io_threaded_reads_processed", Counter.IO_THREADED_READS);
        field("io_threaded_writes_processed", Counter.IO_THREADED_WRITES);
        field("client_query_buffer_limit_disconnections", Counter.INPUT_LIMIT_DISCONNECTIONS);
        field("client_output_buffer_limit_disconnections", Counter.OUTPUT_LIMIT_DISCONNECTIONS);
        zeros("reply_buffer_shrinks", "reply_buffer_expands");
        eventLoop();
        field("slowlog_length", commandLogs.slow().size());
        for (CommandLog.Entry latest : commandLogs.slow().newest(1)) {
            field("slowlog_last_id", latest.id());
            field("slowlog_last_usec", latest.value());
        }
    }

    /** Only commands are timed, so both durations exclude the time spent on sockets and periodic work. */
    private void eventLoop() {
        long perSecond = stats.iterationRate.perSecond();
        field("eventloop_cycles", Counter.ITERATIONS);
        field("eventloop_duration_sum", stats.get(Counter.COMMAND_NANOS) / 1000);
        field("eventloop_duration_cmd_sum", stats.get(Counter.COMMAND_NANOS) / 1000);
        field("instantaneous_eventloop_cycles_per_sec", perSecond);
        field("instantaneous_eventloop_duration_usec", stats.commandMicrosRate.perSecond() / Math.max(1, perSecond));
    }

    private static String kilobytes(long bytesPerSecond) {
        return ReadableNumbers.fixed(bytesPerSecond / 1024.0, 2);
    }

    // ------------------------------------------------------------------ replication

    private void replication() {
        ReplicationState state = dataset.replication;
        long offset = dataset.changes.offset();
        field("role", state.isReplica() ? "slave" : "master");
        if (state.isReplica()) {
            masterLink(state, offset);
        }
        replicas(state);
        field("master_failover_state", state.failoverState());
        field("master_replid", state.replid());
        field("master_replid2", state.replid2());
        field("master_repl_offset", offset);
        field("second_repl_offset", state.secondOffset());
        boolean backlog = state.backlog().active();
        long first = backlog ? state.backlog().firstByteOffset() : 0;
        field("repl_backlog_active", backlog);
        field("repl_backlog_size", instance.config.getLong("repl-backlog-size"));
        field("repl_backlog_first_byte_offset", first);
        field("repl_backlog_histlen", backlog ? Math.max(0, offset - first + 1) : 0);
        dataset.control.info().forEach(this::field);
        dataset.control
                .site
                .info(instance.clock.nowMillis(), !state.isReplica())
                .forEach(this::field);
        if (state.replacedDataFile() != null) {
            field("replaced_data_file", state.replacedDataFile());
        }
        if (state.replacedDataError() != null) {
            field("replaced_data_error", state.replacedDataError());
        }
        if (state.lostFiles() > 0) {
            field("lost_writes", state.lostWrites());
            field("lost_writes_files", state.lostFiles());
            field("lost_writes_last_file", state.lastLostFile());
        }
    }

    /** Redis 8 has these in the replication section. That section keeps the fields of the version that Vedette reports. */
    private void linkHistory(LinkHistory history) {
        field("master_current_sync_attempts", history.currentAttempts());
        field("master_total_sync_attempts", history.totalAttempts());
        field("total_disconnect_time_sec", history.downMillis(instance.clock.nowMillis()) / 1000);
    }

    private void masterLink(ReplicationState state, long offset) {
        long now = instance.clock.nowMillis();
        boolean up = state.isLinkUp();
        field("master_host", String.valueOf(state.masterHost()));
        field("master_port", state.masterPort());
        field("master_link_status", up ? "up" : "down");
        field("master_last_io_seconds_ago", up ? secondsSince(state.link().lastIoMillis(), now) : -1);
        field("master_sync_in_progress", state.link().state() == LinkState.SYNC);
        field("slave_read_repl_offset", state.isEmptied() ? 1 : Math.max(state.readOffset(), offset));
        field("slave_repl_offset", state.isEmptied() ? 1 : offset);
        if (state.link().state() == LinkState.SYNC) {
            long total = state.link().syncTotalBytes();
            long read = state.link().syncReadBytes();
            field("master_sync_total_bytes", total);
            field("master_sync_read_bytes", read);
            field("master_sync_left_bytes", total - read);
            field("master_sync_perc", ReadableNumbers.fixed(total == 0 ? 0 : 100.0 * read / total, 2));
            field("master_sync_last_io_seconds_ago", secondsSince(state.link().lastIoMillis(), now));
        }
        if (!up) {
            field(
                    "master_link_down_since_seconds",
                    state.linkDownSinceMillis() == 0 ? -1 : secondsSince(state.linkDownSinceMillis(), now));
        }
        // Every Sentinel implementation skips a replica with priority 0.
        field("slave_priority", state.rejectedCommand() == null ? instance.config.getLong("replica-priority") : 0);
        field("slave_read_only", instance.settings().replicaReadOnly);
        field("replica_announced", instance.config.getBool("replica-announced"));
        if (state.rejectedCommand() != null) {
            field("replica_apply_failed", true);
            field("replica_apply_failed_command", state.rejectedCommand());
        }
        if (!state.refusedReplid().isEmpty()) {
            field("master_refused_replid", state.refusedReplid());
        }
        if (state.stoppedReason() != null) {
            field("replica_stopped_reason", state.stoppedReason());
        }
    }

    private void replicas(ReplicationState state) {
        long now = instance.clock.nowMillis();
        if (state.startedEmpty() && !state.refusedReplid().isEmpty()) {
            field("replica_refused_replid", state.refusedReplid());
        }
        field("connected_slaves", state.replicas().size());
        if (instance.settings().minReplicasToWrite > 0 && instance.settings().minReplicasMaxLagMillis > 0) {
            field("min_slaves_good_slaves", state.goodReplicas(now, instance.settings().minReplicasMaxLagMillis));
        }
        int number = 0;
        for (ReplicaProgress replica : state.replicas().values()) {
            boolean online = replica.status() == ReplicaStatus.ONLINE;
            out.append("slave").append(number++);
            out.append(":ip=").append(replica.host());
            out.append(",port=").append(replica.port());
            out.append(",state=").append(replica.status().name().toLowerCase(Locale.ROOT));
            out.append(",offset=").append(replica.ackOffset());
            out.append(",lag=").append(online ? secondsSince(replica.ackMillis(), now) : 0);
            out.append("\r\n");
        }
    }

    private static long secondsSince(long millis, long nowMillis) {
        return Math.max(0, nowMillis / 1000 - millis / 1000);
    }

    // ------------------------------------------------------------------ cpu

    private void cpu() {
        HostDetails.CpuTimes process = HostDetails.processCpu();
        HostDetails.CpuTimes thread = HostDetails.threadCpu();
        field("used_cpu_sys", seconds(process.systemTicks()));
        field("used_cpu_user", seconds(process.userTicks()));
        field("used_cpu_sys_children", seconds(process.childSystemTicks()));
        field("used_cpu_user_children", seconds(process.childUserTicks()));
        field("used_cpu_sys_main_thread", seconds(thread.systemTicks()));
        field("used_cpu_user_main_thread", seconds(thread.userTicks()));
    }

    private static String seconds(long ticks) {
        return ReadableNumbers.fixed(ticks / 100.0, 6);
    }

    // ------------------------------------------------------------------ commands and errors

    private void modules() {
        for (Extension module : InstalledExtensions.modules()) {
            field(
                    "module",
                    "name=" + module.name() + ",ver=" + module.version()
                            + ",api=1,filters=0,usedby=[],using=[],options=[]");
        }
    }

    private void commandStats() {
        for (Command command : commands.declared()) {
            Command.Stats.Totals stats = command.stats.totals();
            if (stats.calls() != 0 || stats.failed() != 0 || stats.rejected() != 0) {
                out.append("cmdstat_").append(safe(command.fullName()));
                out.append(":calls=").append(stats.calls());
                out.append(",usec=").append(stats.microseconds());
                out.append(",usec_per_call=");
                out.append(ReadableNumbers.fixed(
                        stats.calls() == 0 ? 0 : (double) stats.microseconds() / stats.calls(), 2));
                out.append(",rejected_calls=").append(stats.rejected());
                out.append(",failed_calls=").append(stats.failed());
                out.append("\r\n");
            }
        }
    }

    private void errorStats() {
        stats.forEachError((code, count) -> out.append("errorstat_")
                .append(safe(code))
                .append(":count=")
                .append(count)
                .append("\r\n"));
    }

    private void latencyStats() {
        if (!instance.settings().latencyTracking) {
            return;
        }
        List<Double> percentiles = instance.config.latencyPercentiles();
        for (Command command : commands.declared()) {
            LatencyHistogram histogram = command.stats.latency();
            if (histogram != null) {
                out.append("latency_percentiles_usec_").append(safe(command.fullName()));
                char separator = ':';
                for (double percentile : percentiles) {
                    out.append(separator)
                            .append('p')
                            .append(ReadableNumbers.shortest(percentile))
                            .append('=');
                    out.append(ReadableNumbers.fixed(histogram.percentileNanos(percentile) / 1000.0, 3));
                    separator = ',';
                }
                out.append(percentiles.isEmpty() ? ":\r\n" : "\r\n");
            }
        }
    }

    /** Replaces INFO's field and line separators in a name with underscores. */
    private static String safe(String name) {
        return name.replace('#', '_').replace(':', '_').replace('\n', '_').replace('\r', '_');
    }

    private void cluster() {
        field("cluster_enabled", dataset.keyspace.isBySlot() ? 1 : 0);
        dataset.control.clusterInfo().forEach((name, value) -> field(name, value.toString()));
    }

    // ------------------------------------------------------------------ keyspace

    private static final int TTL_SAMPLES = 24;

    private void keyspace() {
        for (int i = 0; i < dataset.keyspace.databaseCount(); i++) {
            Database database = dataset.keyspace.database(i);
            if (database.visibleSize() > 0) {
                out.append("db").append(i);
                out.append(":keys=").append(database.visibleSize());
                out.append(",expires=").append(database.visibleTtlCount());
                out.append(",avg_ttl=").append(averageTtlMillis(database));
                out.append(",subexpiry=").append(database.fieldTtlKeyCount());
                out.append("\r\n");
            }
        }
    }

    /** Estimates the average TTL from a few adjacent entries at a random position. */
    private static long averageTtlMillis(Database database) {
        long now = database.keyspace().nowMillis();
        LongSummaryStatistics left = new LongSummaryStatistics();
        database.sample(
                ThreadLocalRandom.current(),
                TTL_SAMPLES,
                true,
                entry -> left.accept(Math.max(0, Entries.expireAt(entry) - now)));
        return (long) left.getAverage();
    }
}

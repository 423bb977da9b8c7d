package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.platform.heap.HeapCompaction;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.memory.MemoryUse;
import dev.vedette.store.state.reply.Replies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** MEMORY and its subcommands. */
public final class MemoryCommands {

    private static final String GROUP = "server";
    private static final String NONDETERMINISTIC = "nondeterministic_output";
    private static final String ALL_SHARDS = "request_policy:all_shards";
    private static final String ALL_SUCCEEDED = "response_policy:all_succeeded";
    private static final String SPECIAL = "response_policy:special";

    private final ServerConfig config;
    private final Dataset dataset;
    private final ClientRegistry registry;
    private final MemoryUse memoryUse;
    private final Scripting scripting;
    private final Executor background;
    private final AtomicBoolean purging = new AtomicBoolean();

    /**
     * Creates the commands.
     *
     * @param scripting supplies the sizes of the script caches
     * @param background runs tasks off the event loop
     */
    public MemoryCommands(
            ServerConfig config,
            Dataset dataset,
            ClientRegistry registry,
            MemoryUse memoryUse,
            Scripting scripting,
            Executor background) {
        this.config = config;
        this.dataset = dataset;
        this.registry = registry;
        this.memoryUse = memoryUse;
        this.scripting = scripting;
        this.background = background;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(memory());
    }

    private static Command sub(String name, String summary, String since, int arity, Command.Handler handler) {
        return command(name, summary).since(since).group(GROUP).arity(arity).runs(handler);
    }

    private Command memory() {
        String since = "4.0.0";
        return command("memory", "Reports memory usage. See the subcommands.")
                .since(since)
                .complexity("Depends on the subcommand.")
                .group(GROUP)
                .arity(-2)
                .sub(
                        sub(
                                        "doctor",
                                        "Reports memory problems and suggests remedies.",
                                        since,
                                        2,
                                        call -> text(call, MemoryReport.advice(config, dataset, registry, memoryUse)))
                                .tips(NONDETERMINISTIC, ALL_SHARDS, SPECIAL),
                        sub(
                                        "malloc-stats",
                                        "Reports Java heap statistics.",
                                        since,
                                        2,
                                        call -> text(call, MemoryReport.heap()))
                                .tips(NONDETERMINISTIC, ALL_SHARDS, SPECIAL),
                        sub("purge", "Runs a GC to return unused memory to the OS.", since, 2, this::purge)
                                .complexity("O(1); the GC runs in the background.")
                                .tips(ALL_SHARDS, ALL_SUCCEEDED),
                        sub("stats", "Returns a breakdown of memory usage.", since, 2, this::memoryStats)
                                .tips(NONDETERMINISTIC, ALL_SHARDS, SPECIAL),
                        sub(
                                        "usage",
                                        "Estimates the memory used by a key and its value.",
                                        since,
                                        -3,
                                        MemoryCommands::memoryUsage)
                                .flags(READONLY)
                                .keys(at(2, PROBE)),
                        Help.of(
                                "memory",
                                since,
                                "DOCTOR",
                                "    Report memory problems and suggest remedies.",
                                "MALLOC-STATS",
                                "    Show Java heap statistics.",
                                "PURGE",
                                "    Run a GC to return unused memory to the OS.",
                                "STATS",
                                "    Show a breakdown of memory usage.",
                                "USAGE <key> [SAMPLES <count>]",
                                "    Estimate the bytes used by a key and its value."));
    }

    private static void memoryUsage(Call call) {
        for (int i = 3; i < call.argc(); i += 2) {
            if (!call.args().is(i, "samples") || i + 1 == call.argc()) {
                call.fail(Errors.SYNTAX);
                return;
            }
            long samples = call.integerArg(i + 1);
            if (!call.failed() && samples < 0) {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return;
            }
        }
        Object entry = call.db()
                .peekRaw(
                        call.args().array(2), call.args().offset(2), call.args().length(2));
        if (entry == null) {
            call.out().nil();
        } else {
            call.out().integer(Entries.memoryBytes(entry));
        }
    }

    private static void text(Call call, String text) {
        call.out().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Starts a GC off the event loop, because the calling thread blocks until the whole heap has been collected. */
    private void purge(Call call) {
        if (purging.compareAndSet(false, true)) {
            background.execute(() -> {
                HeapCompaction.purge();
                purging.set(false);
            });
        }
        call.out().ok();
    }

    private void memoryStats(Call call) {
        MemoryMetrics metrics = MemoryMetrics.of(config, dataset, memoryUse);
        Fields fields = new Fields(call.out());
        fields.integer("peak.allocated", metrics.peak());
        fields.integer("total.allocated", metrics.used());
        fields.integer("startup.allocated", metrics.startup());
        fields.integer("replication.backlog", metrics.backlog());
        fields.integer("clients.slaves", metrics.replicaBuffers());
        fields.integer("clients.normal", metrics.clients());
        fields.integer("cluster.links", 0);
        fields.integer("aof.buffer", 0);
        fields.integer("lua.caches", scripting.scriptBytes());
        fields.integer("functions.caches", scripting.functionBytes());
        for (int i = 0; i < call.keyspace().databaseCount(); i++) {
            database(fields, call.db(i));
        }
        long keys = call.keyspace().size();
        fields.integer("overhead.total", metrics.overhead());
        fields.integer("keys.count", keys);
        fields.integer("keys.bytes-per-key", keys == 0 ? 0 : Math.max(1, metrics.used() - metrics.startup()) / keys);
        fields.integer("dataset.bytes", metrics.dataset());
        fields.number("dataset.percentage", metrics.datasetPercent());
        fields.number("peak.percentage", metrics.peakPercent());
        fields.integer("allocator.allocated", metrics.allocated());
        fields.integer("allocator.active", metrics.active());
        fields.integer("allocator.resident", metrics.held());
        fields.number("allocator-fragmentation.ratio", metrics.gapRatio());
        fields.integer("allocator-fragmentation.bytes", metrics.gaps());
        fields.number("allocator-rss.ratio", metrics.heldRatio());
        fields.integer("allocator-rss.bytes", metrics.held() - metrics.active());
        fields.number("rss-overhead.ratio", metrics.residentRatio());
        fields.integer("rss-overhead.bytes", metrics.resident() - metrics.held());
        fields.number("fragmentation", metrics.fragmentationRatio());
        fields.integer("fragmentation.bytes", metrics.wasted());
        fields.close();
    }

    private static void database(Fields fields, Database database) {
        if (database.size() > 0) {
            fields.name("db." + database.number());
            fields.out.map(3);
            fields.out.field("overhead.hashtable.main", database.tableBytes());
            fields.out.field("overhead.hashtable.expires", 8 * database.ttlCount());
            fields.out.field("overhead.hashtable.slot-to-keys", 0);
        }
    }

    /** Writes a map whose size is not known in advance. */
    private static final class Fields {
        private final Replies out;
        private final int mark;
        private int pairs;

        Fields(Replies out) {
            this.out = out;
            this.mark = out.open();
        }

        void name(String name) {
            out.bulk(name);
            pairs++;
        }

        void integer(String name, long value) {
            name(name);
            out.integer(value);
        }

        void number(String name, double value) {
            name(name);
            out.dbl(value);
        }

        void close() {
            out.closeMap(mark, pairs);
        }
    }
}

package dev.vedette.store.sharding.migration;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.store.sharding.migration.MigrationRequests.require;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.sharding.migration.MigrationRequests.Invalid;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.Shard;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The CLUSTER subcommands for atomic slot migration: Valkey's, Redis's, and the one that a source sends to its target. */
public final class MigrationCommands {

    private static final long COMMIT_MILLIS_MAX = 15_000;
    private static final int BEGIN_ATTEMPTS_MAX = 10;

    @FunctionalInterface
    private interface Handler {
        void run(MigrationCommands commands, Call call) throws Invalid;
    }

    private final SlotMigrations migrations;
    private final MigrationHost host;

    private MigrationCommands(SlotMigrations migrations) {
        this.migrations = migrations;
        host = migrations.host;
    }

    /** @param migrations null outside cluster mode */
    public static List<Command> subcommands(@Nullable SlotMigrations migrations) {
        MigrationCommands on = migrations == null ? null : new MigrationCommands(migrations);
        return List.of(
                declare("migrateslots", -4, "Moves slots to other masters atomically.", on, MigrationCommands::migrate)
                        .since("9.0.0")
                        .flags(STALE),
                declare(
                                "getslotmigrations",
                                2,
                                "Lists current and recent slot migrations.",
                                on,
                                MigrationCommands::list)
                        .since("9.0.0")
                        .flags(STALE),
                declare(
                                "cancelslotmigrations",
                                2,
                                "Aborts this node's slot exports.",
                                on,
                                MigrationCommands::cancelExports)
                        .since("9.0.0")
                        .flags(STALE),
                declare(
                                "migration",
                                -4,
                                "Starts, lists or aborts atomic slot imports.",
                                on,
                                MigrationCommands::migration)
                        .since("8.4.0")
                        .flags(STALE),
                declare(
                                "importslots",
                                -4,
                                "Internal: carries a slot migration's data.",
                                on,
                                MigrationCommands::importSlots)
                        .since("7.0.0")
                        .flags(WRITE, DENYOOM));
    }

    private static Command declare(
            String name, int arity, String summary, @Nullable MigrationCommands on, Handler handler) {
        return Command.command(name, summary)
                .group("cluster")
                .complexity("O(N) for N slots or migrations.")
                .arity(arity)
                .flags(ADMIN, NO_ASYNC_LOADING)
                .runs(call -> {
                    try {
                        if (on == null) {
                            throw new Invalid("ERR This instance has cluster support disabled");
                        }
                        handler.run(on, call);
                    } catch (Invalid invalid) {
                        call.fail(String.valueOf(invalid.getMessage()));
                    }
                });
    }

    private void migrate(Call call) throws Invalid {
        Shard own = leadingShard(call);
        List<Migration> requested = MigrationRequests.exports(call.args(), map(), own);
        begin(call, requested, Replies::ok);
    }

    private void list(Call call) {
        List<MigrationTask> tasks = migrations.tasks();
        call.out().array(tasks.size());
        tasks.forEach(task -> TaskReplies.asValkey(call.out(), task));
    }

    private void cancelExports(Call call) throws Invalid {
        List<MigrationTask> running = migrations.tasks().stream()
                .filter(task -> task.export && task.result() == null)
                .toList();
        require(!running.isEmpty(), "ERR No migrations ongoing");
        cancel(call, running, Replies::ok);
    }

    private void migration(Call call) throws Invalid {
        Args args = call.args();
        if (args.is(2, "import")) {
            Shard own = leadingShard(call);
            Migration requested = MigrationRequests.importing(args, map(), own);
            begin(call, List.of(requested), out -> out.bulk(requested.id()));
        } else if (args.is(2, "status")) {
            List<MigrationTask> tasks = selected(args);
            call.out().array(tasks.size());
            tasks.forEach(task -> TaskReplies.asRedis(call.out(), task));
        } else {
            require(args.is(2, "cancel"), "ERR unknown argument");
            List<MigrationTask> running = selected(args).stream()
                    .filter(task -> task.result() == null)
                    .toList();
            cancel(
                    call,
                    running,
                    out -> out.integer(running.stream()
                            .filter(task -> task.result() != MigrationTask.Result.COMMITTED)
                            .count()));
        }
    }

    /** Returns the tasks that {@code ALL} or {@code ID id} selects. */
    private List<MigrationTask> selected(Args args) throws Invalid {
        boolean all = args.is(3, "all");
        require(all || args.is(3, "id"), "ERR unknown argument");
        require(args.count() == (all ? 4 : 5), Errors.arity("cluster|migration"));
        return migrations.tasks().stream()
                .filter(task -> all || task.migration.id().equals(args.text(4)))
                .toList();
    }

    private void importSlots(Call call) throws Invalid {
        Args args = call.args();
        SlotImport slotImport = migrations.importOf(args.text(2));
        if (slotImport == null) {
            throw new Invalid("ERR This node is not the target of such a migration in progress");
        }
        requireMayBlock(call);
        require(args.count() == (args.is(3, "data") ? 5 : 4), Errors.SYNTAX);
        switch (args.text(3).toLowerCase(Locale.ROOT)) {
            case "open" -> slotImport.open(call);
            case "data" -> slotImport.data(call, args.bytes(4));
            case "settle" -> slotImport.settle(call);
            case "finish" -> slotImport.finish(call);
            default -> throw new Invalid(Errors.SYNTAX);
        }
    }

    /** Replies when all migrations are in the map. Begins none if the local map refuses one. */
    private void begin(Call call, List<Migration> requested, Consumer<Replies> success) throws Invalid {
        for (Migration migration : requested) {
            Outcome outcome = MapRules.apply(map(), beginning(migration));
            require(outcome.accepted(), "ERR " + outcome.refusal());
        }
        DeferredCall reply = deferUntilCommit(call);
        submit(requested, 1, refusal -> reply.complete(refusal == null ? null : "ERR " + refusal, success));
    }

    private static DeferredCall deferUntilCommit(Call call) {
        DeferredCall reply = new DeferredCall(call, DeferredCall.Work.ADMIN);
        reply.failAt(
                call.wallMillis() + COMMIT_MILLIS_MAX,
                "CLUSTERDOWN The change was not committed in time. Check that a majority of the voters is"
                        + " reachable; the change may still take effect.");
        call.waitFor(reply);
        return reply;
    }

    /** Begin names the versions of both shards, so it is computed again if one of them has changed for another reason. */
    private void submit(List<Migration> remaining, int attempt, Consumer<@Nullable String> done) {
        if (remaining.isEmpty()) {
            done.accept(null);
            return;
        }
        MapChange change = beginning(remaining.getFirst());
        host.agent()
                .submit(
                        change,
                        refusal -> host.soon(() -> {
                            if (refusal == null) {
                                submit(remaining.subList(1, remaining.size()), 1, done);
                            } else if (attempt < BEGIN_ATTEMPTS_MAX
                                    && host.isLeading()
                                    && !beginning(remaining.getFirst()).equals(change)) {
                                submit(remaining, attempt + 1, done);
                            } else {
                                done.accept(refusal);
                            }
                        }));
    }

    private MapChange beginning(Migration migration) {
        return new MapChange.BeginMigration(
                migration, version(migration.sourceShardId()), version(migration.targetShardId()));
    }

    private long version(String shardId) {
        Shard shard = map().shards().get(shardId);
        return shard == null ? 0 : shard.version();
    }

    /** Replies when all the migrations have ended. */
    private void cancel(Call call, List<MigrationTask> running, Consumer<Replies> success) throws Invalid {
        if (running.isEmpty()) {
            success.accept(call.out());
            return;
        }
        requireMayBlock(call);
        DeferredCall reply = deferUntilCommit(call);
        for (MigrationTask task : running) {
            task.onEnd(() -> {
                if (running.stream().allMatch(other -> other.result() != null)) {
                    host.soon(() -> reply.complete(null, success));
                }
            });
        }
        running.forEach(migrations::cancel);
    }

    private Shard leadingShard(Call call) throws Invalid {
        requireMayBlock(call);
        require(!host.instance().config.isShardOfNode(), ClusterState.PLACED_BY_VOTERS);
        require(host.isLeading(), "ERR Slot migration can only be used on primary nodes.");
        return Objects.requireNonNull(host.agent().state().shard());
    }

    private static void requireMayBlock(Call call) throws Invalid {
        require(call.mayBlock(), "ERR This command cannot run inside a transaction or a script");
    }

    private ClusterMap map() {
        return Objects.requireNonNull(host.agent().map());
    }
}

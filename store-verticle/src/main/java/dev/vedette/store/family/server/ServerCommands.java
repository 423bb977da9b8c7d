package dev.vedette.store.family.server;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.COUNTS_OWN_DATA;
import static dev.vedette.commands.CommandFlag.EMPTIES_NODE;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.DatabaseUse;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Database;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.wire.resp.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** DBSIZE, FLUSHDB, FLUSHALL, SWAPDB, TIME and LOLWUT. */
public final class ServerCommands {

    private static final String GROUP = "server";

    private final Dataset dataset;
    private final ClientState clients;
    private final LongConsumer beforeFlush;
    private final Runnable afterFlushAll;
    private final Consumer<Call> afterIndexFlush;

    /** {@code beforeFlush} receives the number of keys to be deleted. {@code afterFlushAll} runs after FLUSHALL has emptied all databases. */
    public ServerCommands(
            Dataset dataset,
            ClientState clients,
            LongConsumer beforeFlush,
            Runnable afterFlushAll,
            Consumer<Call> afterIndexFlush) {
        this.beforeFlush = beforeFlush;
        this.dataset = dataset;
        this.clients = clients;
        this.afterFlushAll = afterFlushAll;
        this.afterIndexFlush = afterIndexFlush;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                command("dbsize", "Counts the keys of the selected database.")
                        .group(GROUP)
                        .arity(1)
                        .flags(READONLY, FAST, COUNTS_OWN_DATA)
                        .acl(KEYSPACE)
                        .tips("request_policy:all_shards", "response_policy:agg_sum")
                        .runs(call -> call.out().integer(call.db().visibleSize())),
                command("flushdb", "Empties the selected database.")
                        .complexity("O(N) for N keys in the database.")
                        .group(GROUP)
                        .arity(-1)
                        .flags(WRITE)
                        .acl(KEYSPACE, DANGEROUS)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .runs(this::flushDb),
                command("flushall", "Empties every database.")
                        .complexity("O(N) for N keys in all databases.")
                        .group(GROUP)
                        .arity(-1)
                        .flags(WRITE, EMPTIES_NODE)
                        .acl(KEYSPACE, DANGEROUS)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .databases(DatabaseUse.ALL)
                        .runs(this::flushAll),
                command("swapdb", "Swaps the contents of two databases.")
                        .since("4.0.0")
                        .complexity("O(N) for N clients that watch or are blocked on keys of either database.")
                        .group(GROUP)
                        .arity(3)
                        .flags(WRITE, FAST)
                        .acl(KEYSPACE, DANGEROUS)
                        .databases(DatabaseUse.at(1, 2))
                        .runs(this::swapDb),
                command("time", "Returns the server's current Unix time.")
                        .since("2.6.0")
                        .group(GROUP)
                        .arity(1)
                        .flags(LOADING, STALE, FAST)
                        .tips("nondeterministic_output")
                        .runs(ServerCommands::time),
                command("lolwut", "Draws a picture and shows the version.")
                        .since("5.0.0")
                        .complexity("")
                        .group(GROUP)
                        .arity(-1)
                        .flags(READONLY, FAST)
                        .runs(ServerCommands::lolwut));
    }

    // ------------------------------------------------------------------ FLUSHDB, FLUSHALL and SWAPDB

    private void flushDb(Call call) {
        if (rejectInvalidFlushMode(call)) {
            return;
        }
        beforeFlush.accept(call.db().size());
        call.addChanges(empty(call, call.db()));
        call.propagation().force();
        call.out().ok();
    }

    private void flushAll(Call call) {
        if (rejectInvalidFlushMode(call)) {
            return;
        }
        beforeFlush.accept(call.keyspace().size());
        for (int i = 0; i < call.keyspace().databaseCount(); i++) {
            dataset.persistence.countChanges(empty(call, call.db(i))); // count before the save below
        }
        call.propagation().force();
        afterFlushAll.run();
        call.out().ok();
    }

    /**
     * Validates the SYNC or ASYNC option and replies with an error if it is invalid. The mode only affects INFO's
     * counters, because a flush never frees entries one by one.
     */
    private static boolean rejectInvalidFlushMode(Call call) {
        boolean valid = call.argc() == 1
                || call.argc() == 2 && (call.args().is(1, "sync") || call.args().is(1, "async"));
        if (!valid) {
            call.fail(Errors.SYNTAX);
        }
        return !valid;
    }

    private long empty(Call call, Database database) {
        long removed = database.size();
        boolean lazily = call.argc() == 1
                ? call.settings().lazyfreeLazyUserFlush
                : call.args().is(1, "async");
        call.stats().add(Counter.LAZY_FREED_OBJECTS, lazily ? removed : 0);
        dataset.keyChanges.emptied(database);
        database.clear();
        if (database.number() == 0) {
            call.addChanges(dataset.extensions.definitions().size());
            dataset.extensions.flushed();
            afterIndexFlush.accept(call);
        }
        return removed;
    }

    private void swapDb(Call call) {
        if (call.inClusterMode()) {
            call.fail("ERR SWAPDB is not allowed in cluster mode");
            return;
        }
        int a = databaseArg(call, 1, "ERR invalid first DB index");
        int b = call.failed() ? 0 : databaseArg(call, 2, "ERR invalid second DB index");
        if (call.failed()) {
            return;
        }
        int count = call.keyspace().databaseCount();
        if (a < 0 || b < 0 || a >= count || b >= count) {
            call.fail("ERR DB index is out of range");
            return;
        }
        if (a != b) {
            clients.watches.databaseChanged(call.db(a), call.db(b));
            clients.watches.databaseChanged(call.db(b), call.db(a));
            call.keyspace().swap(a, b);
            if (a == 0 || b == 0) {
                dataset.extensions.swapped();
            }
            clients.keyWaits.databaseChanged(a);
            clients.keyWaits.databaseChanged(b);
        }
        call.addChanges(1);
        call.out().ok();
    }

    private static int databaseArg(Call call, int arg, String error) {
        return (int) call.integerArg(arg, Integer.MIN_VALUE, Integer.MAX_VALUE, error);
    }

    // ------------------------------------------------------------------ TIME and LOLWUT

    private static void time(Call call) {
        Instant now =
                call.dispatcher().scripts().time().plusMillis(call.keyspace().clockOffsetMillis());
        call.out().array(2);
        call.out().bulkInteger(now.getEpochSecond());
        call.out().bulkInteger(now.getNano() / 1000);
    }

    private static void lolwut(Call call) {
        String text = Vedette.PICTURE + "\nRedis ver. " + RedisVersion.TEXT + "\n";
        call.out().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    /** LOLWUT's picture: a vedette, the mounted sentry that the project is named after. */
    private static final class Vedette {
        static final String PICTURE = """
                                 |>
                                 |
                          ___    |
                         (o_o)   |
                     ,   /|_|\\__/|
                  __/ \\__/ |  \\  |
                 /  `      | _/--'---.
                (_,--.     |/         )~~
                      \\              /
                       |  |-----|  |
                       |  |     |  |
                _______|__|_____|__|_______
                """;
    }
}

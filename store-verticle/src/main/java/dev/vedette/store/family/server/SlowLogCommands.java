package dev.vedette.store.family.server;

import static dev.vedette.store.command.Command.command;
import static dev.vedette.store.command.CommandFlag.ADMIN;
import static dev.vedette.store.command.CommandFlag.LOADING;
import static dev.vedette.store.command.CommandFlag.STALE;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.session.Replies;
import dev.vedette.store.stats.SlowLog;
import java.util.List;

/** SLOWLOG and its subcommands. */
public final class SlowLogCommands {

    private static final String GROUP = "server";
    private static final String NONDETERMINISTIC = "nondeterministic_output";
    private static final String ALL_NODES = "request_policy:all_nodes";
    private static final String ALL_SUCCEEDED = "response_policy:all_succeeded";

    private final SlowLog slowLog;

    public SlowLogCommands(SlowLog slowLog) {
        this.slowLog = slowLog;
    }

    public List<Command> family() {
        return List.of(slowlog());
    }

    private static Command sub(String name, String summary, String since, int arity, Command.Handler handler) {
        return command(name, summary).since(since).group(GROUP).arity(arity).runs(handler);
    }

    private Command slowlog() {
        String since = "2.2.12";
        return command("slowlog", "Reads and clears the slow log. See the subcommands.")
                .since(since)
                .complexity("Depends on the subcommand.")
                .group(GROUP)
                .arity(-2)
                .sub(
                        sub("get", "Returns the newest slow log entries.", since, -2, this::slowlogGet)
                                .complexity("O(N) for N entries shown.")
                                .flags(ADMIN, LOADING, STALE)
                                .tips(ALL_NODES, NONDETERMINISTIC),
                        sub(
                                        "len",
                                        "Counts the slow log entries.",
                                        since,
                                        2,
                                        call -> call.out().integer(slowLog.size()))
                                .flags(ADMIN, LOADING, STALE)
                                .tips(ALL_NODES, "response_policy:agg_sum", NONDETERMINISTIC),
                        sub("reset", "Clears the slow log.", since, 2, this::slowlogReset)
                                .complexity("O(N) for N entries.")
                                .flags(ADMIN, LOADING, STALE)
                                .tips(ALL_NODES, ALL_SUCCEEDED),
                        Help.of(
                                "slowlog",
                                "6.2.0",
                                "GET [<count>]",
                                "    Show the newest <count> entries (default: 10; -1 for all). Each entry has an ID,",
                                "    a timestamp, the duration in microseconds, the arguments, and the client's address and name.",
                                "LEN",
                                "    Count the entries.",
                                "RESET",
                                "    Delete all entries."));
    }

    private void slowlogGet(Call call) {
        if (call.argc() > 3) {
            call.fail("ERR unknown subcommand or wrong number of arguments for '"
                    + call.args().text(1) + "'. Try SLOWLOG HELP.");
            return;
        }
        long count = 10;
        if (call.argc() == 3) {
            count = call.integerArg(2, -1, Long.MAX_VALUE, "ERR count should be greater than or equal to -1");
            if (call.failed()) {
                return;
            }
        }
        List<SlowLog.Slow> entries = slowLog.newest(count == -1 ? Long.MAX_VALUE : count);
        Replies out = call.out();
        out.array(entries.size());
        for (SlowLog.Slow entry : entries) {
            out.array(6);
            out.integer(entry.id());
            out.integer(entry.timeSeconds());
            out.integer(entry.micros());
            out.array(entry.words().size());
            entry.words().forEach(out::bulk);
            out.bulk(entry.clientAddress());
            out.bulk(entry.clientName());
        }
    }

    private void slowlogReset(Call call) {
        slowLog.clear();
        call.out().ok();
    }
}

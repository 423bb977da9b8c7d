package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.stats.CommandLog;
import dev.vedette.store.state.stats.CommandLogs;
import java.util.List;
import java.util.function.BiConsumer;

/** SLOWLOG, and Valkey's COMMANDLOG, which also logs large requests and replies. */
public final class CommandLogCommands {

    private static final String NONDETERMINISTIC = "nondeterministic_output";
    private static final String ALL_NODES = "request_policy:all_nodes";

    private final CommandLogs logs;

    public CommandLogCommands(CommandLogs logs) {
        this.logs = logs;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                declare(
                                "slowlog",
                                "2.2.12",
                                "Reads and clears the slow log. See the subcommands.",
                                -2,
                                2,
                                action -> call -> action.accept(call, logs.slow()))
                        .sub(Help.of(
                                "slowlog",
                                "6.2.0",
                                "GET [<count>]",
                                "    Show the newest <count> entries (default: 10; -1 for all). Each entry has an ID,",
                                "    a timestamp, the duration in microseconds, the arguments, and the client's address and name.",
                                "LEN",
                                "    Count the entries.",
                                "RESET",
                                "    Delete all entries.")),
                declare(
                                "commandlog",
                                "8.1.0",
                                "Reads and clears the logs of slow and large commands. See the subcommands.",
                                4,
                                3,
                                action -> call -> withNamedLog(call, action))
                        .sub(Help.of(
                                "commandlog",
                                "8.1.0",
                                "GET <count> (SLOW|LARGE-REQUEST|LARGE-REPLY)",
                                "    Show a log's newest <count> entries (-1 for all). Each entry has an ID, a timestamp,",
                                "    the microseconds or bytes, the arguments, and the client's address and name.",
                                "LEN (SLOW|LARGE-REQUEST|LARGE-REPLY)",
                                "    Count a log's entries.",
                                "RESET (SLOW|LARGE-REQUEST|LARGE-REPLY)",
                                "    Delete a log's entries.")));
    }

    /** Turns an action on a log into a handler that first selects the log. */
    private interface LogSelector {
        Command.Handler of(BiConsumer<Call, CommandLog> action);
    }

    private static Command declare(
            String name, String since, String summary, int getArity, int arity, LogSelector log) {
        return command(name, summary)
                .since(since)
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .sub(
                        sub("get", "Returns the log's newest entries.", since, getArity)
                                .complexity("O(N) for N entries shown.")
                                .tips(ALL_NODES, NONDETERMINISTIC)
                                .runs(log.of(CommandLogCommands::get)),
                        sub("len", "Counts the log's entries.", since, arity)
                                .tips(ALL_NODES, "response_policy:agg_sum", NONDETERMINISTIC)
                                .runs(log.of((call, entries) -> call.out().integer(entries.size()))),
                        sub("reset", "Clears the log.", since, arity)
                                .complexity("O(N) for N entries.")
                                .tips(ALL_NODES, "response_policy:all_succeeded")
                                .runs(log.of(CommandLogCommands::reset)));
    }

    private static Command sub(String name, String summary, String since, int arity) {
        return command(name, summary).since(since).group("server").arity(arity).flags(ADMIN, LOADING, STALE);
    }

    private void withNamedLog(Call call, BiConsumer<Call, CommandLog> action) {
        int last = call.argc() - 1;
        if (call.args().is(last, "slow")) {
            action.accept(call, logs.slow());
        } else if (call.args().is(last, "large-request")) {
            action.accept(call, logs.largeRequests());
        } else if (call.args().is(last, "large-reply")) {
            action.accept(call, logs.largeReplies());
        } else {
            call.fail("ERR type should be one of the following: slow, large-request, large-reply");
        }
    }

    private static void get(Call call, CommandLog log) {
        if (call.argc() > 3 && call.command().arity() < 0) {
            call.fail(Errors.subcommandSyntax("SLOWLOG", call.args().text(1)));
            return;
        }
        long count = call.argc() == 2
                ? 10
                : call.integerArg(2, -1, Long.MAX_VALUE, "ERR count should be greater than or equal to -1");
        if (call.failed()) {
            return;
        }
        List<CommandLog.Entry> entries = log.newest(count == -1 ? Long.MAX_VALUE : count);
        Replies out = call.out();
        out.array(entries.size());
        for (CommandLog.Entry entry : entries) {
            out.array(6);
            out.integer(entry.id());
            out.integer(entry.timeSeconds());
            out.integer(entry.value());
            out.array(entry.arguments().size());
            entry.arguments().forEach(out::bulk);
            out.bulk(entry.clientAddress());
            out.bulk(entry.clientName());
        }
    }

    private static void reset(Call call, CommandLog log) {
        log.clear();
        call.out().ok();
    }
}

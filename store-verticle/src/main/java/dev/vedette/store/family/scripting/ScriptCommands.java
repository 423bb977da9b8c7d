package dev.vedette.store.family.scripting;

import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.MAY_REPLICATE;
import static dev.vedette.commands.CommandFlag.MOVABLEKEYS;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_MANDATORY_KEYS;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.RUNS_SCRIPTS;
import static dev.vedette.commands.CommandFlag.SHOWS_DATA;
import static dev.vedette.commands.CommandFlag.SKIP_MONITOR;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.state.session.ClientOptions.Flag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The EVAL, EVALSHA and SCRIPT commands. */
public final class ScriptCommands {

    private static final String NO_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";
    private static final int SHA1_DIGITS = 40;

    private final Scripting scripting;

    public ScriptCommands(Scripting scripting) {
        this.scripting = scripting;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                running("eval", "2.6.0", "Runs a script.")
                        .flags(MAY_REPLICATE)
                        .keys(counted(2, ACCESS_UPDATE))
                        .flagFinder(this::flagsOfSource)
                        .runs(call -> eval(call, false)),
                running("evalsha", "2.6.0", "Runs a cached script.")
                        .flags(MAY_REPLICATE)
                        .keys(counted(2, ACCESS_UPDATE))
                        .flagFinder(this::flagsOfCached)
                        .runs(call -> evalCached(call, false)),
                running("eval_ro", "7.0.0", "Runs a read-only script.")
                        .flags(READONLY)
                        .keys(counted(2, READ))
                        .flagFinder(this::flagsOfSource)
                        .runs(call -> eval(call, true)),
                running("evalsha_ro", "7.0.0", "Runs a cached read-only script.")
                        .flags(READONLY)
                        .keys(counted(2, READ))
                        .flagFinder(this::flagsOfCached)
                        .runs(call -> evalCached(call, true)),
                command("script", "Manages the script cache.")
                        .since("2.6.0")
                        .complexity("Depends on the subcommand.")
                        .group("scripting")
                        .arity(-2)
                        .sub(
                                subcommand("debug", "3.2.0", "Sets the script debug mode. Only NO is supported.")
                                        .arity(-3)
                                        .flags(NOSCRIPT)
                                        .runs(ScriptCommands::debug),
                                subcommand("exists", "2.6.0", "Returns whether each script is cached.")
                                        .complexity("O(N) for N digests.")
                                        .arity(-3)
                                        .flags(NOSCRIPT)
                                        .tips("request_policy:all_shards", "response_policy:agg_logical_and")
                                        .runs(this::exists),
                                subcommand("flush", "2.6.0", "Empties the script cache.")
                                        .complexity("O(N) for N cached scripts.")
                                        .arity(-2)
                                        .flags(NOSCRIPT)
                                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                                        .runs(this::flush),
                                Help.of(
                                                "script",
                                                "5.0.0",
                                                "DEBUG (YES|SYNC|NO)",
                                                "    Set the debug mode for subsequent scripts. This server has no debugger,",
                                                "    so only NO is supported.",
                                                "EXISTS <sha1> [<sha1> ...]",
                                                "    Return whether each script is cached.",
                                                "FLUSH [ASYNC|SYNC]",
                                                "    Empty the script cache.",
                                                "KILL",
                                                "    Stop the running script, unless it has written data.",
                                                "LOAD <script>",
                                                "    Cache a script without running it.",
                                                "SHOW <sha1>",
                                                "    Show the text of a cached script.")
                                        .group("scripting")
                                        .acl(AclCategory.SCRIPTING),
                                subcommand("kill", "2.6.0", "Stops the running script.")
                                        .arity(2)
                                        .flags(NOSCRIPT, ALLOW_BUSY)
                                        .tips("request_policy:all_shards", "response_policy:one_succeeded")
                                        .runs(call -> kill(scripting, call, true)),
                                subcommand("load", "2.6.0", "Caches a script without running it.")
                                        .complexity("O(N) for a script of N bytes.")
                                        .arity(3)
                                        .flags(NOSCRIPT, STALE, RUNS_SCRIPTS)
                                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                                        .runs(this::load),
                                subcommand("show", "8.0.0", "Returns the text of a cached script.")
                                        .arity(3)
                                        .flags(NOSCRIPT, STALE)
                                        .runs(this::show)));
    }

    /** Starts a declaration with the properties shared by all commands that run a script or function. */
    static Command running(String name, String since, String summary) {
        return command(name, summary)
                .since(since)
                .complexity("Depends on the script.")
                .group("scripting")
                .arity(-3)
                .flags(NOSCRIPT, SKIP_MONITOR, NO_MANDATORY_KEYS, STALE, MOVABLEKEYS, RUNS_SCRIPTS, SHOWS_DATA)
                .acl(AclCategory.SCRIPTING);
    }

    private static Command subcommand(String name, String since, String summary) {
        return command(name, summary).since(since).group("scripting").acl(AclCategory.SCRIPTING);
    }

    // ------------------------------------------------------------------ flags

    private long flagsOfSource(Args args, long declared) {
        ScriptCache.Entry script = scripting.script(scripting.nameOf(args, 1));
        Set<ScriptFlag> flags = script == null
                ? Shebang.of(args.array(1), args.offset(1), args.length(1)).flags()
                : script.flags;
        return flags == null ? declared : ScriptFlag.commandFlags(declared, flags);
    }

    private long flagsOfCached(Args args, long declared) {
        ScriptCache.Entry script = cached(args, 1);
        Set<ScriptFlag> flags = script == null ? null : script.flags;
        return flags == null ? declared : ScriptFlag.commandFlags(declared, flags);
    }

    private ScriptCache.@Nullable Entry cached(Args args, int arg) {
        return args.length(arg) == SHA1_DIGITS
                ? scripting.script(args.latin(arg).toLowerCase(Locale.ROOT))
                : null;
    }

    // ------------------------------------------------------------------ running

    /** Parses the numkeys argument. Fails the call if it is invalid. */
    static int keyCount(Call call, String notAnInteger) {
        long keys = call.integerArg(2, notAnInteger);
        if (!call.failed() && keys > call.argc() - 3) {
            call.fail("ERR Number of keys can't be greater than number of args");
        } else if (!call.failed() && keys < 0) {
            call.fail("ERR Number of keys can't be negative");
        }
        return (int) keys;
    }

    /**
     * Refuses a script from a client that asked for the debugger, because that client expects its changes to be rolled
     * back. Ends the debug session and closes the connection, as redis-cli expects. Returns whether the script was
     * refused.
     */
    private static boolean refusesToDebug(Call call) {
        if (!call.session().options.has(Flag.DEBUGS_SCRIPTS)) {
            return false;
        }
        if (call.mayBlock()) {
            call.out().notice("*1\r\n+<endsession>\r\n".getBytes(StandardCharsets.US_ASCII));
            call.dispatcher().closeAfterReply(call.session());
        }
        call.fail("ERR this server has no debugger for scripts: nothing was run, and nothing was changed");
        return true;
    }

    private void eval(Call call, boolean readOnly) {
        if (refusesToDebug(call)) {
            return;
        }
        int keys = keyCount(call, Errors.NOT_AN_INTEGER);
        if (call.failed()) {
            return;
        }
        // Redis 6 and earlier can propagate EVALSHA for any script that they have propagated before.
        ScriptCache.Entry script = scripting.define(call, 1, call.fromMaster());
        if (script != null) {
            scripting.eval(call, script, readOnly, keys);
        }
    }

    private void evalCached(Call call, boolean readOnly) {
        if (refusesToDebug(call)) {
            return;
        }
        if (call.args().length(1) != SHA1_DIGITS) {
            call.fail(NO_SCRIPT);
            return;
        }
        int keys = keyCount(call, Errors.NOT_AN_INTEGER);
        if (call.failed()) {
            return;
        }
        ScriptCache.Entry script = cached(call.args(), 1);
        if (script == null) {
            call.fail(NO_SCRIPT);
        } else {
            scripting.eval(call, script, readOnly, keys);
        }
    }

    /** Implements SCRIPT KILL and FUNCTION KILL. */
    static void kill(Scripting scripting, Call call, boolean eval) {
        String error = scripting.kill(eval);
        if (error == null) {
            call.out().ok();
        } else {
            call.fail(error);
        }
    }

    // ------------------------------------------------------------------ the cache

    private void load(Call call) {
        ScriptCache.Entry script = scripting.define(call, 2, true);
        if (script != null) {
            call.out().bulk(script.name);
        }
    }

    private void show(Call call) {
        ScriptCache.Entry script = cached(call.args(), 2);
        if (script == null) {
            call.fail("NOSCRIPT No matching script.");
        } else {
            call.out().bulk(script.source);
        }
    }

    private void exists(Call call) {
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            call.out().integer(cached(call.args(), i) == null ? 0 : 1);
        }
    }

    private void flush(Call call) {
        if (call.argc() > 3
                || call.argc() == 3
                        && !call.args().is(2, "sync")
                        && !call.args().is(2, "async")) {
            call.fail("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
            return;
        }
        scripting.flush();
        call.out().ok();
    }

    private static void debug(Call call) {
        if (call.argc() > 4) {
            call.fail(Errors.arity("script|debug"));
        } else if (call.argc() == 4 && !call.args().is(3, "lua")) {
            call.fail("ERR No scripting engine found with name '" + call.args().text(3) + "' to enable debug");
        } else if (call.args().is(2, "no")) {
            call.session().options.set(Flag.DEBUGS_SCRIPTS, false);
            call.out().ok();
        } else if (call.args().is(2, "yes") || call.args().is(2, "sync")) {
            // redis-cli --ldb ignores this reply and sends the script anyway.
            call.session().options.set(Flag.DEBUGS_SCRIPTS, true);
            call.fail("ERR this server has no debugger: scripts are refused on this connection until SCRIPT DEBUG NO");
        } else {
            call.fail("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
    }
}

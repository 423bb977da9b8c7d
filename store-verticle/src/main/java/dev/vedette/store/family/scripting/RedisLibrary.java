package dev.vedette.store.family.scripting;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.Arguments;
import dev.vedette.lua.sandbox.HostLibrary;
import dev.vedette.store.command.Command;
import dev.vedette.wire.resp.RedisVersion;
import java.lang.System.Logger.Level;

/** The {@code redis} library, and the replacements for {@code math.random} and {@code math.randomseed}. */
final class RedisLibrary implements HostLibrary {

    private static final int REPL_AOF = 1;
    private static final int REPL_REPLICA = 2;
    private static final Level[] LEVELS = {Level.TRACE, Level.DEBUG, Level.INFO, Level.WARNING};
    private static final String[] LEVEL_NAMES = {"LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"};

    private final Scripting scripting;
    private final LuaState state;
    private final long main;
    private final CommandArguments arguments;
    private final RandomNumbers random = new RandomNumbers();

    RedisLibrary(Scripting scripting, LuaState state) {
        this.scripting = scripting;
        this.state = state;
        this.main = state.main();
        this.arguments = new CommandArguments(state);
    }

    private void define(String name, int value) {
        Lua.push(main, value);
        Lua.setField(main, -2, name);
    }

    /** Defines the global variables {@code redis} and {@code server}, and replaces the random functions. */
    @Override
    public void define(boolean forFunctions) {
        Lua.createTable(main, 0, 32);
        state.define("call", thread -> call(thread, true));
        state.define("pcall", thread -> call(thread, false));
        defineLog();
        state.define("setresp", this::setProtocol);
        state.define("sha1hex", RedisLibrary::sha1);
        state.define("error_reply", RedisLibrary::errorReply);
        state.define("status_reply", RedisLibrary::statusReply);
        state.define("set_repl", this::setReplication);
        define("REPL_NONE", 0);
        define("REPL_AOF", REPL_AOF);
        define("REPL_SLAVE", REPL_REPLICA);
        define("REPL_REPLICA", REPL_REPLICA);
        define("REPL_ALL", REPL_AOF | REPL_REPLICA);
        state.define("acl_check_cmd", this::checkPermission);
        if (!forFunctions) {
            // The first two behave as in Redis when no debugger is attached.
            state.define("breakpoint", thread -> result(thread, false));
            state.define("debug", thread -> 0);
            state.define("replicate_commands", thread -> result(thread, true));
        }
        setBothNames(Lua.GLOBALS);

        Lua.getField(main, Lua.GLOBALS, "math");
        state.define("random", this::random);
        state.define("randomseed", this::seed);
        Lua.setTop(main, -2);
    }

    @Override
    public void pushLoadingGlobals() {
        Lua.createTable(main, 0, 2);
        Lua.createTable(main, 0, 8);
        state.define("register_function", thread -> Registration.register(thread, scripting.libraries()));
        defineLog();
        setBothNames(Lua.top(main) - 1);
    }

    /** Pops the library and stores it under Redis's name and under Valkey's. */
    private void setBothNames(int globals) {
        Lua.copy(main, -1);
        Lua.setField(main, globals, "redis");
        Lua.setField(main, globals, "server");
    }

    private void defineLog() {
        state.define("log", this::log);
        for (int level = 0; level < LEVELS.length; level++) {
            define(LEVEL_NAMES[level], level);
        }
        defineVersion("REDIS_VERSION", scripting.reportedVersion());
        defineVersion("VALKEY_VERSION", RedisVersion.VALKEY);
        Lua.push(main, "vedette");
        Lua.setField(main, -2, "SERVER_NAME");
    }

    private void defineVersion(String name, String version) {
        define(name + "_NUM", RedisVersion.number(version));
        Lua.push(main, version);
        Lua.setField(main, -2, name);
    }

    private static int result(long thread, boolean value) {
        Lua.push(thread, value);
        return 1;
    }

    /** Returns an error in the form that Redis's library raises: a table with an err field and no location. */
    static LuaError error(long thread, String text) {
        Lua.setTop(thread, 0);
        LuaReplies.pushOwnError(thread, LuaReplies.withCode(text));
        return LuaError.ofTop();
    }

    private ScriptRun run(long thread, String what) throws LuaError {
        ScriptRun run = scripting.current();
        if (run == null) {
            throw error(thread, what + " can only be called inside a script invocation");
        }
        return run;
    }

    // ------------------------------------------------------------------ commands

    private int call(long thread, boolean raise) throws LuaError {
        ScriptRun run = run(thread, "redis.call/pcall");
        try {
            String error = arguments.read(thread, scripting.longRequests());
            Lua.setTop(thread, 0); // the arguments can fill the stack
            if (error != null) {
                LuaReplies.pushOwnError(thread, LuaReplies.withCode(error));
                return returned(raise);
            }
            boolean failed = scripting.call(run, arguments.args, thread);
            return returned(raise && failed);
        } finally {
            arguments.release();
        }
    }

    private static int returned(boolean raise) throws LuaError {
        if (raise) {
            throw LuaError.ofTop();
        }
        return 1;
    }

    private int checkPermission(long thread) throws LuaError {
        run(thread, "redis.acl_check_cmd");
        try {
            String error = arguments.read(thread, scripting.longRequests());
            if (error != null) {
                throw error(thread, error);
            }
            Command command = scripting.find(arguments.args);
            if (command == null) {
                throw error(thread, "Invalid command passed to redis.acl_check_cmd()");
            }
            return result(thread, scripting.permits(command, arguments.args));
        } finally {
            arguments.release();
        }
    }

    // ------------------------------------------------------------------ settings and logging

    private int setProtocol(long thread) throws LuaError {
        run(thread, "redis.setresp");
        if (Lua.top(thread) != 1) {
            throw error(thread, "redis.setresp() requires one argument.");
        }
        int protocol = (int) Lua.number(thread, 1);
        if (protocol != 2 && protocol != 3) {
            throw error(thread, "RESP version must be 2 or 3.");
        }
        scripting.setProtocol(protocol);
        return 0;
    }

    private int setReplication(long thread) throws LuaError {
        ScriptRun run = run(thread, "redis.set_repl");
        if (Lua.top(thread) != 1) {
            throw error(thread, "redis.set_repl() requires two arguments.");
        }
        int targets = (int) Lua.number(thread, 1);
        if ((targets & ~(REPL_AOF | REPL_REPLICA)) != 0) {
            throw error(thread, "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        // Replicas and the AOF share one change stream. If the server replicates, REPL_REPLICA decides for both.
        run.propagates = (targets & (scripting.isReplicated() ? REPL_REPLICA : REPL_AOF)) != 0;
        return 0;
    }

    private int log(long thread) throws LuaError {
        int count = Lua.top(thread);
        if (count < 2) {
            throw error(thread, "redis.log() requires two arguments or more.");
        }
        if (!Lua.isNumeric(thread, 1)) {
            throw error(thread, "First argument must be a number (log level).");
        }
        int level = (int) Lua.number(thread, 1);
        if (level < 0 || level >= LEVELS.length) {
            throw error(thread, "Invalid debug level.");
        }
        LuaBuffer text = new LuaBuffer(state);
        for (int i = 2; i <= count; i++) {
            byte[] piece = Lua.bytes(thread, i);
            if (piece != null) {
                text.add(i == 2 ? "" : " ");
                text.add(piece);
            }
        }
        scripting.log().log(LEVELS[level], text.toUtf8String());
        return 0;
    }

    // ------------------------------------------------------------------ values

    private static int sha1(long thread) throws LuaError {
        if (Lua.top(thread) != 1) {
            throw error(thread, "wrong number of arguments");
        }
        byte[] text = Lua.bytes(thread, 1);
        byte[] hashed = text == null ? new byte[0] : text;
        Lua.push(thread, Sha1.hex(hashed, 0, hashed.length));
        return 1;
    }

    private static boolean isOneString(long thread) {
        return Lua.top(thread) == 1 && Lua.type(thread, 1) == Lua.STRING;
    }

    private static int errorReply(long thread) {
        String text = isOneString(thread) ? Lua.text(thread, 1) : null;
        Lua.setTop(thread, 0);
        if (text == null) {
            LuaReplies.pushOwnError(thread, "ERR wrong number or type of arguments");
        } else {
            LuaReplies.pushOwnError(thread, LuaReplies.withCode(text.startsWith("-") ? text : "-" + text));
        }
        return 1;
    }

    private static int statusReply(long thread) {
        if (!isOneString(thread)) {
            Lua.setTop(thread, 0);
            LuaReplies.pushOwnError(thread, "ERR wrong number or type of arguments");
            return 1;
        }
        Lua.createTable(thread, 0, 1);
        Lua.copy(thread, 1);
        Lua.setField(thread, -2, "ok");
        return 1;
    }

    // ------------------------------------------------------------------ random numbers

    private int random(long thread) throws LuaError {
        if (scripting.current() == null) {
            throw LuaError.at("math.random can only be called inside a script invocation");
        }
        double fraction = random.next();
        int count = Lua.top(thread);
        switch (count) {
            case 0 -> Lua.push(thread, fraction);
            case 1 -> {
                int upper = Arguments.integer(thread, 1, "random");
                if (upper < 1) {
                    throw LuaError.argument(1, "random", "interval is empty");
                }
                Lua.push(thread, Math.floor(fraction * upper) + 1);
            }
            case 2 -> {
                int lower = Arguments.integer(thread, 1, "random");
                int upper = Arguments.integer(thread, 2, "random");
                if (lower > upper) {
                    throw LuaError.argument(2, "random", "interval is empty");
                }
                Lua.push(thread, Math.floor(fraction * (upper - lower + 1)) + lower);
            }
            default -> throw LuaError.at("wrong number of arguments");
        }
        return 1;
    }

    private int seed(long thread) throws LuaError {
        if (scripting.current() == null) {
            throw LuaError.at("math.randomseed can only be called inside a script invocation");
        }
        random.seed(Arguments.integer(thread, 1, "randomseed"));
        return 0;
    }
}

package dev.vedette.lua.sandbox;

import dev.vedette.file.Resources;
import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.LuaState.Outcome;
import dev.vedette.machine.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Lua state with the libraries and restrictions of Redis's scripting environment. EVAL and functions each have one.
 */
public final class Sandbox {

    private static final String CHUNK_NAME = "sandbox";
    private static final Pattern SANDBOX_LOCATION = Pattern.compile(CHUNK_NAME + ":\\d+: ");
    /** Lua reports one stack level for each tail call, so there can be billions. */
    private static final int MAX_LEVELS_SEARCHED = 100;

    private static final String YIELD_ERROR = "ERR attempt to yield across metamethod/C-call boundary";
    /** Number of runs between incremental GC steps, and the size of a step. */
    private static final int GC_PERIOD = 50;

    private final LuaState state;
    private final int variables;
    private final int switchLoading;
    private final int keysName;
    private final int argvName;
    private int runs;

    /**
     * Creates a sandbox.
     *
     * @param maxBytes the memory limit of the Lua state
     * @param host creates the library through which scripts call the server
     * @param forFunctions whether to set up the separate globals that a function library sees while it loads
     */
    public Sandbox(long maxBytes, Function<LuaState, HostLibrary> host, boolean forFunctions) {
        state = LuaState.open(maxBytes);
        long main = state.main();
        HostLibrary redis = host.apply(state);
        redis.define(forFunctions);
        new MessagePackLibrary(state).define();
        new StructLibrary(state).define();
        new BitLibrary(state).define();
        if (OperatingSystem.WINDOWS.isCurrent()) {
            WideIntegers.define(state, "@" + CHUNK_NAME);
        }
        state.pushStopFlag();
        Lua.createTable(main, 0, 4);
        new BaseLibrary(state).define();
        new StringLibrary(state).define();
        new JsonLibrary(state).define();
        if (forFunctions) {
            redis.pushLoadingGlobals();
        } else {
            Lua.pushNil(main);
        }
        state.runTrusted(setupCode(), "@" + CHUNK_NAME, 3, 3);
        switchLoading = Lua.ref(main);
        variables = Lua.ref(main);
        state.setGlobals();
        Lua.push(main, "KEYS");
        keysName = Lua.ref(main);
        Lua.push(main, "ARGV");
        argvName = Lua.ref(main);
        state.memory().shrink();
    }

    private static byte[] setupCode() {
        try (InputStream source = Resources.open(Sandbox.class, CHUNK_NAME + ".lua")) {
            return source.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public LuaState state() {
        return state;
    }

    // ------------------------------------------------------------------ code

    /**
     * Compiles source code and pushes the function on the main thread's stack. Returns the error message, or null on
     * success.
     */
    public @Nullable String compile(byte[] code, int from, String name) {
        return state.compile(code, from, ("@" + name).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Pops the compiled function into the registry and returns its key. */
    public int ref() {
        return Lua.ref(state.main());
    }

    /** Removes a compiled function from the registry. */
    public void release(int key) {
        Lua.unref(state.main(), key);
    }

    // ------------------------------------------------------------------ running

    /** Runs an EVAL script. Keys and arguments are passed in the globals KEYS and ARGV. */
    public Outcome runScript(int key, Invocation run) {
        long thread = state.prepare();
        Lua.pushRef(thread, variables);
        Lua.pushRef(thread, keysName);
        run.pushKeys(thread);
        Lua.rawSet(thread, -3);
        Lua.pushRef(thread, argvName);
        run.pushArguments(thread);
        Lua.rawSet(thread, -3);
        Lua.setTop(thread, 0);
        Lua.pushRef(thread, key);
        return state.run(0, run);
    }

    /** Runs a function. Keys and arguments are passed as its two parameters. */
    public Outcome runFunction(int key, Invocation run) {
        long thread = state.prepare();
        Lua.pushRef(thread, key);
        run.pushKeys(thread);
        run.pushArguments(thread);
        return state.run(2, run);
    }

    /** Pops a compiled library from the main thread's stack and runs it, so that it registers its functions. */
    public Outcome load(LuaState.@Nullable Watchdog watchdog) {
        afterCompilation();
        long main = state.main();
        long thread = state.prepare();
        Lua.moveTo(main, thread, 1);
        setLoading(true);
        try {
            return state.run(0, watchdog);
        } finally {
            setLoading(false);
        }
    }

    private void setLoading(boolean loading) {
        state.callTrusted(switchLoading, loading);
    }

    /** Frees the arguments, the result and the garbage of a finished run if they are large. */
    public void afterRun() {
        if (state.memory().hasGrown()) {
            long thread = state.prepare();
            Lua.pushRef(thread, variables);
            for (int name : new int[] {keysName, argvName}) {
                Lua.pushRef(thread, name);
                Lua.pushNil(thread);
                Lua.rawSet(thread, -3);
            }
            state.memory().shrink();
        }
        countUse();
    }

    /** Frees the garbage of compilations if it is large. */
    public void afterCompilation() {
        if (state.memory().hasGrown()) {
            state.memory().shrink();
        }
        countUse();
    }

    /** Counts a run or a compilation, and collects garbage periodically. */
    private void countUse() {
        if (++runs >= GC_PERIOD) {
            runs = 0;
            state.collectGarbage(GC_PERIOD);
        }
    }

    // ------------------------------------------------------------------ errors

    /** An error reply. {@code counted} is true if the error statistics already include it. */
    public record Failure(String text, boolean counted) {}

    /** Returns the error reply for a failed run, including the script's name and line. */
    public Failure failure(Outcome outcome, String name) {
        long thread = state.thread();
        Lua.Frame location = location(thread);
        String where =
                location == null ? "" : " script: " + name + ", on " + location.source() + ":" + location.line() + ".";
        Failure bare = describe(outcome, thread, location);
        return new Failure(bare.text + where, bare.counted);
    }

    /** As {@link #failure}, without the location. */
    public Failure failureWithoutLocation(Outcome outcome) {
        long thread = state.thread();
        return describe(outcome, thread, location(thread));
    }

    private Failure describe(Outcome outcome, long thread, Lua.@Nullable Frame location) {
        return switch (outcome) {
            case STOPPED -> new Failure("ERR Script killed by user with SCRIPT KILL...", false);
            case OUT_OF_MEMORY -> new Failure("ERR " + state.memory().refusal(), false);
            case YIELDED -> new Failure(YIELD_ERROR, false);
            case FAILED -> raised(thread, location);
            case DONE -> throw new IllegalStateException("the run did not fail");
        };
    }

    private static Failure raised(long thread, Lua.@Nullable Frame location) {
        // The failed frame may have no free slots left.
        if (!Lua.checkStack(thread, 2)) {
            Lua.replace(thread, 1);
            Lua.setTop(thread, 1);
        }
        if (Lua.type(thread, -1) == Lua.TABLE) {
            Lua.getField(thread, -1, "err");
            String text = Lua.isText(thread, -1) ? Lua.text(thread, -1) : null;
            Lua.getField(thread, -2, "ignore_error_stats_update");
            boolean counted = Lua.isTrue(thread, -1);
            Lua.setTop(thread, -3);
            return new Failure(text == null ? "ERR error table has no err field" : text, counted);
        }
        String text = switch (Lua.type(thread, -1)) {
            case Lua.STRING, Lua.NUMBER -> String.valueOf(Lua.text(thread, -1));
            case Lua.NIL -> "nil";
            case Lua.BOOLEAN -> String.valueOf(Lua.isTrue(thread, -1));
            default -> "error value is not a string";
        };
        Matcher prefix = SANDBOX_LOCATION.matcher(text);
        if (prefix.lookingAt()) {
            String prefixText = location == null ? "" : location.source().substring(1) + ":" + location.line() + ": ";
            text = prefixText + text.substring(prefix.end());
        }
        return new Failure("ERR " + text, false);
    }

    /** Returns the innermost frame of script code, skipping a failed C function and the sandbox's wrappers. */
    private static Lua.@Nullable Frame location(long thread) {
        int level = 0;
        Lua.Frame frame = Lua.frame(thread, level);
        if (frame != null && frame.isC()) {
            frame = Lua.frame(thread, ++level);
        }
        while (frame != null
                && level < MAX_LEVELS_SEARCHED
                && (frame.source().equals("@" + CHUNK_NAME) || frame.what().equals("tail"))) {
            frame = Lua.frame(thread, ++level);
        }
        return level < MAX_LEVELS_SEARCHED ? frame : null;
    }
}

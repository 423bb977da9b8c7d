package dev.vedette.store.family.scripting;

import dev.vedette.commands.Args;
import dev.vedette.lua.Lua;
import dev.vedette.lua.sandbox.Invocation;
import dev.vedette.lua.sandbox.Sandbox;
import dev.vedette.store.state.session.Session;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The state of one script execution: its caller, start time and permissions, and whether it has written or been killed.
 */
final class ScriptRun implements Invocation {

    /** A script that calls TIME more often than this is waiting for it to change. */
    private static final int FROZEN_TIME_CALLS = 100;
    /** A script may use this much even on a full server, so that it can still read and delete keys. */
    static final long GUARANTEED_BYTES = 16 << 20;

    /** Keys follow the command name, the script and the key count. */
    private static final int FIRST_KEY = 3;

    final Script script;
    final Sandbox sandbox;
    final Session caller;
    final boolean isEval;
    /** Whether write commands are refused. */
    final boolean readOnly;

    private final long thresholdMillis;
    private final Consumer<ScriptRun> slow;
    private final long startNanos = System.nanoTime();
    /** The server time, which is frozen for the whole run. */
    final long clockMillis;

    /** The arguments of the EVAL or FCALL command. */
    final Args args;

    private final int keyCount;

    private Instant time = Instant.EPOCH;
    private int timeCalls;
    /** The part of {@link #GUARANTEED_BYTES} that the server lacked at the first check, or -1 before that. */
    private long creditBytes = -1;

    boolean wrote;
    boolean killed;
    /** Whether writes go to the change stream. Changed by {@code redis.set_repl}. */
    boolean propagates = true;

    /** Whether the run has exceeded busy-reply-threshold. */
    boolean isSlow;

    /**
     * Creates a run that starts now.
     *
     * @param thresholdMillis the value of busy-reply-threshold; 0 disables it
     * @param slow called repeatedly once the run exceeds the threshold
     */
    ScriptRun(
            Script script,
            Sandbox sandbox,
            Session caller,
            Args args,
            int keyCount,
            boolean isEval,
            boolean readOnly,
            long thresholdMillis,
            long clockMillis,
            Consumer<ScriptRun> slow) {
        this.script = script;
        this.sandbox = sandbox;
        this.caller = caller;
        this.args = args;
        this.keyCount = keyCount;
        this.isEval = isEval;
        this.readOnly = readOnly;
        this.thresholdMillis = thresholdMillis;
        this.clockMillis = clockMillis;
        this.slow = slow;
    }

    long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    /** Returns the memory that this run may still use, given the memory that the server has left. */
    long leftBytes(long serverLeftBytes) {
        if (creditBytes < 0) {
            creditBytes = Math.max(0, GUARANTEED_BYTES - serverLeftBytes);
        }
        return serverLeftBytes + creditBytes;
    }

    /** Returns the reply of TIME. It is constant during a script, as in Redis, unless the script polls it. */
    Instant time() {
        if (timeCalls == 0 || timeCalls == FROZEN_TIME_CALLS) {
            time = Instant.now();
        }
        timeCalls = Math.min(timeCalls + 1, FROZEN_TIME_CALLS);
        return time;
    }

    @Override
    public boolean mayContinue() {
        if (!killed && (isSlow || thresholdMillis > 0 && elapsedMillis() >= thresholdMillis)) {
            slow.accept(this);
        }
        return !killed;
    }

    @Override
    public void pushKeys(long thread) {
        pushArray(thread, FIRST_KEY, FIRST_KEY + keyCount);
    }

    @Override
    public void pushArguments(long thread) {
        pushArray(thread, FIRST_KEY + keyCount, args.count());
    }

    /** Returns the memory that passing the arguments takes. One at a time is gathered in a temporary buffer. */
    long argumentBytes() {
        int longest = 0;
        for (int i = FIRST_KEY; i < args.count(); i++) {
            longest = Math.max(longest, args.length(i));
        }
        return args.heldBytes() + longest;
    }

    private void pushArgument(long thread, int i) {
        if (args.longArgument(i) == null) {
            Lua.push(thread, args.array(i), args.offset(i), args.length(i));
        } else {
            Lua.pushGathered(thread, args.length(i), to -> copyArgument(i, to));
        }
    }

    private void copyArgument(int i, MemorySegment to) {
        args.forEachPiece(
                i, (at, piece, length) -> MemorySegment.copy(piece, 0, to, ValueLayout.JAVA_BYTE, at, length));
    }

    private void pushArray(long thread, int from, int to) {
        Lua.createTable(thread, to - from, 0);
        for (int i = from; i < to; i++) {
            pushArgument(thread, i);
            Lua.rawSet(thread, -2, i - from + 1);
        }
    }
}

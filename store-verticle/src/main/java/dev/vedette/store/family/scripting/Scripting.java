package dev.vedette.store.family.scripting;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState.Outcome;
import dev.vedette.lua.sandbox.Sandbox;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.LongRequests;
import dev.vedette.store.command.Scripts;
import dev.vedette.store.platform.heap.HeapGrowth;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryState;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.resp.RedisVersion;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a server's scripts and functions and runs them. Use only on the store's event loop.
 *
 * <p>A script runs on the event loop, like any command. Once it exceeds {@code busy-reply-threshold}, it periodically
 * runs a nested event-loop iteration, in which other clients get BUSY for all but a few commands. Nothing else may
 * touch the data meanwhile: input from the master and the start of a snapshot are deferred with {@link #afterwards},
 * and the script's entries in the change stream are held back.
 */
public final class Scripting implements Scripts {

    /** The SHA-1 of a longer source is not remembered, because that would keep a second copy. */
    private static final int REMEMBERED_SOURCE_BYTES_MAX = 1 << 20;

    private static final String BUSY = "BUSY Redis is busy running a script. You can only call ";
    private static final String BUSY_EVAL = BUSY + "SCRIPT KILL or SHUTDOWN NOSAVE.";
    private static final String BUSY_FUNCTION = BUSY + "FUNCTION KILL or SHUTDOWN NOSAVE.";

    private final Instance instance;
    private final Dataset dataset;
    private final MemoryState memory;
    private final ServerStats stats;
    private final CommandTable<Command> commands;
    private final String reportedVersion;
    private @Nullable Libraries libraries;
    private @Nullable ScriptCalls calls;
    private @Nullable Sandboxes sandboxes;
    private ScriptCache scripts;

    private long maxSandboxBytes;
    /** While a client's code is compiled or loaded, the memory that it may use beyond the free memory. Otherwise -1. */
    private long loadCreditBytes = -1;

    private byte[] lastSource = {};
    private String lastName = "";

    private @Nullable ScriptRun current;
    private boolean busy;
    private Runnable turn = () -> {};
    private @Nullable Dispatcher dispatcher;
    private final List<Runnable> afterwards = new ArrayList<>();

    public Scripting(
            Instance instance, Dataset dataset, MemoryState memory, ServerStats stats, CommandTable<Command> commands) {
        this.instance = instance;
        this.dataset = dataset;
        this.memory = memory;
        this.stats = stats;
        this.commands = commands;
        this.reportedVersion = instance.config.getString(RedisVersion.DIRECTIVE);
        this.scripts = new ScriptCache(this, memory.tables, stats);
    }

    // ------------------------------------------------------------------ for the rest of the server

    /**
     * Connects scripting to the event loop.
     *
     * @param newLoop schedules a task on the event loop
     * @param newTurn runs a nested event-loop iteration from within a task
     */
    public void connect(Executor newLoop, Runnable newTurn) {
        sandboxes().connect(newLoop);
        turn = newTurn;
    }

    @Override
    public boolean isReady() {
        return sandboxes().areReady();
    }

    @Override
    public void whenReady(Runnable task) {
        if (!isReady() && instance.settings().busyReplyThresholdMillis > 0) {
            // Other clients' commands may overtake the waiting script only until they would have received BUSY.
            instance.clock.after(instance.settings().busyReplyThresholdMillis, sandboxes()::createNow);
        }
        sandboxes().whenReady(task);
    }

    /** Starts creating the sandboxes in the background, before a script needs them. */
    public void prepare() {
        sandboxes().whenReady(() -> {});
    }

    @Override
    public boolean isBusy() {
        return busy;
    }

    @Override
    public Instant time() {
        ScriptRun run = current;
        return run == null ? Instant.now() : run.time();
    }

    @Override
    public boolean propagates() {
        ScriptRun run = current;
        // In quorum mode every write must reach the replicas, or a failover would lose it.
        return run == null || run.propagates || dataset.control.hasWriteQuorum();
    }

    @Override
    public String busyError() {
        ScriptRun run = current;
        return run == null || run.isEval ? BUSY_EVAL : BUSY_FUNCTION;
    }

    @Override
    public void afterwards(Runnable task) {
        if (mustDefer()) {
            afterwards.add(task);
        } else {
            task.run();
        }
    }

    @Override
    public boolean mustDefer() {
        return current != null || !afterwards.isEmpty();
    }

    @Override
    public void settle() {
        while (!afterwards.isEmpty() && current == null) {
            List<Runnable> tasks = new ArrayList<>(afterwards);
            afterwards.clear();
            tasks.forEach(Runnable::run);
        }
    }

    /**
     * Loads and discards libraries to validate them, and passes the error or null to {@code then}. Deferred while a
     * script is running.
     */
    public void checkLibraries(List<byte[]> sources, Consumer<@Nullable String> then) {
        afterwards(() -> then.accept(libraries().validate(sources)));
    }

    /** Implements DEBUG SET-DISABLE-DENY-SCRIPTS, which lets scripts call noscript commands. */
    public void allowAll(boolean all) {
        calls().allAllowed = all;
    }

    /** Returns the memory used by the EVAL sandbox. */
    public long scriptMemoryBytes() {
        return sandboxes().scriptBytes();
    }

    /** Returns the memory used by the function sandbox. */
    public long functionMemoryBytes() {
        return sandboxes().functionBytes();
    }

    /** Returns the estimated size of the script cache. */
    public long scriptBytes() {
        return scripts.heapBytes();
    }

    /** Returns the number of cached scripts. */
    public int scriptCount() {
        return scripts.size();
    }

    /** Returns the estimated heap size of the function libraries. */
    public long functionBytes() {
        return dataset.persistence.functionLibraryBytes() + (libraries == null ? 0 : libraries.indexBytes());
    }

    /** Returns the number of function libraries. */
    public int libraryCount() {
        return libraries().count();
    }

    /**
     * Adds the libraries of a dump atomically. On failure, logs the reason and returns false.
     *
     * @param replace whether to replace libraries with the same name; otherwise a duplicate name is an error
     */
    public boolean addLibraries(List<byte[]> sources, boolean replace) {
        try {
            libraries().restore(sources, replace ? Libraries.Policy.REPLACE : Libraries.Policy.APPEND);
            return true;
        } catch (Library.BadLibraryException bad) {
            instance.log.log(Level.WARNING, "Failed creating function library: " + bad.getMessage());
            return false;
        }
    }

    /** Returns the number of functions in all libraries. */
    public int functionCount() {
        return libraries().count() == 0 ? 0 : libraries().functionCount();
    }

    // ------------------------------------------------------------------ for the sandbox's libraries

    /** Returns the run in progress, or null. */
    @Nullable
    ScriptRun current() {
        return current;
    }

    Libraries libraries() {
        Libraries present = libraries;
        if (present == null) {
            present = new Libraries(this, sandboxes(), dataset.persistence);
            libraries = present;
        }
        return present;
    }

    /**
     * Frees the sandboxes when the server stops. Their upcall stubs are GC roots that would keep the whole server in
     * memory.
     */
    public void close() {
        flush();
        sandboxes().dropFunctions();
    }

    Sandboxes sandboxes() {
        Sandboxes present = sandboxes;
        if (present == null) {
            present = new Sandboxes(this);
            sandboxes = present;
        }
        return present;
    }

    long maxSandboxBytes() {
        return maxSandboxBytes > 0
                ? maxSandboxBytes
                : Sandboxes.defaultMaxBytes(memory.usage.bounds().machineBytes());
    }

    /** Returns the memory that the running or loading code may still use. The code of a master or a dump is exempt. */
    long leftBytes() {
        ScriptRun run = current;
        if (run == null && loadCreditBytes >= 0) {
            return memory.headroom.temporaryLeftBytes() + loadCreditBytes;
        }
        if (run == null || run.caller.kind() == Session.Kind.MASTER) {
            return Long.MAX_VALUE;
        }
        HeapGrowth.LARGE_ARRAYS.collectIfDue();
        return run.leftBytes(memory.headroom.temporaryLeftBytes()) - calls().replyBytes();
    }

    /** Returns the error if the function libraries cannot grow by this much source code, or null. */
    @Nullable
    String libraryRefusal(long sourceBytes) {
        if (functionsHeldBytes() + sourceBytes > functionsBytesMax()) {
            libraries().collectReleased();
        }
        return functionsHeldBytes() + sourceBytes > functionsBytesMax()
                ? memory.tables.refuse("function libraries", functionsBytesMax(), "Delete some with FUNCTION DELETE")
                : null;
    }

    private long functionsHeldBytes() {
        return functionBytes() + functionMemoryBytes();
    }

    /** Half of the Lua state stays free for running the functions, and for validating a dump's libraries beside them. */
    private long functionsBytesMax() {
        return Math.min(memory.tables.bytesMax(functionsHeldBytes()), maxSandboxBytes() / 2);
    }

    /** Overrides the memory limit of sandboxes created from now on. For tests. */
    void setMaxSandboxBytes(long bytes) {
        maxSandboxBytes = bytes;
    }

    boolean isReplicated() {
        return dataset.replication.isStreamKept();
    }

    String reportedVersion() {
        return reportedVersion;
    }

    System.Logger log() {
        return instance.log;
    }

    private ScriptCalls calls() {
        ScriptCalls present = calls;
        if (present == null) {
            present = new ScriptCalls(instance.clock, dataset.keyspace, stats, commands);
            calls = present;
        }
        return present;
    }

    private Dispatcher dispatcher() {
        Dispatcher present = dispatcher;
        if (present == null) {
            throw new IllegalStateException("no script is running");
        }
        return present;
    }

    boolean call(ScriptRun run, Args args, long thread) throws LuaError {
        return calls().call(run, dispatcher(), args, thread);
    }

    LongRequests longRequests() {
        return dispatcher().longRequests();
    }

    void setProtocol(int protocol) {
        calls().setProtocol(protocol);
    }

    @Nullable
    Command find(Args args) {
        return commands.resolve(args);
    }

    boolean permits(Command command, Args args) {
        return dispatcher().accessControl().permits(calls().session(), command, args);
    }

    // ------------------------------------------------------------------ the cache

    /** Returns the cached script with this lower-case SHA-1, or null. */
    ScriptCache.@Nullable Entry script(String sha1) {
        return scripts.get(sha1);
    }

    /** Returns the SHA-1 of the source in an argument. The last result is cached. */
    String nameOf(Args args, int arg) {
        byte[] array = args.array(arg);
        int offset = args.offset(arg);
        int length = args.length(arg);
        if (length > REMEMBERED_SOURCE_BYTES_MAX) {
            return Sha1.hex(array, offset, length);
        }
        if (!Arrays.equals(array, offset, offset + length, lastSource, 0, lastSource.length) || lastName.isEmpty()) {
            lastSource = args.bytes(arg);
            lastName = Sha1.hex(lastSource, 0, lastSource.length);
        }
        return lastName;
    }

    /** See {@link ScriptCache#define}. */
    ScriptCache.@Nullable Entry define(Call call, int arg, boolean keep) {
        return scripts.define(call, arg, nameOf(call.args(), arg), keep);
    }

    /** Implements SCRIPT FLUSH, which also discards the EVAL sandbox. */
    void flush() {
        scripts = new ScriptCache(this, memory.tables, stats);
        sandboxes().dropScripts();
    }

    /** Limits Lua to the free memory until {@link #endLoad}, unless the command comes from the master. */
    void beginLoad(Call call) {
        if (!call.fromMaster()) {
            loadCreditBytes = Math.max(0, ScriptRun.GUARANTEED_BYTES - memory.headroom.temporaryLeftBytes());
        }
    }

    void endLoad() {
        loadCreditBytes = -1;
        String refusal = sandboxes().takeRefusal();
        if (refusal != null) {
            instance.log.log(Level.WARNING, "Could not load a script or library: " + refusal);
        }
    }

    // ------------------------------------------------------------------ running

    /** Runs an EVAL script and writes its reply. */
    void eval(Call call, ScriptCache.Entry entry, boolean readOnly, int keys) {
        Script script = scripts.toRun(call, entry);
        if (script != null) {
            run(call, script, sandboxes().forScripts(), true, readOnly, keys);
        }
    }

    /** Runs a function and writes its reply. */
    void function(Call call, Script function, boolean readOnly, int keys) {
        run(call, function, sandboxes().forFunctions(), false, readOnly, keys);
    }

    private void run(Call call, Script script, Sandbox sandbox, boolean isEval, boolean readOnly, int keys) {
        call.propagation().suppress();
        if (current != null) {
            call.fail("ERR a script cannot run another");
            return;
        }
        String refusal = refusal(call, script, readOnly);
        if (refusal != null) {
            call.fail(refusal);
            return;
        }
        ScriptRun run = new ScriptRun(
                script,
                sandbox,
                call.session(),
                call.args(),
                keys,
                isEval,
                readOnly || script.has(ScriptFlag.NO_WRITES),
                instance.settings().busyReplyThresholdMillis,
                call.nowMillis(),
                this::serveOthers);
        dispatcher = call.dispatcher();
        current = run;
        calls().begin(run);
        try {
            if (!sandbox.state().memory().tryReserve(run.argumentBytes())) {
                call.fail("ERR " + sandbox.state().memory().refusal());
                return;
            }
            Outcome outcome = isEval ? sandbox.runScript(script.key(), run) : sandbox.runFunction(script.key(), run);
            reply(run, outcome, call.out());
        } finally {
            current = null;
            sandbox.afterRun();
            logMemoryRefusal(script, sandbox);
        }
    }

    private void logMemoryRefusal(Script script, Sandbox sandbox) {
        String refusal = sandbox.state().memory().takeRefusal();
        if (refusal != null) {
            instance.log.log(Level.WARNING, "Script " + script.name() + ": " + refusal);
        }
    }

    /** Returns the error reply if the script's flags forbid running it in the server's current state, or null. */
    private @Nullable String refusal(Call call, Script script, boolean readOnly) {
        Dispatcher by = call.dispatcher();
        boolean fromMaster = call.fromMaster();
        Set<ScriptFlag> flags = script.flags();
        if (flags == null) {
            return by.checks().isStale() ? Errors.MASTERDOWN : null;
        }
        if (flags.contains(ScriptFlag.NO_CLUSTER) && call.inClusterMode()) {
            return "ERR Can not run script on cluster, 'no-cluster' flag is set.";
        }
        if (by.checks().isStale() && !flags.contains(ScriptFlag.ALLOW_STALE)) {
            return "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and 'allow-stale' flag"
                    + " is not set on the script.";
        }
        if (!flags.contains(ScriptFlag.NO_WRITES)) {
            String unwritable = fromMaster ? null : by.checks().writeRefusal();
            if (Errors.READONLY.equals(unwritable)) {
                return "READONLY Can not run script with write flag on readonly replica";
            }
            if (Errors.MISCONF.equals(unwritable)) {
                return "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk."
                        + " Writable scripts are blocked. Use 'no-writes' flag for read only scripts.";
            }
            if (readOnly) {
                return "ERR Can not execute a script with write flag using *_ro command.";
            }
            if (unwritable != null) {
                return unwritable;
            }
        }
        boolean mayGrow = !flags.contains(ScriptFlag.ALLOW_OOM) && !flags.contains(ScriptFlag.NO_WRITES);
        return mayGrow && by.checks().isOutOfMemory() && !fromMaster
                ? "OOM allow-oom flag is not set on the script, can not run it when used memory > 'maxmemory'"
                : null;
    }

    /** Serves other clients for one event-loop iteration while a slow script is paused. */
    private void serveOthers(ScriptRun run) {
        if (!run.isSlow) {
            run.isSlow = true;
            instance.log.log(
                    Level.WARNING,
                    "Slow script detected: still in execution after " + run.elapsedMillis()
                            + " milliseconds. You can try killing the script using the "
                            + (run.isEval ? "SCRIPT KILL" : "FUNCTION KILL") + " command. Script name is: "
                            + run.script.name() + ".");
        }
        if (!run.caller.connection().isInTask()) {
            return;
        }
        busy = true;
        dataset.changes.hold(true);
        try {
            dispatcher().runner().runNested(turn);
        } finally {
            busy = false;
            dataset.changes.hold(false);
            dataset.keyspace.setNowMillis(run.clockMillis);
        }
    }

    private void reply(ScriptRun run, Outcome outcome, Replies out) {
        if (outcome == Outcome.DONE) {
            long thread = run.sandbox.state().thread();
            Lua.setTop(thread, 1);
            LuaReplies.write(run.sandbox.state(), out, calls().protocol());
        } else {
            fail(run.sandbox.failure(outcome, run.script.name()), out);
        }
    }

    private static void fail(Sandbox.Failure failure, Replies out) {
        out.error(failure.text(), failure.counted());
    }

    /** Kills the running script for a shutdown, unless it has already written. */
    public void killIfReadOnly() {
        ScriptRun run = current;
        if (run != null && !run.wrote) {
            run.killed = true;
        }
    }

    /** Stops the running script even if it has written, because the data is about to be discarded. */
    public void abort() {
        ScriptRun run = current;
        if (run != null) {
            run.killed = true;
        }
    }

    /**
     * Implements SCRIPT KILL and FUNCTION KILL.
     *
     * @return the error reply, or null if the script will be stopped
     */
    @Nullable
    String kill(boolean eval) {
        ScriptRun run = current;
        if (run == null) {
            return "NOTBUSY No scripts in execution right now.";
        }
        if (run.caller.kind() == Session.Kind.MASTER) {
            return "UNKILLABLE The busy script was sent by a master instance in the context of replication and cannot be"
                    + " killed.";
        }
        if (run.wrote) {
            return "UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait"
                    + " the script termination or kill the server in a hard way using the SHUTDOWN NOSAVE command.";
        }
        if (eval != run.isEval) {
            return busyError();
        }
        run.killed = true;
        instance.log.log(Level.WARNING, "Lua script killed by user with SCRIPT KILL.");
        return null;
    }
}

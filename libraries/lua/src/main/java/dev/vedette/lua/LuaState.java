package dev.vedette.lua;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Lua interpreter: global variables, the standard libraries, and one Lua thread that runs scripts.
 *
 * <p>{@link RunLimits} can stop a run at the instruction hook, on entry to a Java function, at {@link #countWork}, at a large allocation, and during compilation. A run that is stopped or fails leaves its Lua thread dead, and the next run gets a new one.
 *
 * <p>Invariant: the limiting allocator is installed only while the VM executes a script. Whenever Java code calls the C API,
 * the default allocator is installed, because a refused allocation would {@code longjmp} across Java frames.
 */
public final class LuaState implements AutoCloseable {

    /** VM instructions between two calls of the hook. */
    private static final int HOOK_INSTRUCTIONS = 1000;
    /** Units of {@link #countWork} between two checks of the limits. */
    private static final int WORK_PER_CHECK = 4096;

    private static final int MAX_STRING_BYTES = 512 << 20;
    /** Size of one table slot. */
    private static final int VALUE_BYTES = 16;

    /** Polled about twice per millisecond during a run. It must not call into the Lua state, except {@link #usedBytes}. */
    @FunctionalInterface
    public interface Watchdog {
        /** Returns false to stop the run with an error that the script cannot catch. */
        boolean mayContinue();
    }

    /** The result of a run. */
    public enum Outcome {
        /** The script returned. Its results are on the thread's stack, starting at index 1. */
        DONE,
        /** The script raised an error, which is on top of the thread's stack. {@link Lua#frame} gives the location. */
        FAILED,
        /** The watchdog stopped the script. */
        STOPPED,
        /** The script exceeded the memory limit. */
        OUT_OF_MEMORY,
        /** The script yielded outside a coroutine. */
        YIELDED
    }

    private static final FunctionDescriptor FUNCTION_TYPE = FunctionDescriptor.of(JAVA_INT, JAVA_LONG);
    private static final FunctionDescriptor HOOK_TYPE = FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG);
    private static final FunctionDescriptor ALLOCATOR_TYPE =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private static final MethodHandle ENTER =
            method("enter", MethodType.methodType(int.class, LuaFunction.class, long.class));
    private static final MethodHandle HOOK = method("hook", HOOK_TYPE.toMethodType());
    private static final MethodHandle ALLOCATE = method("allocate", ALLOCATOR_TYPE.toMethodType());

    private final Arena callbacks = Arena.ofShared();
    private final long main;
    private final long maxBytes;
    private final LuaMemory memory;
    private final RunLimits limits;
    private final SourceReader reader;
    private final LuaCompiler compiler;
    private final long defaultAllocator;
    private long limitingAllocator;
    private long hook;
    private int stopFlagRef;
    private long thread;
    private int threadRef;
    private long work;

    private LuaState(long maxBytes) {
        this.maxBytes = maxBytes;
        main = Lua.newState();
        if (main == 0) {
            throw new OutOfMemoryError("cannot allocate a Lua state");
        }
        memory = new LuaMemory(main, maxBytes);
        limits = new RunLimits(main, memory);
        reader = new SourceReader(callbacks, limits::pollWatchdog, memory);
        compiler = new LuaCompiler(reader);
        defaultAllocator = Lua.allocator(main);
    }

    private static MethodHandle method(String name, MethodType type) {
        try {
            return MethodHandles.lookup().findVirtual(LuaState.class, name, type);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(name, impossible);
        }
    }

    /**
     * Creates a state with the standard libraries except io, os and package.
     *
     * @param maxBytes a run is stopped when the state's live data exceeds this size
     * @throws LuaUnavailableException if the native library cannot be loaded
     */
    public static LuaState open(long maxBytes) {
        LuaLibrary.require();
        LuaState state = new LuaState(maxBytes);
        if (!state.compiler.hasExpectedLayout(state.main)) {
            state.close();
            throw new LuaUnavailableException(
                    NativeLibraryLoader.fileName() + " is not the build that this release ships; reinstall it");
        }
        state.initialize();
        return state;
    }

    private void initialize() {
        for (String library : List.of("base", "table", "string", "math", "debug")) {
            Lua.pushClosure(main, LuaLibrary.address("luaopen_" + library), 0);
            Lua.push(main, library.equals("base") ? "" : library);
            Lua.call(main, 1, 0);
        }
        hook = LuaLibrary.callback(HOOK.bindTo(this), HOOK_TYPE, callbacks);
        limitingAllocator = LuaLibrary.callback(ALLOCATE.bindTo(this), ALLOCATOR_TYPE, callbacks);
        Lua.createTable(main, 1, 0);
        stopFlagRef = Lua.ref(main);
        setStopFlag(false);
        replaceThread();
    }

    // ------------------------------------------------------------------ setup

    /** Returns the Lua thread used for setup and compilation. Scripts run on {@link #thread}. */
    public long main() {
        return main;
    }

    /**
     * Pushes a table whose first element is true while the run is being stopped. The sandbox reads it after each resume, so
     * that a coroutine that was stopped also stops its parent.
     */
    public void pushStopFlag() {
        Lua.pushRef(main, stopFlagRef);
    }

    /** Stores a Java function in the table on top of the main thread's stack. */
    public void define(String name, LuaFunction function) {
        Lua.pushClosure(main, callback(function), 0);
        Lua.setField(main, -2, name);
    }

    /** Returns a C function pointer for {@link Lua#pushClosure}, valid until the state is closed. */
    public long callback(LuaFunction function) {
        return LuaLibrary.callback(ENTER.bindTo(this).bindTo(function), FUNCTION_TYPE, callbacks);
    }

    /**
     * Runs trusted code with the arguments on top of the main thread's stack, and leaves its results there. The code must not
     * call Java functions.
     */
    public void runTrusted(byte[] code, String name, int arguments, int results) {
        if (!reader.load(main, code, 0, name.getBytes(StandardCharsets.ISO_8859_1))) {
            throw new IllegalStateException("cannot compile built-in Lua code: " + Lua.text(main, -1));
        }
        Lua.insert(main, -1 - arguments);
        Lua.call(main, arguments, results);
    }

    /** Calls a trusted function from the registry with one boolean argument. */
    public void callTrusted(int ref, boolean argument) {
        Lua.pushRef(main, ref);
        Lua.push(main, argument);
        Lua.call(main, 1, 0);
    }

    /** Pops a table from the main thread's stack and makes it the global environment. */
    public void setGlobals() {
        Lua.replace(main, Lua.GLOBALS);
        replaceThread();
    }

    /**
     * Compiles untrusted source code, starting at {@code offset}, and pushes the function on the main thread's stack.
     *
     * @param name the chunk name for error messages
     * @return null on success; otherwise the error message, with nothing pushed
     */
    public @Nullable String compile(byte[] code, int offset, byte[] name) {
        return compiler.compile(main, code, offset, name);
    }

    // ------------------------------------------------------------------ running

    /** Returns the Lua thread that runs scripts. It is replaced after a run that did not return normally. */
    public long thread() {
        return thread;
    }

    private void replaceThread() {
        if (threadRef != 0) {
            Lua.unref(main, threadRef);
        }
        thread = Lua.newThread(main);
        threadRef = Lua.ref(main);
    }

    /** Returns a thread that is ready for {@link #run}, with an empty stack and the state's global variables. */
    public long prepare() {
        if (Lua.status(thread) != 0) {
            replaceThread();
        }
        Lua.setTop(thread, 0);
        Lua.copy(main, Lua.GLOBALS);
        Lua.moveTo(main, thread, 1);
        Lua.replace(thread, Lua.GLOBALS);
        return thread;
    }

    /**
     * Calls the function that is below its arguments on the thread's stack.
     *
     * @param watchdog null for no time limit
     */
    public Outcome run(int arguments, @Nullable Watchdog watchdog) {
        limits.startRun(watchdog);
        Lua.setCountHook(thread, hook, HOOK_INSTRUCTIONS);
        Lua.setAllocator(main, limitingAllocator);
        int status;
        try {
            status = Lua.resume(thread, arguments);
        } finally {
            Lua.setAllocator(main, defaultAllocator);
        }
        if (limits.isStopping()) {
            setStopFlag(false);
        }
        Outcome stopReason = limits.endRun();
        if (stopReason != null) {
            return stopReason;
        }
        return switch (status) {
            case 0 -> Outcome.DONE;
            case Lua.YIELDED -> Outcome.YIELDED;
            default -> Outcome.FAILED;
        };
    }

    private void setStopFlag(boolean stopping) {
        Lua.pushRef(main, stopFlagRef);
        Lua.push(main, stopping);
        Lua.rawSet(main, -2, 1);
        Lua.setTop(main, -2);
    }

    /**
     * Keeps a long-running Java function interruptible. One unit is roughly one loop iteration.
     *
     * @throws LuaError if the run must stop
     */
    public void countWork(long units) throws LuaError {
        work += units;
        if (work >= WORK_PER_CHECK) {
            work = 0;
            checkLimits();
        }
    }

    private void checkLimits() throws LuaError {
        if (!limits.check()) {
            setStopFlag(true);
            throw LuaError.at("script stopped");
        }
    }

    // ------------------------------------------------------------------ upcalls; an exception here would abort the JVM

    @SuppressWarnings("unused") // called through ENTER
    private int enter(LuaFunction function, long caller) {
        Lua.setAllocator(main, defaultAllocator);
        try {
            checkLimits();
            return function.call(caller);
        } catch (LuaError error) {
            raise(caller, error);
        } catch (StackOverflowError deep) {
            raise(caller, LuaError.at("stack overflow"));
        } catch (OutOfMemoryError full) {
            raise(caller, LuaError.withoutLocation("not enough memory: jvm_heap_max is reached"));
        } catch (Throwable unexpected) {
            limits.fail(unexpected);
            setStopFlag(true);
            raise(caller, LuaError.at("internal error"));
        } finally {
            Lua.setAllocator(main, limitingAllocator);
        }
        return 1;
    }

    private static void raise(long caller, LuaError error) {
        String text = error.getMessage();
        if (text != null) {
            Lua.setTop(caller, 0);
            String location = "";
            if (error.hasLocation()) {
                Lua.where(caller, 1);
                location = String.valueOf(Lua.text(caller, -1));
            }
            Lua.push(caller, location + text);
        }
        Lua.raiseOnReturn(caller);
    }

    @SuppressWarnings("unused") // called through HOOK
    private void hook(long running, long debugRecord) {
        Lua.setAllocator(main, defaultAllocator);
        if (!limits.check()) {
            setStopFlag(true);
            Lua.raiseOnNextInstruction(running);
        }
        Lua.setAllocator(main, limitingAllocator);
    }

    @SuppressWarnings("unused") // called through ALLOCATE
    private long allocate(long userData, long block, long oldBytes, long newBytes) {
        return limits.permitsAllocation(oldBytes, newBytes)
                ? Lua.reallocate(defaultAllocator, block, oldBytes, newBytes)
                : 0;
    }

    // ------------------------------------------------------------------ memory

    /** Returns the memory that the state has allocated, including garbage. */
    public long usedBytes() {
        return Lua.usedBytes(main);
    }

    /** Returns the memory limit of this state. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Returns the maximum length of a string that a Java function builds. */
    public int maxStringBytes() {
        return (int) Math.min(MAX_STRING_BYTES, maxBytes / 2);
    }

    /** Returns an upper bound on the number of values that all tables of the state hold together. */
    public long maxStoredValues() {
        return usedBytes() / VALUE_BYTES;
    }

    public LuaMemory memory() {
        return memory;
    }

    /** Runs an incremental GC step of the given size, or a full collection if the state has grown much. */
    public void collectGarbage(int steps) {
        if (memory.hasGrown()) {
            memory.shrink();
        } else {
            Lua.collect(main, Lua.GC_STEP, steps);
        }
    }

    /** Frees the state and its upcall stubs. It must not be used afterwards. */
    @Override
    public void close() {
        Lua.close(main);
        callbacks.close();
    }
}

package dev.vedette.store.family.scripting;

import dev.vedette.lua.LuaUnavailableException;
import dev.vedette.lua.sandbox.Sandbox;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Owns a server's two sandboxes, one for EVAL and one for functions. Creating the first one in a process is
 * slow, so {@link #whenReady} creates them on a background thread. Callers that cannot wait create them
 * synchronously. Use only on the store's event loop.
 */
final class Sandboxes {

    /** Error text for clients. The reason goes only to the log, because it contains paths. */
    static final String UNAVAILABLE =
            "scripting is unavailable: the Lua library could not be loaded; see the server log";

    /** The memory limit is this value or a quarter of the machine or container, whichever is smaller. */
    private static final long MAX_MEMORY_BYTES = 1L << 30;

    private static final int SYSTEM_MEMORY_DIVISOR = 4;

    private final Scripting scripting;
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable Executor loop;
    private @Nullable Sandbox scripts;
    private @Nullable Sandbox functions;
    private boolean failureLogged;

    Sandboxes(Scripting scripting) {
        this.scripting = scripting;
    }

    /** Sets the executor of the event loop. Until then, sandboxes are always created synchronously. */
    void connect(Executor newLoop) {
        loop = newLoop;
    }

    // ------------------------------------------------------------------ access

    Sandbox forScripts() {
        Sandbox present = scripts;
        if (present == null) {
            present = create(false);
            scripts = present;
        }
        return present;
    }

    Sandbox forFunctions() {
        Sandbox present = functions;
        if (present == null) {
            present = create(true);
            functions = present;
        }
        return present;
    }

    private Sandbox create(boolean forFunctions) {
        try {
            return open(forFunctions);
        } catch (LuaUnavailableException e) {
            logFailure(e);
            throw e;
        }
    }

    private Sandbox open(boolean forFunctions) {
        Sandbox sandbox =
                new Sandbox(scripting.maxSandboxBytes(), state -> new RedisLibrary(scripting, state), forFunctions);
        sandbox.state().memory().limitBy(scripting::leftBytes);
        return sandbox;
    }

    static long defaultMaxBytes(long machineBytes) {
        return Math.min(MAX_MEMORY_BYTES, machineBytes / SYSTEM_MEMORY_DIVISOR);
    }

    private void logFailure(Throwable failure) {
        if (!(failure instanceof LuaUnavailableException)) {
            scripting.log().log(Level.ERROR, "Cannot create a Lua sandbox", failure);
        } else if (!failureLogged) {
            failureLogged = true;
            scripting.log().log(Level.ERROR, "Scripts and functions are unavailable: " + failure.getMessage());
        }
    }

    /** Returns the memory used by the EVAL sandbox. */
    long scriptBytes() {
        return scripts == null ? 0 : scripts.state().usedBytes();
    }

    /** Returns the memory used by the function sandbox. */
    long functionBytes() {
        return functions == null ? 0 : functions.state().usedBytes();
    }

    /** Returns the last memory refusal of either sandbox since it was last taken, or null. */
    @Nullable
    String takeRefusal() {
        String refusal = scripts == null ? null : scripts.state().memory().takeRefusal();
        return refusal != null || functions == null
                ? refusal
                : functions.state().memory().takeRefusal();
    }

    /** Discards the EVAL sandbox. It is freed once no script is running. */
    void dropScripts() {
        close(scripts);
        scripts = null;
    }

    /** Discards the function sandbox. It is freed once no script is running. */
    void dropFunctions() {
        close(functions);
        functions = null;
    }

    private void close(@Nullable Sandbox dropped) {
        if (dropped != null) {
            scripting.afterwards(dropped.state()::close);
        }
    }

    // ------------------------------------------------------------------ background creation

    /** Returns whether a script can start without waiting for the background thread. */
    boolean areReady() {
        return loop == null || scripts != null && functions != null;
    }

    /** Runs the task on the event loop once both sandboxes exist or their creation has failed. */
    void whenReady(Runnable task) {
        Executor eventLoop = loop;
        if (eventLoop == null || areReady()) {
            task.run();
            return;
        }
        waiting.add(task);
        if (waiting.size() > 1) {
            return;
        }
        boolean needsScripts = scripts == null;
        boolean needsFunctions = functions == null;
        Thread.ofPlatform().daemon().name("vedette-lua").start(() -> {
            try {
                Sandbox forScripts = needsScripts ? open(false) : null;
                Sandbox forFunctions = needsFunctions ? open(true) : null;
                eventLoop.execute(() -> onCreated(forScripts, forFunctions));
            } catch (RuntimeException | Error failure) {
                eventLoop.execute(() -> onFailure(failure));
            }
        });
    }

    /** Stops waiting for the background thread: creates the sandboxes synchronously and runs the waiting tasks. */
    void createNow() {
        if (!waiting.isEmpty()) {
            try {
                forScripts();
                forFunctions();
            } catch (RuntimeException | Error failure) {
                onFailure(failure);
            }
            runWaiting();
        }
    }

    private void onCreated(@Nullable Sandbox forScripts, @Nullable Sandbox forFunctions) {
        // A caller that could not wait may have created a sandbox in the meantime.
        if (scripts == null) {
            scripts = forScripts;
        } else if (forScripts != null) {
            forScripts.state().close();
        }
        if (functions == null) {
            functions = forFunctions;
        } else if (forFunctions != null) {
            forFunctions.state().close();
        }
        runWaiting();
    }

    /** Falls back to synchronous creation, so that each waiting command gets its own error reply. */
    private void onFailure(Throwable failure) {
        logFailure(failure);
        loop = null;
        runWaiting();
    }

    private void runWaiting() {
        List<Runnable> tasks = new ArrayList<>(waiting);
        waiting.clear();
        tasks.forEach(Runnable::run);
    }
}

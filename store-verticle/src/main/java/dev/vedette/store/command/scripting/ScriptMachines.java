package dev.vedette.store.command.scripting;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The two Lua states of a server: that of EVAL and that of the functions. Made by a thread of their own for those who can wait
 * ({@link #whenReady}), since the first time in a process takes a tenth of a second; at once for all others. Event loop of the
 * store.
 */
final class ScriptMachines {

    private final Scripting scripting;
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable Executor loop;
    private @Nullable ScriptMachine scripts;
    private @Nullable ScriptMachine functions;

    ScriptMachines(Scripting scripting) {
        this.scripting = scripting;
    }

    /** Sets what runs a task on the event loop later; before that, states are always made at once. */
    void connect(Executor newLoop) {
        loop = newLoop;
    }

    // ------------------------------------------------------------------ what there is

    ScriptMachine forScripts() {
        ScriptMachine present = scripts;
        if (present == null) {
            present = new ScriptMachine(scripting, false);
            scripts = present;
        }
        return present;
    }

    ScriptMachine forFunctions() {
        ScriptMachine present = functions;
        if (present == null) {
            present = new ScriptMachine(scripting, true);
            functions = present;
        }
        return present;
    }

    /** Memory that the scripts' state has, in bytes. */
    long scriptBytes() {
        return scripts == null ? 0 : scripts.state().usedBytes();
    }

    /** Memory that the functions' state has, in bytes. */
    long functionBytes() {
        return functions == null ? 0 : functions.state().usedBytes();
    }

    /** The scripts begin anew. */
    void dropScripts() {
        close(scripts);
        scripts = null;
    }

    /** The functions begin anew. */
    void dropFunctions() {
        close(functions);
        functions = null;
    }

    private void close(@Nullable ScriptMachine dropped) {
        if (dropped != null) {
            scripting.afterwards(dropped.state()::close);
        }
    }

    // ------------------------------------------------------------------ ahead of need

    /** Whether a script or function begins at once. */
    boolean areReady() {
        return loop == null || scripts != null && functions != null;
    }

    /** Does something when both are there. */
    void whenReady(Runnable task) {
        Executor known = loop;
        if (known == null || areReady()) {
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
                ScriptMachine forScripts = needsScripts ? new ScriptMachine(scripting, false) : null;
                ScriptMachine forFunctions = needsFunctions ? new ScriptMachine(scripting, true) : null;
                known.execute(() -> made(forScripts, forFunctions));
            } catch (RuntimeException | Error failure) {
                known.execute(() -> notMade(failure));
            }
        });
    }

    /** Whoever still waits for the other thread has waited long enough. */
    void makeNow() {
        if (!waiting.isEmpty()) {
            forScripts();
            forFunctions();
            runThoseWaiting();
        }
    }

    private void made(@Nullable ScriptMachine forScripts, @Nullable ScriptMachine forFunctions) {
        // Somebody who could not wait may have made one meanwhile.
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
        runThoseWaiting();
    }

    /** Whoever waits tries it and hears what is wrong. */
    private void notMade(Throwable failure) {
        scripting.log().log(Level.ERROR, "Scripts cannot run here", failure);
        loop = null;
        runThoseWaiting();
    }

    private void runThoseWaiting() {
        List<Runnable> tasks = new ArrayList<>(waiting);
        waiting.clear();
        tasks.forEach(Runnable::run);
    }
}

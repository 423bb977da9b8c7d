package dev.vedette.store.command;

import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;

/** The scripting engine's state, as far as command dispatch depends on it. */
@ApiStatus.Internal
public interface Scripts {

    /** Returns whether a script has exceeded busy-reply-threshold, so that other clients' commands get a BUSY error. */
    boolean isBusy();

    /** Returns the error for commands that cannot run while a script is busy. */
    String busyError();

    /** Returns whether the effects of the script's commands are written to the change stream. */
    boolean propagates();

    /** Returns whether Lua is initialized, so that a script can start immediately. */
    boolean isReady();

    /** Runs a task on the event loop once Lua is initialized. */
    void whenReady(Runnable task);

    /** Runs a task immediately if no script is running, and otherwise after the command that runs the script. */
    void afterwards(Runnable task);

    /** Returns whether work that touches the data must be deferred with {@link #afterwards} to keep its order. */
    boolean mustDefer();

    /** Runs work that was deferred while scripts ran. Called after each top-level command. */
    void settle();

    /** Returns the time for the TIME command. */
    Instant time();
}

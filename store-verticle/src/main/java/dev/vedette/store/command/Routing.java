package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.store.state.session.Session;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Decides in cluster mode whether this node serves a command's keys. Commands from the master are never routed. */
@ApiStatus.Internal
public interface Routing {

    /**
     * Returns the redirection or error for a client's command, or null if it may run here. Sets {@link Session#slot}.
     *
     * @param flags the command's flags or, for EXEC, their union with the queued commands' flags
     */
    @Nullable
    String refusal(Session session, Command command, Args args, long flags);

    /**
     * Like {@link #refusal}, for a command that the caller's script runs.
     *
     * @param crossSlot whether the script may use keys of several slots
     */
    @Nullable
    String scriptRefusal(Session caller, Command command, Args args, boolean crossSlot);

    /** Returns whether CLUSTER SETSLOT has marked the slot as migrating or importing here. */
    boolean movesKeyByKey(int slot);
}

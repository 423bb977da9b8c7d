package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.store.state.session.Session;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The ACL checks that the dispatcher applies to commands. */
@ApiStatus.Internal
public interface AccessControl {

    /** Returns whether clients must authenticate before they can run other commands. */
    boolean loginRequired();

    /**
     * Checks a command before it runs or is queued. EXEC checks each queued command again.
     *
     * @param queued whether EXEC is running the command
     * @return the error reply without the leading minus, or null if the command is allowed
     */
    @Nullable
    String refusal(Session session, Command command, Args args, boolean queued);

    /**
     * Returns whether the client's user may read every key with this command, including keys that no argument names.
     */
    boolean readsAllKeys(Session session, Command command, Args args);

    /** Returns whether the client's user may read, or modify, every key with the prefix, with this command. Logs a denial. */
    boolean allowsPrefix(Session session, Command command, Args args, byte[] prefix, boolean write);

    /**
     * Checks a command called by a script. {@code session} is the script's own, which has its own selected database.
     *
     * @return the error reply without the leading minus, or null if the command is allowed
     */
    @Nullable
    String scriptRefusal(Session session, Command command, Args args);

    /** Returns whether {@link #scriptRefusal} would allow the command, without recording a denial in the ACL log. */
    boolean permits(Session session, Command command, Args args);

    /** Returns whether the client's user may read a key with this command. It logs a denial, and may be used after the command. */
    Predicate<byte[]> readAccess(Session session, Command command, Args args);
}

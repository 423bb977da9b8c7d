package dev.vedette.store.command;

import dev.vedette.store.state.session.Session;
import org.jetbrains.annotations.ApiStatus;

/** Observes the commands that depend on data, on a server that clients may mistake for the master. */
@ApiStatus.Internal
public interface ClientWatch {

    /** Returns false after disconnecting the client. The command then neither runs nor gets a reply. */
    boolean admits(Session client, boolean mayReplicate);

    /** Called after a command or script has replied with an error, from that position of the output. May disconnect the client. */
    void failed(Session client, Command command, long replyStart);
}

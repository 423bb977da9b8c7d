package dev.vedette.store.replication.role;

import dev.vedette.commands.Errors;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.client.KeyWaits;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.List;
import java.util.function.Predicate;

/** Unblocks and disconnects clients when the role changes. Sentinels, voters and replication links stay connected. */
public record Applications(ClientRegistry registry, Dispatcher dispatcher) {

    /** Disconnects the matching applications once their replies are sent. They run no further command. */
    public void disconnect(Predicate<Session> filter) {
        for (Session client : List.copyOf(registry.all())) {
            if (client.kind() == Session.Kind.NORMAL
                    && !client.options.has(Flag.VOTER)
                    && !client.isSentinel()
                    && filter.test(client)) {
                disconnect(client);
            }
        }
    }

    void disconnect(Session client) {
        if (client.waiting() instanceof AckWait wait) {
            wait.timedOut(client); // repeated on a new connection, it would not cover this one's writes
        }
        dispatcher.closeGracefully(client);
    }

    /**
     * Ends the waits that cannot continue under the given master.
     *
     * @param keepKeyWaits true if the clients that wait for keys can still be served, or will be redirected
     */
    void unblock(String host, int port, boolean keepKeyWaits) {
        for (Session client : List.copyOf(registry.all())) {
            Session.Wait wait = client.waiting();
            if (wait == null || wait.survivesRoleChange() || keepKeyWaits && wait instanceof KeyWaits.KeyWait) {
                continue;
            }
            if (keepKeyWaits && wait instanceof AckWait) {
                wait.timedOut(client);
                dispatcher.blocked().endWait(client);
            } else {
                dispatcher
                        .blocked()
                        .endWait(
                                client,
                                client.options.has(Flag.FOLLOWS_REDIRECTS)
                                        ? Errors.redirect(host, port)
                                        : Roles.UNBLOCKED);
            }
        }
    }
}

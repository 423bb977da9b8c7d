package dev.vedette.store.state.client;

import dev.vedette.commands.CommandFlag;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.LinkedHashSet;
import java.util.Set;

/** The connected clients, and the tables of their watches, waits, subscriptions and pauses. */
public final class ClientState {

    public final ClientRegistry registry = new ClientRegistry();
    public final Watches watches = new Watches();
    public final KeyWaits keyWaits = new KeyWaits();
    public final CommitRounds commits = new CommitRounds();
    public final PubSub pubSub;
    /** Clients that sent MONITOR. */
    public final Set<Session> monitors = new LinkedHashSet<>();

    public final Tracking tracking;
    public final Pauses pauses;
    public final Migrations migrations;
    public final HeldSlots heldSlots;

    public ClientState(Instance instance, Keyspace keyspace) {
        pubSub = new PubSub(commits, keyspace);
        tracking = new Tracking(registry, instance, commits);
        pauses = new Pauses(instance.clock, registry);
        migrations = new Migrations(pauses);
        heldSlots = new HeldSlots(pauses);
    }

    /** Returns whether the end of the client's input cancels its current command, and thereby all later ones. */
    public boolean withdrawsOnClose(Session session) {
        if (session.isWaitingForOthers()) {
            return true;
        }
        // Sentinels and voters close a link when its request has timed out, and then decide without it.
        if (session.isSentinel() || session.options.has(Flag.VOTER)) {
            return session.isPostponed() || session.isBlocked();
        }
        // A command with progress has begun. A postponed BLPOP would take an element for a worker that has gone.
        return session.isPostponed()
                && session.progress() == null
                && (pauses.dropsAbandonedCommands()
                        || heldSlots.postpones(session.slot())
                        || session.lastCommandHas(CommandFlag.BLOCKING_POP));
    }

    /** Removes the client's watches, subscriptions, tracking and monitoring. */
    public void release(Session session) {
        watches.unwatch(session);
        pubSub.remove(session);
        tracking.disable(session);
        monitors.remove(session);
    }
}

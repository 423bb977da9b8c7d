package dev.vedette.store.state.client;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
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

    /** Removes the client's watches, subscriptions, tracking and monitoring. */
    public void release(Session session) {
        watches.unwatch(session);
        pubSub.remove(session);
        tracking.disable(session);
        monitors.remove(session);
    }
}

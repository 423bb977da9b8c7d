package dev.vedette.store.state.client;

import dev.vedette.store.state.session.Session;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Spreads periodic work on all clients over several ticks, so that idle connections cost little. Thread: the event loop. */
public final class ClientRotation {

    /** Up to this number of clients are all visited on every tick. */
    static final int SHARE_MIN = 100;

    /** Among more clients, a dormant one is visited once in this many rounds. */
    static final int DORMANT_ROUNDS = 5;

    private final ClientRegistry clients;
    private final int ticksPerRound;
    private final Queue<Session> unvisited = new ArrayDeque<>();
    private final Predicate<Session> dormant;
    private int share;
    private long round;

    /** @param ticksPerRound the maximum number of ticks in which a round visits all clients that were connected at its start */
    public ClientRotation(ClientRegistry clients, int ticksPerRound, Predicate<Session> dormant) {
        this.clients = clients;
        this.ticksPerRound = ticksPerRound;
        this.dormant = dormant;
    }

    /** Visits the next share of the connected clients. The visitor may disconnect any client. */
    public void tick(Consumer<Session> visitor) {
        if (unvisited.isEmpty()) {
            unvisited.addAll(clients.all());
            round++;
            share = Math.max(SHARE_MIN, Math.ceilDiv(unvisited.size(), ticksPerRound));
        }
        for (int i = 0; i < share && !unvisited.isEmpty(); i++) {
            Session session = unvisited.remove();
            if (isDue(session) && clients.get(session.id()) != null) {
                visitor.accept(session);
            }
        }
    }

    private boolean isDue(Session session) {
        return clients.count() <= SHARE_MIN || (session.id() + round) % DORMANT_ROUNDS == 0 || !dormant.test(session);
    }
}

package dev.vedette.store.state.client;

import dev.vedette.store.state.session.Session;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** Spreads periodic work on all clients over several ticks, so that idle connections cost little. Thread: the event loop. */
public final class ClientRotation {

    /** Up to this number of clients are all visited on every tick. */
    static final int SHARE_MIN = 100;

    private final ClientRegistry clients;
    private final int ticksPerRound;
    private final Queue<Session> unvisited = new ArrayDeque<>();
    private int share;

    /** @param ticksPerRound the maximum number of ticks in which a round visits all clients that were connected at its start */
    public ClientRotation(ClientRegistry clients, int ticksPerRound) {
        this.clients = clients;
        this.ticksPerRound = ticksPerRound;
    }

    /** Visits the next share of the connected clients. The visitor may disconnect any client. */
    public void tick(Consumer<Session> visitor) {
        if (unvisited.isEmpty()) {
            unvisited.addAll(clients.all());
            share = Math.max(SHARE_MIN, Math.ceilDiv(unvisited.size(), ticksPerRound));
        }
        for (int i = 0; i < share && !unvisited.isEmpty(); i++) {
            Session session = unvisited.remove();
            if (clients.get(session.id()) != null) {
                visitor.accept(session);
            }
        }
    }
}

package dev.vedette.store.replication.role;

import dev.vedette.controller.Handover;
import dev.vedette.store.state.client.Pauses;

/** Pauses the store's clients for a {@link Handover}. */
public record HandoverPause(Pauses pauses, Pauses.Purpose purpose, Roles roles) implements Handover.Clients {
    @Override
    public boolean pausePops() {
        boolean workers = roles.hasWorkers();
        pauses.pausePops(purpose, workers);
        return workers;
    }

    @Override
    public void pauseWrites() {
        pauses.begin(purpose, Long.MAX_VALUE, false);
    }

    @Override
    public void resume() {
        pauses.pausePops(purpose, false);
        pauses.end(purpose);
    }
}

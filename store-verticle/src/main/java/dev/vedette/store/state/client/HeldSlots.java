package dev.vedette.store.state.client;

import java.util.BitSet;

/** The hash slots on which no command may run, because a migration is handing them over to another shard. */
public final class HeldSlots {

    /** The reply once the outcome is overdue. The command has not run. */
    public static final String UNDECIDED =
            "CLUSTERDOWN The migration of this slot is undecided until a majority of the voters is reachable";

    private final Pauses pauses;
    private BitSet held = new BitSet();
    private BitSet refused = new BitSet();
    private boolean active;

    HeldSlots(Pauses pauses) {
        this.pauses = pauses;
    }

    /** Takes ownership of the sets. Returns true if postponed clients should now be {@linkplain #resumeClients resumed}. */
    public boolean set(BitSet postponedSlots, BitSet refusedSlots) {
        held.andNot(postponedSlots);
        boolean released = !held.isEmpty();
        held = postponedSlots;
        refused = refusedSlots;
        active = !held.isEmpty() || !refused.isEmpty();
        return released;
    }

    /** Lets postponed clients try again. Call between commands. */
    public void resumeClients() {
        pauses.resumeClients();
    }

    /** Returns whether any slot is postponed or refused. */
    public boolean isActive() {
        return active;
    }

    /** Returns whether the slot is postponed or refused. Like the methods below, it accepts -1 for no slot. */
    public boolean contains(int slot) {
        return active && (postpones(slot) || refuses(slot));
    }

    public boolean postpones(int slot) {
        return slot >= 0 && held.get(slot);
    }

    public boolean refuses(int slot) {
        return slot >= 0 && refused.get(slot);
    }
}

package dev.vedette.store.sharding.migration;

import dev.vedette.keyspace.Database;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.migration.SlotCustody;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Hides the keys that migrations leave on this node and, on a master, deletes them in short slices. Replicas and the AOF
 * receive one UNLINK per batch of keys.
 */
final class LeftoverKeys {

    private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);
    private static final int BATCH_KEYS = 256;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE_MILLIS = 1;
    private static final long BLOCKED_MILLIS = 50;

    private record Waiter(BitSet slots, Runnable done) {}

    private final MigrationHost host;
    /** The slots that may still have keys to delete. */
    private final BitSet pending = new BitSet();

    private final List<Waiter> waiters = new ArrayList<>();
    private SlotSet hidden = SlotSet.EMPTY;
    private boolean scheduled;

    LeftoverKeys(MigrationHost host) {
        this.host = host;
    }

    /** Applies a new map. */
    void follow(SlotCustody custody) {
        if (host.isLeading()) {
            // A slot that returns by another way than a migration must not show its old keys.
            BitSet returned = (BitSet) pending.clone();
            returned.andNot(custody.hidden().bits());
            returned.stream().forEach(slot -> deleteUntil(slot, System.nanoTime() + Long.MAX_VALUE / 2));
            pending.or(custody.obsolete().bits());
            schedule(PAUSE_MILLIS);
        } else {
            pending.clear();
            waiters.clear();
        }
        if (!custody.hidden().equals(hidden)) {
            hidden = custody.hidden();
            host.database().setHiddenSlots(hidden.bits());
            host.dataset().keyChanges.setSilentSlots(hidden.bits());
        }
    }

    /** Deletes the keys of hidden slots, and then runs {@code done} between commands. */
    void delete(BitSet slots, Runnable done) {
        pending.or(slots);
        waiters.add(new Waiter(slots, done));
        schedule(PAUSE_MILLIS);
    }

    private void schedule(long delayMillis) {
        if (!scheduled && (!pending.isEmpty() || !waiters.isEmpty())) {
            scheduled = true;
            host.after(delayMillis, this::slice);
        }
    }

    private void slice() {
        scheduled = false;
        if (!host.isLeading()) {
            return;
        }
        if (host.clients().pauses.isActive() || host.dataset().persistence.isLoading()) {
            schedule(BLOCKED_MILLIS);
            return;
        }
        long deadlineNanos = System.nanoTime() + SLICE_NANOS;
        int slot = pending.nextSetBit(0);
        while (slot >= 0 && deleteUntil(slot, deadlineNanos)) {
            slot = pending.nextSetBit(slot);
        }
        List<Waiter> served = waiters.stream()
                .filter(waiter -> !waiter.slots().intersects(pending))
                .toList();
        waiters.removeAll(served);
        served.forEach(waiter -> waiter.done().run());
        schedule(PAUSE_MILLIS);
    }

    /** Returns true if the slot is empty, and false if the deadline ({@link System#nanoTime}) came first. */
    private boolean deleteUntil(int slot, long deadlineNanos) {
        Database database = host.database();
        Dataset dataset = host.dataset();
        while (database.slotSize(slot) > 0) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
            List<byte[]> keys = new ArrayList<>();
            dataset.persistence.countChanges(database.removeSlotKeys(slot, BATCH_KEYS, keys::add));
            keys.forEach(key -> dataset.keyChanges.touched(database, key));
            if (dataset.keyChanges.propagates()) {
                keys.addFirst(UNLINK);
                dataset.changes.add(0, keys.toArray(byte[][]::new));
                dataset.changes.endUnit(false);
            }
        }
        pending.clear(slot);
        return true;
    }
}

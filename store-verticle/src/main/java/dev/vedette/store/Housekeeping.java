package dev.vedette.store;

import dev.vedette.store.command.ServerState;
import dev.vedette.store.heap.CompactionPolicy;
import dev.vedette.store.keyspace.ExpiryMode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Periodic background work, like Redis's serverCron: active expiry, save points, returning memory and INFO statistics.
 * Runs on the store's event loop, in short slices between commands.
 */
final class Housekeeping {

    /** The interval at which {@link #cycle} must be called. */
    static final long CYCLE_MILLIS = 100;

    private static final long EXPIRE_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Pause between expiry slices while more keys are due. Expiry then takes a quarter of the time, as in Redis. */
    private static final long EXPIRE_PAUSE_MILLIS = 3;

    /** The length of one defragmentation slice; the next constant is the pause between slices. */
    private static final long DEFRAGMENT_SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final long DEFRAGMENT_PAUSE_MILLIS = 5;
    /** Trimming runs only on an idle server, so its pauses can be short. */
    private static final long TRIM_PAUSE_MILLIS = 1;

    /** Commands executed by all servers in this process, including the warm-up's, because they share the heap. */
    private static final AtomicLong PROCESS_COMMANDS = new AtomicLong();

    private final StoreServer server;
    private final ServerState state;
    private final CompactionPolicy garbage;
    private boolean expiring;
    private boolean defragmenting;
    private long cycles;
    private long commandsCounted;

    Housekeeping(StoreServer server, CompactionPolicy garbage) {
        this.server = server;
        this.state = server.state;
        this.garbage = garbage;
    }

    void cycle() {
        state.tick();
        state.clock.alive();
        state.stats.sample(state.nowMillis());
        state.clientMemory.measure();
        state.clientMemory.evict();
        state.tracking.forgetKeysBeyondLimit();
        state.room.measure();
        state.memory.usedBytes(); // updates the peak
        expire();
        if (!server.scripting.isBusy()) {
            server.saving.tick();
            server.appendOnly.tick();
        }
        if (!defragmenting) {
            defragment();
        }
        long commands = countCommands();
        if (++cycles % (1000 / CYCLE_MILLIS) == 0
                && !state.keyspace.isSnapshotActive()
                && !state.persistence.isLoading()) {
            Runtime heap = Runtime.getRuntime();
            long data = state.memory.usedBytes() - state.keyspace.cellBytes() - state.memory.replicationBytes();
            garbage.look(heap.totalMemory() - heap.freeMemory(), heap.totalMemory(), data, commands);
        }
    }

    private long countCommands() {
        long commands = PROCESS_COMMANDS.addAndGet(state.stats.commandsProcessed - commandsCounted);
        commandsCounted = state.stats.commandsProcessed;
        return commands;
    }

    /**
     * Packs collections, defragments cells and trims spare capacity, in short slices. Under load this takes at most a
     * tenth of the time.
     */
    private void defragment() {
        long deadline = System.nanoTime() + DEFRAGMENT_SLICE_NANOS;
        boolean free = !server.scripting.isBusy();
        boolean moving = free && state.keyspace.defragment(deadline);
        defragmenting = moving || free && trimAtRest(deadline);
        if (defragmenting) {
            state.clock.after(moving ? DEFRAGMENT_PAUSE_MILLIS : TRIM_PAUSE_MILLIS, this::defragment);
        }
    }

    private boolean trimAtRest(long deadlineNanos) {
        boolean more = !garbage.isBusy(countCommands())
                && !garbage.isCompacting()
                && !state.persistence.isLoading()
                && state.keyspace.trim(deadlineNanos);
        if (more) {
            garbage.expectGarbage();
        }
        return more;
    }

    /** Deletes expired keys in short slices. A replica expires only keys that its own clients wrote. */
    private void expire() {
        if (expiring
                || !state.settings.activeExpire
                || state.persistence.loading
                || state.pauses.isActive()
                || server.scripting.isBusy()) {
            return;
        }
        if (state.replication.isReplica()) {
            server.localExpiry.expire();
            state.changes.endUnit(false);
            return;
        }
        ExpiryMode mode = state.keyspace.setExpiryMode(ExpiryMode.DELETE);
        long start = System.nanoTime();
        long deadline = start + EXPIRE_SLICE_NANOS;
        boolean all = true;
        for (int i = 0; i < state.keyspace.databaseCount(); i++) {
            all &= state.keyspace.database(i).expireDue(deadline);
        }
        state.keyspace.setExpiryMode(mode);
        state.changes.endUnit(false);
        long nanos = System.nanoTime() - start;
        state.stats.expireCycleNanos += nanos;
        state.latency.add("expire-cycle", TimeUnit.NANOSECONDS.toMillis(nanos), state.nowMillis());
        if (!all) {
            state.stats.expiredTimeCapReached++;
            expiring = true;
            state.clock.after(EXPIRE_PAUSE_MILLIS, () -> {
                expiring = false;
                state.tick();
                expire();
            });
        }
    }
}

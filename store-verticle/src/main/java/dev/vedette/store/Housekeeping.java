package dev.vedette.store;

import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.platform.heap.CompactionPolicy;
import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.client.ClientRotation;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Periodic background work, like Redis's serverCron: active expiry, save points, returning memory and INFO statistics.
 * Runs on the store's event loop, in short slices between commands.
 */
final class Housekeeping {

    /** The interval at which {@link #cycle} must be called. */
    static final long CYCLE_MILLIS = 100;

    private static final int CYCLES_PER_SECOND = (int) (1000 / CYCLE_MILLIS);

    /** Longer than the second between two checks of {@link #isDataInUse}. */
    private static final int IN_USE_CYCLES = 12;

    private static final long DORMANT_AFTER_MILLIS = 2000;

    private static final long EXPIRE_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Pause between expiry slices while more keys are due. Expiry then takes a quarter of the time, as in Redis. */
    private static final long EXPIRE_PAUSE_MILLIS = 3;

    /** The length of one defragmentation slice; the next constant is the pause between slices. */
    private static final long DEFRAGMENT_SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final long DEFRAGMENT_PAUSE_MILLIS = 5;
    /** The pause on an idle server, or while much memory is wasted. */
    private static final long SHORT_PAUSE_MILLIS = 1;

    /** Commands executed by all servers in this process, including the warm-up's, because they share the heap. */
    private static final AtomicLong PROCESS_COMMANDS = new AtomicLong();

    private final StoreServer server;
    private final CompactionPolicy garbage;
    private final ClientRotation clients;
    private final CopyMemoryGuard copies;
    private final Consumer<Session> connectionCheck;
    private boolean expiring;
    private boolean defragmenting;
    private long cycles;
    private long commandsCounted;
    private long dataAccesses;
    private long accessedCycle = -IN_USE_CYCLES;
    private Settings lastSettings;
    private volatile boolean dataInUse;

    Housekeeping(StoreServer server, CompactionPolicy garbage, Consumer<Session> connectionCheck) {
        this.server = server;
        this.garbage = garbage;
        lastSettings = server.instance.settings();
        this.clients = new ClientRotation(server.clients.registry, CYCLES_PER_SECOND, this::isDormant);
        this.copies = new CopyMemoryGuard(server);
        this.connectionCheck = connectionCheck;
    }

    void cycle() {
        server.instance.clock.tick();
        server.instance.clock.alive();
        server.stats.sample(server.instance.clock.nowMillis());
        server.memory.clients.settle();
        clients.tick(this::checkClient);
        server.memory.clients.evict();
        server.clients.tracking.forgetKeysBeyondLimit();
        copies.check();
        server.memory.usage.usedBytes(); // updates the peak
        server.memory.usage.share();
        expire();
        if (!server.scripting.isBusy()) {
            server.saving.tick();
            server.appendOnly.tick();
        }
        if (!defragmenting) {
            defragment();
        }
        noteDataUse();
        long commands = countCommands();
        if (++cycles % CYCLES_PER_SECOND == 0
                && server.memory.usage.watchesHeap()
                && !server.dataset.keyspace.isSnapshotActive()
                && !server.dataset.persistence.isLoading()) {
            Runtime heap = Runtime.getRuntime();
            long data = server.memory.usage.usedBytes()
                    + server.memory.usage.otherHeapDataBytes()
                    - server.dataset.keyspace.offHeapBytes()
                    - server.memory.usage.replicationBytes();
            garbage.look(heap.totalMemory() - heap.freeMemory(), heap.totalMemory(), data, commands);
        }
    }

    /** Returns true for an idle client that holds no buffers and cannot time out. Any substantial output recounts it at once. */
    private boolean isDormant(Session session) {
        return server.instance.settings().timeoutSeconds == 0
                && server.instance.clock.nowMillis() - session.lastInteractionMillis() > DORMANT_AFTER_MILLIS
                && session.counted.total() < 2 * ClientBytes.FIXED_BYTES;
    }

    private void checkClient(Session session) {
        server.memory.clients.measure(session);
        connectionCheck.accept(session);
    }

    private void noteDataUse() {
        long accesses = server.stats.get(Counter.KEYSPACE_HITS)
                + server.stats.get(Counter.KEYSPACE_MISSES)
                + server.stats.get(Counter.TOTAL_ERROR_REPLIES)
                + server.dataset.persistence.dirty();
        Settings settings = server.instance.settings();
        if (accesses != dataAccesses || !settings.equals(lastSettings) || server.clients.pauses.isActive()) {
            accessedCycle = cycles;
        }
        dataAccesses = accesses;
        lastSettings = settings;
        dataInUse = cycles - accessedCycle < IN_USE_CYCLES;
    }

    /** Returns whether a client has used a key, caused an error, changed a setting or been paused within about a second. Thread-safe. */
    boolean isDataInUse() {
        return dataInUse;
    }

    private long countCommands() {
        long commands = PROCESS_COMMANDS.addAndGet(server.stats.get(Counter.COMMANDS_PROCESSED) - commandsCounted);
        commandsCounted = server.stats.get(Counter.COMMANDS_PROCESSED);
        return commands;
    }

    /**
     * Packs collections, frees removed values, defragments and trims spare capacity, in short slices. Under load this takes at most a
     * tenth of the time, or a third while much memory is wasted.
     */
    private void defragment() {
        long deadline = System.nanoTime() + DEFRAGMENT_SLICE_NANOS;
        boolean free = !server.scripting.isBusy();
        boolean moving = free && server.dataset.keyspace.defragment(deadline);
        defragmenting = moving || free && trimAtRest(deadline);
        if (defragmenting) {
            boolean canWait = moving && !server.dataset.keyspace.isFragmented();
            server.instance.clock.after(canWait ? DEFRAGMENT_PAUSE_MILLIS : SHORT_PAUSE_MILLIS, this::defragment);
        }
    }

    private boolean trimAtRest(long deadlineNanos) {
        boolean more = !garbage.isBusy(countCommands())
                && !garbage.isCompacting()
                && !server.dataset.persistence.isLoading()
                && server.dataset.keyspace.trim(deadlineNanos);
        if (more) {
            garbage.expectGarbage();
        }
        return more;
    }

    /** Deletes expired keys in short slices. A replica expires only keys that its own clients wrote. */
    private void expire() {
        if (expiring
                || !server.instance.settings().activeExpire
                || server.dataset.persistence.load.isBlocking()
                || server.clients.pauses.isActive()
                || server.scripting.isBusy()) {
            return;
        }
        if (server.dataset.replication.isReplica()) {
            server.localExpiry.expire();
            server.dataset.changes.endUnit(false);
            return;
        }
        if (server.instance.settings().importMode || server.dataset.control.site.isStandby()) {
            return;
        }
        ExpiryMode mode = server.dataset.keyspace.setExpiryMode(ExpiryMode.DELETE);
        long start = System.nanoTime();
        long deadline = start + EXPIRE_SLICE_NANOS;
        long keysBefore = server.stats.get(Counter.EXPIRED_KEYS);
        long fieldsBefore = server.stats.get(Counter.EXPIRED_FIELDS);
        boolean all = true;
        for (int i = 0; i < server.dataset.keyspace.databaseCount(); i++) {
            all &= server.dataset.keyspace.database(i).expireDue(deadline);
        }
        server.dataset.keyspace.setExpiryMode(mode);
        server.dataset.keyOffsets.endRemovals();
        long nanos = System.nanoTime() - start;
        server.stats.add(Counter.EXPIRE_CYCLE_NANOS, nanos);
        server.stats.add(Counter.ACTIVELY_EXPIRED_KEYS, server.stats.get(Counter.EXPIRED_KEYS) - keysBefore);
        server.stats.add(Counter.ACTIVELY_EXPIRED_FIELDS, server.stats.get(Counter.EXPIRED_FIELDS) - fieldsBefore);
        server.latency.add("expire-cycle", TimeUnit.NANOSECONDS.toMillis(nanos), server.instance.clock.nowMillis());
        if (!all) {
            server.stats.increment(Counter.EXPIRED_TIME_CAP_REACHED);
            expiring = true;
            server.instance.clock.after(EXPIRE_PAUSE_MILLIS, () -> {
                expiring = false;
                server.instance.clock.tick();
                expire();
            });
        }
    }
}

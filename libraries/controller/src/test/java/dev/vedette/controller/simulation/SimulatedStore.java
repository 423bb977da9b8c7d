package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.Store;
import dev.vedette.file.Disk;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.NullUnmarked;

/** The data, persistence and held replies of a server. Every decision is the production agent's. */
@NullUnmarked
final class SimulatedStore implements Store, Store.Replies {
    static final Path STATE_FILE = Path.of("state.json");
    static final Path AOF = Path.of("appendonlydir");
    private static final long TIMEOUT_MS = 2000;

    private record Held(long offset, long sinceMs, Runnable send) {}

    final SimulatedProcess process;
    final ControlAgent agent;

    /** The slots that a migration has paused. */
    final BitSet migrating = new BitSet();

    History data = History.EMPTY;
    boolean loading = true;

    /** True if the replication position did not survive the restart. */
    boolean positionLost;

    private final Machine machine;
    private final Setup setup;
    private final Endpoint endpoint;
    private final SimulatedReplication replication;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private boolean holding;
    private String refusal;
    private Held overdue;

    /** The data in the AOF, or null while a full sync has suspended it. */
    private History fsynced;

    private int aofGeneration;
    private boolean flushing;
    private boolean diskFailing;
    private boolean acknowledgesFsynced;

    SimulatedStore(SimulatedProcess process, Setup setup) {
        this.process = process;
        this.setup = setup;
        machine = process.machine;
        endpoint = new Endpoint(machine.host, Machine.PORT, 0, setup.sharded() ? Machine.PORT : 0, "");
        replication = new SimulatedReplication(this);
        try {
            agent = new ControlAgent(process.platform, this);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        process.after(process.world.chance(15) ? 700 : 10, this::load);
    }

    private void load() {
        Volume volume = machine.volume;
        data = Objects.requireNonNullElse(volume.data, History.EMPTY);
        fsynced = data;
        loading = false;
        positionLost = !volume.verified;
        agent.start(volume.data == null ? null : new Loaded("replid", data.length, true, volume.verified));
    }

    void shutDown() {
        if (!loading && machine.disk == Machine.DiskState.WORKING) {
            machine.volume.data = data;
            machine.volume.verified = !positionLost;
            agent.stop("replid");
        }
    }

    /** Returns the shard for which this server accepts commands, or null. */
    Shard servedShard() {
        boolean serves =
                machine.isRunning() && refusal == null && !loading && !diskFailing && replication.acceptsWrites();
        return serves && agent.map() != null ? agent.state().shard() : null;
    }

    /** Runs a client's command, if this server considers itself the slot's master. */
    void serve(int slot, boolean write) {
        Shard shard = servedShard();
        if (shard != null && Ledger.owns(agent.map(), shard, slot) && !migrating.get(slot)) {
            Ledger ledger = process.world.ledger;
            History before = ledger.confirmed(slot);
            History shown = write ? data.slot(slot).next() : data.slot(slot);
            long arrivedMs = process.nowMs();
            append(data.with(slot, shown), () -> ledger.replied(shard, slot, shown, before, arrivedMs));
        }
    }

    /** Extends the stream, and runs the action when the agent releases it. */
    void append(History next, Runnable committed) {
        apply(next);
        replication.send();
        if (holding) {
            held.add(new Held(next.length, agent.nowMs(), committed));
            agent.streamAdvanced();
        } else {
            committed.run();
        }
    }

    void apply(History next) {
        data = next;
        flush();
    }

    /** Removes all data, and suspends the AOF until it has been rewritten. */
    void discard() {
        data = History.EMPTY;
        fsynced = null;
        aofGeneration++;
        positionLost = false;
        process.world.ledger.checkCopies();
    }

    private void flush() {
        if (flushing || loading || data.equals(fsynced)) {
            return;
        }
        flushing = true;
        History written = data;
        int generation = aofGeneration;
        Disk.Task write = () -> {
            process.disk.requireSpace();
            machine.volume.data = written;
            machine.volume.verified = true;
        };
        process.after(
                setup.fsyncAlways() && !diskFailing ? 0 : 600,
                () -> process.disk.inBackground(write, error -> {
                    flushing = false;
                    diskFailing = error != null;
                    fsynced = error == null && generation == aofGeneration ? written : fsynced;
                    agent.diskAdvanced();
                    replication.acknowledge();
                    flush();
                }));
    }

    long acknowledgedOffset() {
        return acknowledgesFsynced ? fsyncedOffset() : data.length;
    }

    @Override
    public SimulatedReplication replication() {
        return replication;
    }

    @Override
    public Replies replies() {
        return this;
    }

    @Override
    public boolean isSharded() {
        return setup.sharded();
    }

    @Override
    public WriteQuorum wantedQuorum() {
        return WriteQuorum.MAJORITY;
    }

    @Override
    public Path stateFile() {
        return STATE_FILE;
    }

    @Override
    public Path aofDirectory() {
        return AOF;
    }

    @Override
    public Endpoint endpoint(String host) {
        return endpoint;
    }

    @Override
    public Condition condition() {
        return new Condition(
                positionLost ? 0 : data.length,
                data.keys(),
                machine.priority,
                loading,
                replication.isLinked(),
                false,
                diskFailing,
                setup.autoRecover());
    }

    @Override
    public long offset() {
        return data.length;
    }

    @Override
    public long fsyncedOffset() {
        return fsynced == null ? -1 : fsynced.length;
    }

    @Override
    public boolean fsyncsEveryWrite() {
        return setup.fsyncAlways() && fsynced != null && !diskFailing;
    }

    @Override
    public void acknowledgeFsynced(boolean required) {
        acknowledgesFsynced = required;
        replication.acknowledge();
    }

    @Override
    public void obey(ClusterMap map) {}

    @Override
    public void refuse(String error) {
        refusal = error;
    }

    @Override
    public void mapSettled(ClusterMap map) {}

    @Override
    public void betweenScripts(Runnable task) {
        task.run();
    }

    @Override
    public boolean areHeld() {
        return holding;
    }

    @Override
    public void hold() {
        holding = true;
        positionLost = false;
        apply(data.next());
    }

    @Override
    public void release(long committedOffset) {
        overdue = overdue != null && overdue.offset <= committedOffset ? null : overdue;
        while (process.alive && !held.isEmpty() && held.peek().offset <= committedOffset) {
            held.poll().send.run();
        }
    }

    @Override
    public void stop(boolean discard) {
        if (discard) {
            held.clear();
        }
        holding = false;
        release(Long.MAX_VALUE);
    }

    @Override
    public void expire(long nowMs) {
        while (!held.isEmpty() && nowMs - held.peek().sinceMs >= TIMEOUT_MS) {
            Held expired = held.poll();
            overdue = overdue == null ? expired : overdue;
        }
    }

    @Override
    public long overdueMs(long nowMs) {
        return overdue == null ? 0 : nowMs - overdue.sinceMs;
    }

    @Override
    public long timeoutMs() {
        return TIMEOUT_MS;
    }
}

package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.ReplyRounds;
import dev.vedette.controller.agent.Store;
import dev.vedette.file.Disk;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Impairment;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.ReplicaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/** The data and persistence of a server. Every decision is the production agent's. */
@NullUnmarked
final class SimulatedStore implements Store, Store.Resources {
    static final Path STATE_FILE = Path.of("state.json");
    static final Path AOF = Path.of("appendonlydir");

    /** As in the store, a disk counts as failing while a change has waited this long for it. */
    private static final long LATE_MS = 1500;

    final SimulatedProcess process;
    final ControlAgent agent;

    /** The slots that a migration has paused. */
    final BitSet migrating = new BitSet();

    History data = History.EMPTY;
    boolean loading = true;

    /** True if the data cannot be continued by a partial resync. */
    boolean positionLost;

    String replid = "";

    private final Machine machine;
    private final Setup setup;
    private final Endpoint endpoint;
    private final SimulatedReplication replication;
    private final SimulatedGate gate;
    private final ArrayDeque<Runnable> afterScript = new ArrayDeque<>();
    private Impairment overload;
    private String refusal;

    /** The data in the AOF, or null while a full sync has suspended it. */
    private History fsynced;

    private int aofGeneration;
    private boolean flushing;
    private long waitingSinceMs;
    private boolean diskFailing;

    boolean quorumMember = true;
    private boolean acknowledgesFsynced;

    SimulatedStore(SimulatedProcess process, Setup setup) {
        this.process = process;
        this.setup = setup;
        machine = process.machine;
        endpoint = new Endpoint(machine.host, machine.port, 0, setup.sharded() ? machine.port : 0, "");
        replication = new SimulatedReplication(this);
        gate = new SimulatedGate(this, new ReplyRounds());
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
        Loaded loaded = volume.data == null ? null : new Loaded(volume.replid, data.length, true, volume.verified);
        replid = volume.replid;
        if (loaded == null || positionLost || !replication.isReplica()) {
            renewReplid();
        }
        agent.start(loaded);
    }

    void renewReplid() {
        String unique = machine + "-" + process.nowMs() + "-" + data.length;
        replid = "%08x-%s".formatted(unique.hashCode(), unique);
    }

    @Override
    public String replid() {
        return replid;
    }

    void shutDown() {
        if (!loading && !isBusy() && machine.disk == Machine.DiskState.WORKING) {
            machine.volume.data = data;
            machine.volume.verified = true;
            machine.volume.replid = replid;
            agent.stop(replid);
        }
    }

    /** Returns the shard for which this server accepts commands, or null. */
    Shard servedShard() {
        boolean stalled = isDiskLate() && machine.disk == Machine.DiskState.HUNG;
        boolean serves = machine.isRunning()
                && refusal == null
                && !loading
                && !diskFailing
                && !stalled
                && !isBusy()
                && replication.acceptsWrites();
        return serves && agent.map() != null ? agent.state().shard() : null;
    }

    /** Runs a client's command, if this server considers itself the slot's master. */
    void serve(int slot, boolean write) {
        Shard shard = write && overload == Impairment.MEMORY ? null : servedShard();
        if (shard != null && Ledger.owns(agent.map(), shard, slot) && !migrating.get(slot)) {
            Ledger ledger = process.world.ledger;
            History before = ledger.confirmed(slot);
            History shown = write ? data.slot(slot).next() : data.slot(slot);
            long arrivedMs = process.nowMs();
            Runnable reply = () -> ledger.replied(agent.state().map().version(), shard, slot, shown, before, arrivedMs);
            if (write) {
                append(data.with(slot, shown), reply);
            } else {
                gate.replyToRead(slot, reply);
            }
        }
    }

    /** Extends the stream, and runs the action when the agent releases it. */
    void append(History next, Runnable committed) {
        apply(next);
        replication.send();
        gate.reply(committed);
    }

    void apply(History next) {
        data = next;
        process.world.replids.putIfAbsent(next, replid);
        flush();
    }

    /** Removes all data, and suspends the AOF until it has been rewritten. */
    void discard() {
        data = History.EMPTY;
        fsynced = null;
        aofGeneration++;
        renewReplid();
        positionLost = false;
        process.world.ledger.checkCopies();
    }

    private void flush() {
        if (flushing || loading || data.equals(fsynced)) {
            return;
        }
        flushing = true;
        waitingSinceMs = process.nowMs();
        process.after(setup.fsyncAlways() && !diskFailing ? 1 : 600, this::fsync);
    }

    private void fsync() {
        if (loading) {
            flushing = false;
            return;
        }
        long startMs = process.nowMs();
        History written = data;
        String writtenReplid = replid;
        int generation = aofGeneration;
        Disk.Task write = () -> {
            process.disk.requireSpace();
            machine.volume.data = written;
            machine.volume.replid = writtenReplid;
            machine.volume.verified = true;
        };
        process.disk.inBackground(write, error -> {
            flushing = false;
            diskFailing = error != null;
            fsynced = error == null && generation == aofGeneration ? written : fsynced;
            agent.diskAdvanced();
            replication.acknowledge();
            flush();
            waitingSinceMs = startMs;
        });
    }

    /** Without {@code appendfsync always}, changes wait only for the write, which a slow fsync does not delay. */
    private boolean isDiskLate() {
        return flushing
                && process.nowMs() - waitingSinceMs > LATE_MS
                && (setup.fsyncAlways() || machine.disk == Machine.DiskState.HUNG);
    }

    long acknowledgedOffset() {
        return acknowledgesFsynced ? fsyncedOffset() : data.length;
    }

    @Override
    public SimulatedReplication replication() {
        return replication;
    }

    @Override
    public SimulatedGate replies() {
        return gate;
    }

    @Override
    public boolean isSharded() {
        return setup.sharded();
    }

    @Override
    public String groupId() {
        return machine.groupId;
    }

    @Override
    public WriteQuorum wantedQuorum() {
        return process.world.writeQuorum ? WriteQuorum.MAJORITY : WriteQuorum.OFF;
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
                data.length,
                data.keys(),
                machine.priority,
                loading,
                replication.isLinked(),
                false,
                diskFailing || isDiskLate(),
                setup.autoRecover(),
                machine.zone);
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
    public boolean wantsFsync() {
        return setup.fsyncAlways();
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
    public void obey(ClusterMap map, Shard own) {}

    @Override
    public void refuse(String error) {
        refusal = error;
    }

    @Override
    public void mapSettled(ClusterMap map) {
        Shard shard = agent.state().shard();
        if (map.sharded() && shard != null) {
            machine.moved = !shard.ledBy(agent.nodeId())
                    && (machine.moved || !shard.id().equals(machine.shardId));
            machine.shardId = shard.id();
        }
    }

    @Override
    public void betweenScripts(Runnable task) {
        if (isBusy()) {
            afterScript.add(task);
        } else {
            task.run();
        }
    }

    boolean isBusy() {
        return overload == Impairment.SCRIPT;
    }

    /** Fills the memory (OOM) or starts an endless script (BUSY). Null ends either, as a restart does. */
    void setOverload(Impairment cause) {
        overload = loading ? null : cause;
        while (!isBusy() && !afterScript.isEmpty()) {
            process.execute(afterScript.poll());
        }
    }

    @Override
    public Resources resources() {
        return this;
    }

    @Override
    public long redirections() {
        return 0;
    }

    @Override
    public boolean isLoadingIndexes() {
        return false;
    }

    @Override
    public Impairment overload() {
        return overload;
    }

    @Override
    public Set<Impairment> shortages() {
        return machine.disk == Machine.DiskState.FULL ? Set.of(Impairment.DISK) : Set.of();
    }

    @Override
    public boolean isQuorumMember() {
        return quorumMember;
    }

    @Override
    public ReplicaLimits replicaLimits() {
        return ReplicaLimits.DEFAULT;
    }
}

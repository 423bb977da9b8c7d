package dev.vedette.topology.migration;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Leader;
import dev.vedette.topology.Lineage;
import dev.vedette.topology.Migration;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumRules;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A cluster node around {@link QuorumRules} and the migration rules: its data, AOF, replication and clients. */
final class SimulatedNode {

    private record HeldReply(long offset, Runnable send) {}

    final int index;
    final Map<String, SimulatedMigration.Import> imports = new LinkedHashMap<>();
    QuorumState state;
    Data data = Data.EMPTY;
    boolean up = true;
    boolean paused;
    /** True from the loss of its disk until it has synchronized again. */
    boolean wiped;

    private final Simulation world;
    private final Map<String, SimulatedMigration.Export> exports = new LinkedHashMap<>();
    /** The offsets that the connected replicas have reported as fsynced. */
    private final Map<SimulatedNode, Long> replicas = new LinkedHashMap<>();

    private final List<HeldReply> held = new ArrayList<>();
    private long aofOffset;
    /** Whether this replica has synchronized with the master that its map names. */
    private boolean linked;

    SimulatedNode(Simulation world, int index) {
        this.world = world;
        this.index = index;
        state = QuorumState.start(
                new Leader("node" + index, world.newId(), world.newId()),
                new Endpoint("host", index + 1, 0, 0, ""),
                null,
                0);
    }

    String id() {
        return state.self().nodeId();
    }

    boolean running() {
        return up && !paused;
    }

    private boolean leading() {
        return state.role() instanceof Role.Leading;
    }

    /** Returns whether this run of the node is its shard's master in the committed map, whatever the node knows. */
    boolean leadsIn(ClusterMap committed) {
        Shard shard = committed.shardOf(id());
        return up && shard != null && shard.leader().equals(state.self());
    }

    /** Returns whether the node acts in its shard's newest epoch. A deposed master may be promoted again before it notices. */
    boolean isCurrentIn(ClusterMap committed) {
        Shard shard = committed.shardOf(id());
        return shard != null && state.role().equals(new Role.Leading(shard.epoch()));
    }

    NodeReport report() {
        long version = state.map() == null ? 0 : state.map().version();
        boolean stale = !linked && world.obeys(Rule.PROMOTE_ONLY_FROM_CURRENT_HISTORY);
        Leader self = state.self();
        return new NodeReport(
                0,
                id(),
                self.startId(),
                self.copyId(),
                state.endpoint(),
                WriteQuorum.OFF,
                false,
                "",
                version,
                0,
                0,
                data.offset,
                1,
                false,
                0,
                null,
                List.of(),
                stale,
                0,
                0,
                false,
                false,
                null,
                new Lineage("", List.of()),
                new Fitness(null, 0, 0, List.of(), true, List.of(), null),
                null,
                null);
    }

    void receive(ClusterMap map) {
        handle(new QuorumEvent.MapReceived(map));
    }

    private void handle(QuorumEvent event) {
        QuorumRules.Step step = QuorumRules.step(state, event, world.nowMs, data.offset);
        state = step.state();
        if (step.newRole()) {
            replicas.clear();
            held.clear();
            linked = false;
        }
        while (!held.isEmpty() && held.getFirst().offset() <= state.committed()) {
            held.removeFirst().send().run();
        }
        if (step.newMap()) {
            followMigrations(Objects.requireNonNull(state.map()));
        }
    }

    private void followMigrations(ClusterMap map) {
        Shard own = Objects.requireNonNull(state.shard());
        for (String id : List.copyOf(imports.keySet())) {
            if (map.migration(id) == null || !leading()) {
                Objects.requireNonNull(imports.remove(id)).step(new TargetRules.Ended());
            }
        }
        for (SimulatedMigration.Export export : exports.values()) {
            if (map.migration(export.migration.id()) == null) {
                export.step(new SourceRules.Ended(
                        !own.slots().contains(export.migration.slots().first())));
            }
        }
        exports.values().removeIf(export -> export.phase == SourceRules.Phase.DONE);
        for (Migration migration : leading() ? map.migrations() : List.<Migration>of()) {
            if (migration.sourceShardId().equals(own.id())) {
                exports.computeIfAbsent(
                        migration.id(), id -> new SimulatedMigration.Export(world, this, map, migration));
            } else if (migration.targetShardId().equals(own.id())) {
                imports.computeIfAbsent(migration.id(), id -> new SimulatedMigration.Import(world, this, migration));
            }
        }
    }

    void tick() {
        handle(new QuorumEvent.Tick());
        if (!world.faulty || world.chance(30)) {
            aofOffset = data.offset;
        }
        if (state.role() instanceof Role.Following following) {
            replicate(world.nodes.get(following.master().port() - 1), following.epoch());
        } else if (leading()) {
            housekeeping();
            List.copyOf(exports.values()).forEach(SimulatedMigration.Export::tick);
            List.copyOf(imports.values()).forEach(SimulatedMigration.Import::tick);
        }
    }

    /** Expires keys, and now and then deletes leftovers. */
    private void housekeeping() {
        SlotCustody custody = SlotCustody.of(Objects.requireNonNull(state.map()), id());
        BigInteger hidden = world.obeys(Rule.NO_EXPIRY_WHILE_IMPORTING) ? Data.mask(custody.hidden()) : BigInteger.ZERO;
        BigInteger doomed = world.chance(15) ? data.expiring.andNot(hidden) : BigInteger.ZERO;
        if (!world.faulty || world.chance(5)) {
            doomed = doomed.or(data.keys.and(Data.mask(custody.obsolete())));
        }
        if (doomed.signum() != 0) {
            write(new Data.Change(Data.Kind.DELETE, doomed));
        }
    }

    private void replicate(SimulatedNode master, long epoch) {
        if (!master.running()
                || !master.state.acceptsReplica(Simulation.CLUSTER, epoch)
                || !world.passes(master, this)) {
            if (world.chance(20) && master.running() && master.replicas.remove(this) != null) {
                master.handle(new QuorumEvent.LinkClosed(state.self().copy()));
            }
            return;
        }
        if (!master.data.startsWith(data)) {
            handle(new QuorumEvent.CopyReplaced(world.newId()));
        }
        data = master.data;
        aofOffset = Math.min(aofOffset, data.offset);
        linked = true;
        wiped = false;
        if (world.passes(this, master)) {
            master.replicas.put(this, aofOffset);
            master.handle(new QuorumEvent.Acked(state.self().copy(), epoch, data.offset));
        }
    }

    void write(Data.Change change) {
        data = data.apply(change);
        exports.values().forEach(export -> export.changed(change));
    }

    /** Returns the offset up to which this master would confirm an import. */
    long durableOffset() {
        long offset = world.obeys(Rule.WAIT_FOR_TARGET_AOF) ? aofOffset : data.offset;
        if (world.obeys(Rule.WAIT_FOR_TARGET_REPLICAS)) {
            offset = replicas.values().stream().reduce(offset, Math::min);
            offset = world.quorum ? Math.min(offset, state.committed()) : offset;
        }
        return offset;
    }

    boolean serves(int slot, boolean write) {
        Shard shard = state.shard();
        if (!leading() || shard == null || !shard.slots().contains(slot) || shard.phase() == Shard.Phase.FOUNDING) {
            return false;
        }
        return exports.values().stream()
                .filter(export -> export.migration.slots().contains(slot))
                .allMatch(export -> switch (export.phase.access()) {
                    case SERVE -> true;
                    case HOLD -> !write && !world.obeys(Rule.HOLD_READS);
                    case REFUSE -> !world.obeys(Rule.NEVER_RESUME_AFTER_COMMIT);
                });
    }

    /** Runs a client's command on a slot, unless this node holds or redirects it. */
    void serve(int slot) {
        boolean write = world.chance(60);
        if (!running() || !serves(slot, write)) {
            return;
        }
        Promises promises = world.promises;
        Data.Change change = write ? randomWrite(slot) : new Data.Change(Data.Kind.SET, BigInteger.ZERO);
        BigInteger seen = data.keys;
        BigInteger written = promises.written;
        BigInteger deleted = promises.deleted;
        write(change);
        Runnable reply = () -> {
            promises.observed(this, slot, seen, written, deleted);
            promises.acknowledged(change);
            world.replies++;
        };
        if (write) {
            aofOffset = data.offset;
        }
        if (world.quorum) {
            held.add(new HeldReply(data.offset, reply));
        } else if (isCurrentIn(world.map)) {
            // Without a write quorum, a deposed master's replies carry no promise.
            reply.run();
        }
    }

    private Data.Change randomWrite(int slot) {
        BigInteger expiring = data.expiring.and(Data.mask(slot));
        BigInteger present = data.keys.and(Data.mask(slot));
        if (expiring.signum() != 0 && world.chance(40)) {
            return new Data.Change(Data.Kind.PERSIST, expiring);
        }
        if (present.signum() != 0 && world.chance(20)) {
            BigInteger key = Data.key(present.getLowestSetBit());
            world.promises.deleting(key);
            return new Data.Change(Data.Kind.DELETE, key);
        }
        return new Data.Change(world.chance(50) ? Data.Kind.SET : Data.Kind.SET_WITH_TTL, world.newKey(slot));
    }

    /** Kills the process. It comes back with the state that this method leaves. */
    void crash(boolean diskLost) {
        Data kept = diskLost ? Data.EMPTY : data.upTo(aofOffset);
        Leader self = state.self();
        String copyId = kept.equals(data) && !diskLost ? self.copyId() : world.newId();
        state = QuorumState.start(new Leader(id(), world.newId(), copyId), state.endpoint(), state.map(), 0);
        data = kept;
        aofOffset = kept.offset;
        wiped |= diskLost;
        up = false;
        paused = false;
        linked = false;
        replicas.clear();
        held.clear();
        exports.clear();
        imports.clear();
    }

    @Override
    public String toString() {
        return id() + " (at " + data.offset + ")";
    }
}

package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server around {@link QuorumRules}: its data, replication links, held replies and disk. */
final class SimulatedNode {

    private record HeldReply(long offset, History observed, History confirmedAtArrival) {}

    final int index;
    final Endpoint endpoint;

    /** Models appendfsync always: the data and the copy id survive a crash. */
    final boolean durable;

    QuorumState state;
    History history = History.EMPTY;
    boolean up = true;
    boolean paused;

    private final Simulation world;
    private final List<HeldReply> held = new ArrayList<>();
    private final List<SimulatedLink> replicas = new ArrayList<>();
    private @Nullable SimulatedLink master;
    private @Nullable ClusterMap storedMap;

    SimulatedNode(Simulation world, int index, boolean durable) {
        this.world = world;
        this.index = index;
        this.durable = durable;
        endpoint = Endpoint.of("host", index);
        state = QuorumState.start(new Leader(world.newId(), world.newId(), world.newId()), endpoint, null);
    }

    boolean running() {
        return up && !paused;
    }

    boolean leading() {
        return state.role() instanceof Role.Leading;
    }

    void handle(QuorumEvent event) {
        QuorumRules.Step step = QuorumRules.step(state, event, world.nowMs, history.offset);
        state = step.state();
        for (QuorumEffect effect : step.effects()) {
            switch (effect) {
                // The write is asynchronous, so a restart may find an older map.
                case QuorumEffect.MapAccepted accepted ->
                    storedMap = storedMap == null || world.chance(70) ? accepted.map() : storedMap;
                case QuorumEffect.RoleChanged changed -> changeRole(changed.role());
                case QuorumEffect.Committed committed -> release(committed.offset());
            }
        }
        if (leading() && !held.isEmpty()) {
            release(commitWithoutRule());
        }
    }

    private void changeRole(Role role) {
        world.log(this + " becomes " + role);
        if (role instanceof Role.Leading leading) {
            world.invariants.led(leading.epoch(), state.self());
        }
        if (world.obeys(Rule.DISCARD_HELD_REPLIES)) {
            held.clear();
        }
        closeReplicas();
        if (world.obeys(Rule.FENCE_OLD_MASTER)) {
            closeMaster();
        }
    }

    /** Returns the offset that a master without one of the commit rules would release, or -1. */
    private long commitWithoutRule() {
        Shard shard = Objects.requireNonNull(state.shard());
        Map<Copy, Progress> progress = state.leadership().replicas();
        MapChange.SetInSync proposal = state.leadership().proposal();
        if (shard.phase() != Shard.Phase.ENFORCED) {
            return -1;
        } else if (!world.obeys(Rule.COMMIT_LOWEST_OFFSET)) {
            return progress.values().stream().mapToLong(Progress::acked).max().orElse(-1);
        } else if (proposal == null || (world.obeys(Rule.WAIT_UNTIL_REMOVED) && world.obeys(Rule.WAIT_WHILE_ADDING))) {
            return -1;
        }
        List<Copy> awaited = world.obeys(Rule.WAIT_UNTIL_REMOVED) ? shard.inSync() : proposal.inSync();
        return awaited.stream()
                .map(progress::get)
                .filter(Objects::nonNull)
                .mapToLong(Progress::acked)
                .min()
                .orElse(-1);
    }

    private void release(long committed) {
        while (!held.isEmpty() && held.getFirst().offset() <= committed) {
            HeldReply reply = held.removeFirst();
            world.invariants.replied(reply.observed(), reply.confirmedAtArrival());
        }
    }

    /** Runs a client's command, if this node believes that it is the master. */
    void serve(boolean write) {
        Shard shard = state.shard();
        if (!leading() || shard == null || shard.phase() != Shard.Phase.ENFORCED) {
            return;
        }
        if (write || world.obeys(Rule.CONFIRM_READS)) {
            history = history.append(write);
            replicas.forEach(link -> link.toReplica.add(new SimulatedLink.Stream(history)));
        }
        held.add(new HeldReply(history.offset, history.data(), world.invariants.confirmed()));
        release(world.obeys(Rule.HOLD_REPLIES) ? state.committed() : history.offset);
    }

    void tick() {
        handle(new QuorumEvent.Tick());
        if (master == null && state.role() instanceof Role.Following following) {
            master = world.connect(this, following);
            master.toMaster.add(new SimulatedLink.Handshake(history));
        }
    }

    void receiveAsMaster(SimulatedLink link, SimulatedLink.Message message) {
        if (message instanceof SimulatedLink.Handshake(History theirs)
                && state.acceptsReplica(Simulation.CLUSTER, link.epoch)) {
            replicas.add(link);
            if (!history.startsWith(theirs) || world.chance(10)) {
                link.toReplica.add(new SimulatedLink.FullSync());
            }
            link.toReplica.add(new SimulatedLink.Stream(history));
        } else if (message instanceof SimulatedLink.Ack(Copy copy, long offset) && replicas.contains(link)) {
            link.copy = copy;
            handle(new QuorumEvent.Acked(copy, link.epoch, offset));
        } else if (!(message instanceof SimulatedLink.Close)) {
            link.toReplica.add(new SimulatedLink.Close());
        } else if (replicas.remove(link) && link.copy != null) {
            handle(new QuorumEvent.LinkClosed(link.copy));
        }
    }

    void receiveAsReplica(SimulatedLink link, SimulatedLink.Message message) {
        if (!link.equals(master)) {
            return;
        }
        if (message instanceof SimulatedLink.FullSync) {
            if (world.obeys(Rule.NEW_COPY_BEFORE_FULL_SYNC)) {
                handle(new QuorumEvent.CopyReplaced(world.newId()));
            }
            history = History.EMPTY;
        } else if (message instanceof SimulatedLink.Stream(History received)) {
            history = received;
            link.toMaster.add(new SimulatedLink.Ack(state.self().copy(), history.offset));
        } else {
            master = null;
        }
    }

    void closeMaster() {
        if (master != null) {
            master.toMaster.add(new SimulatedLink.Close());
            master = null;
        }
    }

    private void closeReplicas() {
        replicas.forEach(link -> link.toReplica.add(new SimulatedLink.Close()));
        replicas.clear();
    }

    /** Kills the process. It comes back with the state that this method leaves. */
    void crash(boolean diskLost) {
        up = false;
        paused = false;
        held.clear();
        closeMaster();
        closeReplicas();
        Leader self = state.self();
        boolean intact = durable && !diskLost;
        if (!intact) {
            history = diskLost ? History.EMPTY : history.upTo(world.random.nextLong(history.offset + 1));
        }
        if (diskLost) {
            storedMap = null;
        }
        Leader next = new Leader(
                diskLost ? world.newId() : self.nodeId(),
                world.obeys(Rule.REGISTER_AFTER_START) ? world.newId() : self.startId(),
                intact || !world.obeys(Rule.NEW_COPY_AT_START) ? self.copyId() : world.newId());
        state = QuorumState.start(next, endpoint, storedMap);
    }

    void failDisk() {
        handle(new QuorumEvent.CopyReplaced(world.newId()));
        closeMaster();
    }

    @Override
    public String toString() {
        return "node " + index + " (" + state.self().copyId() + " at " + history.offset + ")";
    }
}

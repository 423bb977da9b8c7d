package dev.vedette.controller.simulation;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/** One process's part in a {@link SimulatedRaft}. {@code LogContract} holds it to the behaviour of the real log. */
@NullUnmarked
final class SimulatedLog implements Log {
    static final long TIMEOUT_MS = 3000;
    private static final Path DIRECTORY = Path.of("raft");
    private static final VoterStatus SPARE = VoterStatus.inactive(null);

    private final SimulatedProcess process;
    private final Machine machine;
    private Runnable changed;
    private String suspension;
    private ClusterMap map;
    private VoterStatus status = SPARE;
    private long heardMs;
    boolean resting;

    SimulatedLog(SimulatedProcess process) {
        this.process = process;
        machine = process.machine;
    }

    SimulatedRaft raft() {
        return changed == null ? null : machine.volume.raft;
    }

    boolean isActive() {
        return process.alive && !process.paused && changed != null && error() == null;
    }

    boolean canWrite() {
        return machine.disk != Machine.DiskState.HUNG;
    }

    boolean talksWith(SimulatedLog other) {
        return machine.talksWith(other.machine);
    }

    private String error() {
        return machine.disk == Machine.DiskState.FULL ? "The disk is full" : suspension;
    }

    /** Receives the group's state from its leader, or notes that no leader is in contact. */
    void heartbeat(SimulatedLog leader, long term, Map<String, Long> unresponsive) {
        if (leader == null) {
            if (process.nowMs() - heardMs > (resting ? 4 : 1) * SimulatedRaft.ELECTION_MS && status.leader() != null) {
                show(
                        map,
                        new VoterStatus(
                                VoterStatus.Role.FOLLOWER, null, status.term(), status.voters(), Map.of(), null));
            }
        } else if (!raft().voters.contains(self())) {
            var _ = leave();
        } else {
            heardMs = process.nowMs();
            boolean leads = equals(leader);
            VoterStatus.Role role = leads ? VoterStatus.Role.LEADER : VoterStatus.Role.FOLLOWER;
            show(
                    leads || canWrite() ? raft().maps.getLast() : map,
                    new VoterStatus(role, leader.self(), term, raft().voters, leads ? unresponsive : Map.of(), null));
        }
    }

    private void show(ClusterMap newMap, VoterStatus newStatus) {
        boolean same = map != null && newMap != null && map.version() == newMap.version() && status.sameAs(newStatus);
        map = newMap;
        status = newStatus;
        if (!same) {
            changed.run();
        }
    }

    private void load() {
        SimulatedRaft raft = raft();
        if (raft == null) {
            show(null, SPARE);
        } else {
            show(
                    process.world.any(raft.maps),
                    new VoterStatus(VoterStatus.Role.FOLLOWER, null, 0, raft.voters, Map.of(), null));
        }
    }

    /** Joins a group. Returns the reason for refusing, or null. */
    String enter(SimulatedRaft group) {
        if (group.equals(raft())) {
            return null;
        }
        String refusal = refusal(group.founding);
        if (refusal == null) {
            machine.volume.raft = group;
            load();
        }
        return refusal;
    }

    private String refusal(Founding founding) {
        Founding own = raft() == null ? null : raft().founding;
        boolean free = own == null
                || own.equals(founding)
                || (own.clusterId().equals(founding.clusterId())
                        && own.map().generation() < founding.map().generation());
        return !free ? "this voter belongs to another group" : canWrite() ? error() : "the disk hangs";
    }

    private Voter self() {
        return new Voter(changed == null ? "" : machine.volume.voterId, machine.address);
    }

    @Override
    public Future<Void> open(Runnable listener) {
        changed = listener;
        machine.volume.voterId = Objects.requireNonNullElseGet(machine.volume.voterId, process.platform::newId);
        load();
        return Future.succeededFuture();
    }

    @Override
    public Path directory() {
        return DIRECTORY;
    }

    @Override
    public void setAddress(String address) {}

    @Override
    public Identity identity() {
        ClusterMap first = raft() == null ? null : raft().founding.map();
        return new Identity(
                self(),
                first == null ? null : first.clusterId(),
                first == null ? 0 : first.generation(),
                false,
                process.world.featureLevel);
    }

    @Override
    public ClusterMap map() {
        return map;
    }

    @Override
    public VoterStatus status() {
        return error() == null ? status : VoterStatus.inactive(error());
    }

    @Override
    public Future<Identity> identify(String address) {
        return process.world.request(process, address, peer -> Future.succeededFuture(peer.log.identity()));
    }

    @Override
    public Future<Void> found(Founding founding) {
        String refusal = founding.voters().containsKey(self().id())
                ? refusal(founding)
                : "the founding does not name this voter";
        if (refusal != null || !process.alive) {
            return Future.failedFuture(refusal);
        }
        String key = founding.clusterId() + founding.map().version() + founding.voters();
        enter(process.world.rafts.computeIfAbsent(key, _ -> new SimulatedRaft(process.world, founding)));
        return Future.succeededFuture();
    }

    private <T> Future<T> commit(Function<SimulatedRaft, T> action) {
        SimulatedRaft raft = raft();
        if (raft == null || !isActive()) {
            return Future.failedFuture("this process is not a running voter");
        }
        Promise<T> result = Promise.promise();
        process.after(TIMEOUT_MS, () -> result.tryFail("the change was not confirmed"));
        raft.submit(this, () -> {
            T value = action.apply(raft);
            if (value != null) {
                process.after(1, () -> result.tryComplete(value));
            }
        });
        return result.future();
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        World world = process.world;
        SimulatedRaft raft = raft();
        if (raft != null && isActive() && world.chance(world.lossPercent)) {
            world.after(world.random.nextLong(TIMEOUT_MS), () -> raft.submit(null, () -> raft.apply(change)));
        }
        return commit(group -> group.apply(change));
    }

    @Override
    public Future<Void> changeVoters(Voter add, String removeId) {
        return commit(raft -> {
                    List<Voter> voters = new ArrayList<>(raft.voters);
                    voters.removeIf(voter -> voter.id().equals(removeId) || voter.equals(add));
                    if (add != null) {
                        SimulatedLog spare = raft.find(add);
                        if (spare == null || !spare.talksWith(raft.leader) || spare.enter(raft) != null) {
                            return null;
                        }
                        voters.add(add);
                    }
                    // The new voters must commit the change too.
                    if (2
                                    * voters.stream()
                                            .map(raft::find)
                                            .filter(Objects::nonNull)
                                            .count()
                            <= voters.size()) {
                        return null;
                    }
                    raft.setVoters(List.copyOf(voters));
                    return true;
                })
                .mapEmpty();
    }

    @Override
    public void campaign(long term) {
        if (raft() != null && isActive()) {
            raft().elect(this, term);
        }
    }

    @Override
    public Future<Void> transferLeadership(String voterId) {
        if (status().role() != VoterStatus.Role.LEADER) {
            return Future.failedFuture("it is not the leader");
        }
        raft().voters.stream()
                .filter(voter -> voter.id().equals(voterId))
                .forEach(voter -> raft().elect(raft().find(voter), status.term()));
        return Future.succeededFuture();
    }

    @Override
    public void rest(boolean now) {
        resting = now;
    }

    @Override
    public void suspend(String reason) {
        suspension = reason;
    }

    @Override
    public Future<Void> leave() {
        machine.volume.voterId = process.platform.newId();
        machine.volume.raft = null;
        load();
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> close() {
        machine.crash();
        return Future.succeededFuture();
    }
}

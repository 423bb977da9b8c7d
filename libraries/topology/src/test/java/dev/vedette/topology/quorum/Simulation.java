package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One seeded run of a replication group: random faults and client commands, then a calm period in which writes must resume. */
final class Simulation {

    static final String CLUSTER = "cluster";

    private static final int ROUND_MS = 100;
    private static final int FAULTY_ROUNDS = 120;
    private static final int CALM_ROUNDS = 100;
    private static final int MAX_NODES = 7;

    /** The voters' position in the connectivity matrix. */
    private static final int VOTERS = MAX_NODES;

    final SplittableRandom random;
    final Invariants invariants = new Invariants();
    final int slowPercent;
    long nowMs;
    boolean faulty = true;

    private final @Nullable Rule removed;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimulatedLink> links = new ArrayList<>();
    private final List<Object> transcript = new ArrayList<>();
    private final boolean[][] blocked = new boolean[MAX_NODES + 1][MAX_NODES + 1];
    private final SimulatedVoters voters;
    private int ids;

    Simulation(long seed, @Nullable Rule removed) {
        this.removed = removed;
        random = new SplittableRandom(seed);
        slowPercent = random.nextInt(90);
        int count = chance(70) ? 3 : 5;
        boolean durable = chance(50);
        for (int i = 0; i < count; i++) {
            nodes.add(new SimulatedNode(this, i, durable));
        }
        SimulatedNode first = nodes.getFirst();
        voters = new SimulatedVoters(
                this,
                ClusterMap.ofGroup(
                        CLUSTER, WriteQuorum.MAJORITY, first.state.self(), first.endpoint, chance(30), count, 1));
    }

    /** Runs the simulation. Returns false if so many copies were destroyed that none of the listed ones is left. */
    boolean run() {
        int faultPercent = 5 + random.nextInt(35);
        for (int round = 0; round < FAULTY_ROUNDS; round++) {
            faulty = round >= 8;
            if (faulty && chance(faultPercent)) {
                injectFault();
                checkInvariants();
            }
            round();
        }
        faulty = false;
        heal();
        for (int round = 0; round < CALM_ROUNDS; round++) {
            long before = invariants.confirmed().offset;
            if (!failOverIfNeeded()) {
                return false;
            }
            round();
            boolean complete = voters.map.onlyShard().inSync().size() == nodes.size();
            if (complete && invariants.confirmed().offset > before) {
                return true;
            }
        }
        throw new Invariants.Violation("the group did not recover after the faults ended");
    }

    private void round() {
        nowMs += ROUND_MS;
        for (SimulatedNode node : nodes) {
            if (node.running()) {
                node.tick();
                if (chance(60)) {
                    node.serve(chance(60));
                }
                if (reachesVoters(node) && (!faulty || chance(50))) {
                    voters.poll(node);
                }
                checkInvariants();
            }
        }
        for (SimulatedLink link : List.copyOf(links)) {
            while (passes(link.master, link.replica) && !link.toReplica.isEmpty()) {
                link.replica.receiveAsReplica(link, link.toReplica.remove());
                checkInvariants();
            }
            while (passes(link.replica, link.master) && !link.toMaster.isEmpty()) {
                link.master.receiveAsMaster(link, link.toMaster.remove());
                checkInvariants();
            }
        }
        voters.deliver();
        checkInvariants();
    }

    private boolean passes(SimulatedNode from, SimulatedNode to) {
        return to.running() && !blocked[from.index][to.index] && (!faulty || chance(85));
    }

    private void injectFault() {
        SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
        int other = chance(30) ? VOTERS : random.nextInt(nodes.size());
        switch (random.nextInt(20)) {
            case 0 ->
                fault("isolate", node, () -> {
                    for (int i = 0; i <= MAX_NODES; i++) {
                        blocked[node.index][i] = true;
                        blocked[i][node.index] = true;
                    }
                });
            case 1, 2 -> fault("block one way to " + other + " from", node, () -> blocked[node.index][other] = true);
            case 3 -> fault("pause", node, () -> node.paused = true);
            case 4 -> fault("crash", node, () -> node.crash(false));
            case 5 ->
                fault("restart", node, () -> {
                    node.crash(chance(20));
                    node.up = true;
                });
            case 6 -> fault("reset the replication link of", node, node::closeMaster);
            case 7 -> {
                voters.hasMajority = chance(50);
                log("voters have a majority: " + voters.hasMajority);
            }
            case 8, 9, 10 -> fault("fail over to", node, () -> voters.promote(node, true));
            case 11 -> fault("planned failover to", node, () -> voters.promote(node, false));
            case 12 -> changeMembership(node);
            case 13 -> {
                if (!obeys(Rule.REFUSE_MANUAL_CHANGES)) {
                    fault("load an old dump on", node, () -> node.history = node.history.upTo(node.history.offset / 2));
                } else if (node.running() && chance(30)) {
                    fault("fail the disk of", node, node::failDisk);
                }
            }
            case 14, 15 ->
                fault("resume", node, () -> {
                    node.up = true;
                    node.paused = false;
                });
            default -> heal();
        }
    }

    private void changeMembership(SimulatedNode node) {
        if (nodes.size() < MAX_NODES && chance(50)) {
            nodes.add(new SimulatedNode(this, nodes.size(), node.durable));
            log("add " + nodes.getLast());
        } else {
            fault(
                    "forget",
                    node,
                    () -> voters.propose(new MapChange.Forget(node.state.self().nodeId())));
        }
    }

    private void fault(String name, SimulatedNode node, Runnable action) {
        log(name + " " + node);
        action.run();
    }

    private void heal() {
        log("heal");
        voters.hasMajority = true;
        for (boolean[] row : blocked) {
            Arrays.fill(row, false);
        }
        for (SimulatedNode node : nodes) {
            node.up = true;
            node.paused = false;
        }
    }

    /** Promotes a listed copy if the map's master no longer exists. Returns false if there is none. */
    private boolean failOverIfNeeded() {
        Shard shard = voters.map.onlyShard();
        if (nodes.stream().anyMatch(node -> node.state.self().equals(shard.leader()))) {
            return true;
        }
        Optional<SimulatedNode> best = nodes.stream()
                .filter(node -> shard.mayPromote(node.state.self().copy(), node.history.offset))
                .max(Comparator.comparingLong(node -> node.history.offset));
        best.ifPresent(node -> voters.promote(node, true));
        return best.isPresent();
    }

    SimulatedLink connect(SimulatedNode replica, Role.Following role) {
        links.add(new SimulatedLink(replica, nodes.get(role.master().port()), role.epoch()));
        return links.getLast();
    }

    boolean reachesVoters(SimulatedNode node) {
        return !blocked[node.index][VOTERS];
    }

    boolean obeys(Rule rule) {
        return rule != removed;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    String newId() {
        return "#" + ++ids;
    }

    void checkInvariants() {
        invariants.check(voters.map, nodes);
    }

    void log(Object event) {
        transcript.add(Map.entry(nowMs, event));
    }

    String transcript() {
        return transcript.stream().map(Object::toString).collect(Collectors.joining("\n"));
    }

    long epoch() {
        return voters.map.currentEpoch();
    }
}

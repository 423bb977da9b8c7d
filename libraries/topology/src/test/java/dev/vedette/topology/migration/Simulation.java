package dev.vedette.topology.migration;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Migration;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.topology.quorum.QuorumState;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One seeded run of a cluster, with or without a write quorum: clients, migrations and random faults, then a calm period in
 * which every migration must end and every leftover must disappear. The voters are one log that applies {@link MapRules}.
 */
final class Simulation {

    static final String CLUSTER = "cluster";

    private static final int ROUND_MS = 100;
    private static final int FAULTY_ROUNDS = 150;
    private static final int CALM_ROUNDS = 100;

    private record Delayed(long dueMs, long order, Runnable action) {}

    final Promises promises = new Promises();
    final List<SimulatedNode> nodes = new ArrayList<>();
    final boolean quorum;
    ClusterMap map;
    long nowMs;
    boolean faulty;
    int commits;
    int aborts;
    int failovers;
    int replies;

    private final SplittableRandom random;
    private final @Nullable Rule removed;
    private final int slowPercent;
    /** The last row and column stand for the voters. */
    private final boolean[][] blocked;

    private final PriorityQueue<Delayed> inFlight =
            new PriorityQueue<>(Comparator.comparingLong(Delayed::dueMs).thenComparingLong(Delayed::order));
    private final List<Object> transcript = new ArrayList<>();
    private final int[] keysUsed = new int[Data.SLOTS];
    private boolean hasMajority = true;
    private int ids;

    Simulation(long seed, @Nullable Rule removed) {
        this.removed = removed;
        random = new SplittableRandom(seed);
        quorum = chance(40);
        slowPercent = random.nextInt(50);
        int shards = 2 + random.nextInt(2);
        int count = shards * (quorum ? 3 : 1 + random.nextInt(3));
        blocked = new boolean[count + 1][count + 1];
        for (int i = 0; i < count; i++) {
            nodes.add(new SimulatedNode(this, i));
        }
        QuorumState first = nodes.getFirst().state;
        map = ClusterMap.ofLoneNode(
                CLUSTER, "shard0", quorum ? WriteQuorum.MAJORITY : WriteQuorum.OFF, first.self(), first.endpoint(), 1);
        commit(new MapChange.AddSlots("shard0", SlotSet.of(0, Data.SLOTS - 1)));
        for (SimulatedNode node : nodes.subList(1, count)) {
            commit(new MapChange.Join(node.state.self(), node.state.endpoint(), "shard" + node.index, SlotSet.EMPTY));
            if (node.index >= shards) {
                commit(new MapChange.Replicate(
                        node.id(), nodes.get(node.index % shards).id()));
            }
        }
    }

    /** Runs the simulation. Returns false if a shard is left without a node that may be promoted. */
    boolean run() {
        int faultPercent = 3 + random.nextInt(30);
        for (int round = 0; round < FAULTY_ROUNDS; round++) {
            faulty = round >= 8;
            if (faulty && chance(faultPercent)) {
                injectFault();
            }
            if (faulty && chance(25)) {
                beginMigration();
            }
            round();
        }
        faulty = false;
        heal();
        for (int round = 0; round < CALM_ROUNDS; round++) {
            round();
            List<Shard> leaderless = map.shards().values().stream()
                    .filter(shard -> !node(shard.leader().nodeId()).leadsIn(map))
                    .toList();
            nodes.stream()
                    .filter(node -> leaderless.contains(map.shardOf(node.id())))
                    .forEach(this::promote);
            if (leaderless.isEmpty() && map.migrations().isEmpty() && inFlight.isEmpty() && hasNoLeftovers()) {
                return true;
            }
        }
        if (nodes.stream().filter(node -> node.leadsIn(map)).count()
                < map.shards().size()) {
            return false;
        }
        throw new IllegalStateException("a migration or its leftovers remain after the faults ended");
    }

    private boolean hasNoLeftovers() {
        return nodes.stream()
                .allMatch(node ->
                        node.data.keys.andNot(Data.mask(shardOf(node).slots())).signum() == 0);
    }

    private void round() {
        nowMs += ROUND_MS;
        for (SimulatedNode node : nodes) {
            if (node.running()) {
                node.tick();
                node.serve(random.nextInt(Data.SLOTS));
                if (!blocked[node.index][nodes.size()] && (!faulty || chance(60))) {
                    poll(node);
                }
            }
        }
        while (!inFlight.isEmpty() && inFlight.element().dueMs() <= nowMs) {
            inFlight.remove().action().run();
        }
        promises.check(map, nodes);
    }

    private void poll(SimulatedNode node) {
        node.state.proposals().forEach(this::propose);
        ClusterMap current = map;
        if (node.state.accepts(current)) {
            later(() -> {
                if (node.running() && !blocked[node.index][nodes.size()]) {
                    node.receive(current);
                }
            });
        }
    }

    /** A proposal is delayed and overtaken, but repeated until the voters have a majority. */
    void propose(MapChange change) {
        later(() -> {
            if (hasMajority) {
                commit(change);
            } else {
                inFlight.add(new Delayed(nowMs + 10 * ROUND_MS, ids++, () -> propose(change)));
            }
        });
    }

    private void later(Runnable action) {
        inFlight.add(new Delayed(nowMs + (faulty && chance(slowPercent) ? random.nextInt(2000) : 0), ids++, action));
    }

    private void commit(MapChange change) {
        ClusterMap before = map;
        map = MapRules.apply(before, change).map();
        if (map.version() == before.version()) {
            return;
        }
        log(change);
        if (change instanceof MapChange.CommitMigration commit) {
            commits++;
            promises.migrated(
                    Objects.requireNonNull(before.migration(commit.id())).slots());
        } else if (map.migrations().size() < before.migrations().size()) {
            aborts++;
        }
        if (change instanceof MapChange.Promote promote) {
            failovers++;
            if (!quorum) {
                promises.failedOverWithoutQuorum(
                        Objects.requireNonNull(map.shards().get(promote.shardId()))
                                .slots());
            }
            if (!obeys(Rule.PROMOTION_ABORTS)) {
                map = new ClusterMap(
                        CLUSTER,
                        map.version(),
                        map.currentEpoch(),
                        true,
                        map.writeQuorum(),
                        map.nodes(),
                        map.shards(),
                        map.marks(),
                        before.migrations(),
                        map.voters(),
                        0,
                        null,
                        null);
            }
        }
        promises.check(map, nodes);
    }

    private void beginMigration() {
        Shard source = shardOf(anyNode());
        Shard target = shardOf(anyNode());
        int first = random.nextInt(Data.SLOTS);
        SlotSet slots = SlotSet.of(first, random.nextInt(first, Data.SLOTS)).intersection(source.slots());
        propose(new MapChange.BeginMigration(
                new Migration(newId(), source.id(), target.id(), slots), source.version(), target.version()));
    }

    /** Proposes any node that the rules allow, whether or not its master is alive. */
    private void promote(SimulatedNode node) {
        Shard shard = shardOf(node);
        NodeReport report = node.report();
        boolean allowed = shard.ledBy(node.id()) ? !node.wiped : shard.isOffsetComparable(report);
        if (node.running() && allowed) {
            MapChange change = new MapChange.Promote(
                    shard.id(), shard.version(), node.state.self(), report.offset(), List.of(), false);
            log("propose to promote " + node);
            propose(change);
        }
    }

    private void injectFault() {
        SimulatedNode node = anyNode();
        int kind = random.nextInt(16);
        log("fault " + kind + " at " + node);
        switch (kind) {
            case 0 -> {
                for (int i = 0; i < blocked.length; i++) {
                    blocked[node.index][i] = true;
                    blocked[i][node.index] = true;
                }
            }
            case 1, 2 -> blocked[node.index][random.nextInt(blocked.length)] = true;
            case 3 -> node.paused = true;
            case 4 -> node.crash(false);
            case 5, 6 -> {
                node.crash(chance(10));
                node.up = true;
            }
            case 7 -> hasMajority = chance(50);
            case 8, 9, 10, 11, 12 -> promote(node);
            default -> heal();
        }
    }

    private void heal() {
        hasMajority = true;
        for (boolean[] row : blocked) {
            Arrays.fill(row, false);
        }
        for (SimulatedNode node : nodes) {
            node.up = true;
            node.paused = false;
        }
    }

    boolean passes(SimulatedNode from, SimulatedNode to) {
        return to.running() && !blocked[from.index][to.index] && (!faulty || chance(75));
    }

    private SimulatedNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    SimulatedNode node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findAny().orElseThrow();
    }

    private Shard shardOf(SimulatedNode node) {
        return Objects.requireNonNull(map.shardOf(node.id()));
    }

    /** Returns a key that has never been written, or none if the slot's keys are used up. */
    BigInteger newKey(int slot) {
        int key = keysUsed[slot]++ * Data.SLOTS + slot;
        return key < Data.KEYS ? Data.key(key) : BigInteger.ZERO;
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

    void log(Object event) {
        transcript.add(Map.entry(nowMs, event));
    }

    String transcript() {
        return transcript.stream().map(Object::toString).collect(Collectors.joining("\n"));
    }
}

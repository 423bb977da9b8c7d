package dev.vedette.controller.simulation;

import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.HostRemoval;
import dev.vedette.controller.node.Redirect;
import dev.vedette.controller.node.Refusal;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * Founds a group of nodes, changes its settings and its hosts, and replaces and copies directories, under crashes, partitions and full
 * disks. Besides the {@link Ledger}'s invariants, it checks these:
 *
 * <ul>
 *   <li>There is one group, with one map. A copied directory never starts.
 *   <li>A host that joins is in the map before its server starts.
 *   <li>No node ever applies a refused change, and two changes never start from the same value.
 *   <li>Once the faults end, exactly the members vote, are in sync, and have the last acknowledged change.
 * </ul>
 */
@NullUnmarked
public final class NodeSimulation {
    private static final String COUNTER = "counter";

    /** A healthy group rests after this long without clients. */
    static final long TO_REST_MS = 18_000;

    final World world;
    final Setup setup = new Setup(false, 3, true, false, FeatureLevel.LATEST);
    final List<SimulatedNode> all = new ArrayList<>();

    private final List<SimulatedNode> members = new ArrayList<>();
    private final Set<Integer> acknowledged = new HashSet<>();
    private final Set<String> appliedChanges = new HashSet<>();
    private final Set<String> refusedChanges = new HashSet<>();
    private String groupId;

    /** The clients pause until then, so that faults also strike a group that rests. */
    long clientsResumeMs;

    NodeSimulation(World world) {
        this.world = world;
    }

    /** The entry point for {@link MutationTest}. */
    public static void runSeed(long seed) {
        new NodeSimulation(new World(seed)).run();
    }

    void run() {
        List<SimulatedNode> founders = addFounders(world.chance(30));
        disturb();
        awaitWhole();
        for (int i = 0; i < 2; i++) {
            SimulatedNode known = world.any(members);
            SimulatedNode added = add(false);
            added.peers = hosts(List.of(known, added));
            added.sentinel.start();
            disturb();
            awaitWhole();
        }
        startCopy(world.any(members));
        world.any(members).wipe();
        disturb();
        awaitWhole();
        if (world.chance(40)) {
            loseFounders(founders);
            return;
        }
        for (int i = 0; i < 2; i++) {
            remove(world.any(members));
            awaitWhole();
        }
    }

    private List<SimulatedNode> addFounders(boolean witness) {
        world.writeQuorum = !witness;
        List<SimulatedNode> founders = List.of(add(false), add(false), add(witness));
        founders.forEach(node -> node.peers = hosts(founders));
        runClients();
        return founders;
    }

    /** Founds a group of three without faults. */
    void foundQuietly() {
        addFounders(false);
        heal();
        awaitWhole();
    }

    private SimulatedNode add(boolean witness) {
        all.add(new SimulatedNode(this, witness));
        members.add(all.getLast());
        return all.getLast();
    }

    private static List<String> hosts(List<SimulatedNode> nodes) {
        return nodes.stream().map(node -> node.sentinel.host).sorted().toList();
    }

    boolean hasClients() {
        return world.nowMs >= clientsResumeMs;
    }

    private void runClients() {
        world.after(world.random.nextInt(20, 300), this::runClients);
        for (SimulatedNode node : all) {
            if (node.server != null && node.server.isRunning() && hasClients()) {
                node.server.store().serve(0, world.chance(70));
            }
            ClusterMap map = node.monitor == null ? null : node.sentinel.process.group.map();
            if (map != null && world.ledger.map != null && !map.clusterId().equals(world.ledger.map.clusterId())) {
                world.violated("Safety: " + node + " has a second map");
            }
        }
    }

    // ------------------------------------------------------------------ the nodes' reports

    void joined(SimulatedNode node) {
        groupId = groupId == null ? node.owner.groupId() : groupId;
        if (!groupId.equals(node.owner.groupId())) {
            world.violated("Safety: " + node + " is in a second group");
        }
    }

    void startsServer(SimulatedNode node) {
        Group group = world.ledger.map == null ? null : world.ledger.map.group();
        if (node.owner.founded()
                && !group.members().containsKey(node.memberId)
                && !group.removed().containsKey(node.memberId)) {
            world.violated("Safety: " + node + " starts its server before it is in the map");
        }
    }

    void applied(Group group) {
        group.history().forEach(edit -> appliedChanges.add(edit.after()));
        checkRefusals();
    }

    private void checkRefusals() {
        if (!Collections.disjoint(refusedChanges, appliedChanges)) {
            world.violated("Safety: a refused change has been applied");
        }
    }

    // ------------------------------------------------------------------ faults

    private void disturb() {
        if (world.chance(10)) {
            clientsResumeMs = world.nowMs + TO_REST_MS + world.random.nextInt(4000);
            world.run(TO_REST_MS);
        }
        for (int step = world.random.nextInt(3, 10); step > 0; step--) {
            SimulatedNode node = world.any(members);
            switch (world.random.nextInt(8)) {
                case 0 -> node.end(Machine::crash);
                case 1, 2 -> isolate(List.of(node));
                case 3 -> node.machines().forEach(machine -> machine.disk = Machine.DiskState.FULL);
                case 4, 5 -> heal();
                case 6 -> cutOffDuringCommit(node);
                default -> increment(node);
            }
            increment(world.any(members));
            world.run(world.random.nextInt(2500));
        }
        heal();
    }

    /** The voters may commit the change although this node never learns of it. */
    private void cutOffDuringCommit(SimulatedNode node) {
        isolate(List.of(node));
        world.lossPercent = 100;
        increment(node);
        world.lossPercent = 0;
        world.run(8000);
    }

    void isolate(List<SimulatedNode> side) {
        List<Machine> inside =
                side.stream().flatMap(node -> node.machines().stream()).toList();
        for (Machine other : world.machines) {
            if (!inside.contains(other)) {
                other.unreachable.addAll(inside);
                inside.forEach(machine -> machine.unreachable.add(other));
            }
        }
    }

    void heal() {
        for (Machine machine : world.machines) {
            machine.unreachable.clear();
            machine.disk = Machine.DiskState.WORKING;
        }
        members.forEach(node -> node.sentinel.start());
    }

    /** Starts a snapshot of a member on another host, with the group's peers or with others. */
    private void startCopy(SimulatedNode original) {
        SimulatedNode copy = new SimulatedNode(this, original.server == null);
        original.monitor.save();
        for (int i = 0; i < copy.machines().size(); i++) {
            copy.machines().get(i).volume = original.machines().get(i).volume.snapshot();
        }
        copy.peers = hosts(List.of(copy, world.chance(50) ? world.any(members) : new SimulatedNode(this, true)));
        copy.sentinel.start();
        if (copy.exit == null) {
            world.violated("Safety: a copy of " + original + " has started");
        }
    }

    /** The founders list only each other. Once they have joined again, they restart while the later hosts are cut off. */
    private void loseFounders(List<SimulatedNode> founders) {
        founders.forEach(SimulatedNode::wipe);
        world.run(world.random.nextInt(5000));
        heal();
        world.require(
                "the founders join the later hosts", () -> founders.stream().allMatch(node -> node.owner != null));
        founders.forEach(node -> node.end(Machine::crash));
        if (world.chance(50)) {
            founders.forEach(node -> node.sentinel.volume.files.keySet().removeIf(file -> file.startsWith("m")));
        }
        heal();
        isolate(founders);
        world.run(10_000);
        heal();
        world.run(3000);
        world.ledger.lossRequested = true;
        members.getLast()
                .sentinel
                .process
                .group
                .commands
                .recoverVoters(true)
                .onSuccess(reply -> world.ledger.votersRecovered(reply, true));
        world.require("the founders are members again", () -> founders.stream().allMatch(SimulatedNode::serves));
    }

    // ------------------------------------------------------------------ the operator

    private static int counter(Group group) {
        return Integer.parseInt(
                group.settings().directives().getOrDefault(COUNTER, "0").split(" ")[0]);
    }

    /** Each value names its command, so that a refused one can be recognized. */
    private Future<String> increment(SimulatedNode at) {
        if (!at.serves()) {
            return Future.failedFuture("the node is down");
        }
        String command = at.sentinel.process.platform.newId();
        List<String> values = new ArrayList<>();
        return at.changes
                .commit(image -> {
                    Group group = image.group();
                    if (group.history().stream().anyMatch(edit -> values.contains(edit.after()))) {
                        values.removeIf(
                                value -> group.history().stream().noneMatch(edit -> value.equals(edit.after())));
                        return Future.succeededFuture(new GroupChanges.Proposal(null, ""));
                    }
                    values.add(counter(group) + 1 + " " + command);
                    Group.Edit edit = new Group.Edit(group.revision() + 1, 0, false, COUNTER, null, values.getLast());
                    return Future.succeededFuture(
                            new GroupChanges.Proposal(new MapChange.EditSettings(edit, null), ""));
                })
                .onSuccess(_ -> {
                    if (!acknowledged.add(Integer.parseInt(values.getLast().split(" ")[0]))) {
                        world.violated("Safety: two changes have started from the same value");
                    }
                })
                .onFailure(failure -> {
                    if (failure instanceof Refusal || failure instanceof Redirect) {
                        refusedChanges.addAll(values);
                        checkRefusals();
                    }
                });
    }

    /** Repeats the command until it succeeds, after faults during its first attempt. */
    private void remove(SimulatedNode leaving) {
        members.remove(leaving);
        if (world.chance(50)) {
            leaving.end(Machine::cutPower);
        }
        Supplier<Future<String>> command =
                () -> new HostRemoval(world.any(members).changes, leaving.sentinel.host).run();
        var _ = command.get();
        world.run(world.random.nextInt(100));
        disturb();
        world.require("all members serve", () -> members.stream().allMatch(SimulatedNode::serves));
        world.require("the host is removed", () -> world.reply(command.get()).startsWith("Removed"));
        leaving.end(Machine::crash);
        leaving.sentinel.start();
        world.require(
                "the removed node stays out", () -> String.valueOf(leaving.exit).contains(DirectoryOwner.REMOVED));
    }

    void awaitWhole() {
        requireMembers();
        long sinceMs = world.nowMs;
        world.require("writes resume", () -> world.ledger.writtenSince(0, sinceMs));
        world.require(
                "a change commits",
                () -> !world.reply(increment(world.any(members))).startsWith("ERR"));
        int last = Collections.max(acknowledged);
        world.require(
                "every member has the last change",
                () -> members.stream().allMatch(node -> counter(node.applied) >= last));
        // A late failover can shrink the in-sync set to two. Losing one and crashing the other needs RECOVER-SHARD.
        requireMembers();
    }

    private void requireMembers() {
        List<Machine> servers =
                members.stream().flatMap(node -> Stream.ofNullable(node.server)).toList();
        world.require("exactly the members are in the map, vote and are in sync", () -> {
            ClusterMap map = world.ledger.map;
            return map != null
                    && members.stream()
                            .allMatch(node ->
                                    node.serves() && map.group().members().containsKey(node.memberId))
                    && map.group().hosts().equals(hosts(members))
                    && map.voters().size() == members.size()
                    && map.nodes().size() == servers.size()
                    && servers.stream().allMatch(this::isInSync);
        });
    }

    private boolean isInSync(Machine server) {
        return world.writeQuorum
                ? server.agent().state().inSync()
                        && world.ledger
                                .map
                                .onlyShard()
                                .inSync()
                                .contains(server.agent().state().self().copy())
                : server.store().servedShard() != null
                        || server.store().replication().isLinked();
    }
}

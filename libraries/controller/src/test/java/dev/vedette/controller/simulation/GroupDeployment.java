package dev.vedette.controller.simulation;

import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.group.GroupStatus;
import dev.vedette.controller.group.Monitor;
import dev.vedette.topology.Group;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** A replication group with its sentinels. */
@NullUnmarked
final class GroupDeployment extends Deployment {
    /** The number of sentinels that consider the first master unavailable. */
    int dissenters;

    final List<Machine> sentinels = new ArrayList<>();

    GroupDeployment(World world, Setup setup) {
        super(world, setup);
    }

    /** Stands for Sentinel's state machine, which has a simulation of its own. Its verdict needs no other sentinel's agreement. */
    private final class Watcher implements Monitor {
        private final SimulatedProcess process;
        private Monitor.View view;
        private final FailoverTrigger failover = new FailoverTrigger(world);

        Watcher(SimulatedProcess process) {
            this.process = process;
        }

        @Override
        public Monitor.View view() {
            String agreed = sentinels.indexOf(process.machine) < dissenters ? "" : servers.getFirst().address;
            if (view == null
                    || view.nodes().size() != servers.size()
                    || !view.agreedMaster().equals(agreed)) {
                List<String> nodes =
                        servers.stream().map(server -> server.address).toList();
                Machine self = process.machine;
                List<String> others = sentinels.stream()
                        .filter(other -> !other.equals(self))
                        .map(other -> other.address)
                        .toList();
                view = new Monitor.View(
                        self.host,
                        self.address,
                        agreed,
                        0,
                        0,
                        nodes.getFirst(),
                        nodes.subList(1, nodes.size()),
                        new LinkedHashSet<>(nodes),
                        others);
            }
            return view;
        }

        @Override
        public Watch watch() {
            throw new UnsupportedOperationException("only a node needs it");
        }

        @Override
        public void forget(String runId, Group.Member host) {
            throw new UnsupportedOperationException("only a node removes hosts");
        }

        @Override
        public long downAfterMs() {
            return Setup.DOWN_AFTER_MS;
        }

        @Override
        public long expectedPauseMs() {
            return 0;
        }

        @Override
        public String zone() {
            return process.machine.zone;
        }

        @Override
        public void opinionReceived(String runId, boolean down) {}

        @Override
        public void groupChanged() {
            GroupMode group = process.group;
            if (group.map() == null) {
                if (!group.isActive()) {
                    group.activate();
                }
                return;
            }
            failover.check(group);
        }
    }

    @Override
    void create() {
        for (int i = 0; i < setup.serversPerShard(); i++) {
            newServer();
        }
        for (int i = 0; i < setup.serversPerShard(); i++) {
            newSentinel();
        }
        world.machines.forEach(Machine::start);
    }

    Machine newSentinel() {
        sentinels.add(new Machine(world, process -> {
            process.group = new GroupMode(
                    process.platform,
                    process.log,
                    process.transport,
                    new Watcher(process),
                    "m",
                    Path.of("m/group.json"),
                    world.nowMs);
            process.group.activate();
        }));
        return sentinels.getLast();
    }

    @Override
    void startServer(SimulatedProcess process) {}

    @Override
    void anyCommand() {
        Machine other = world.any(world.machines);
        switch (world.random.nextInt(4)) {
            case 0 -> forget(other);
            case 1 -> send(sentinels, "RAISE-FEATURE-LEVEL", at -> at.group.commands.raiseFeatureLevel());
            // Sentinel's choice can be outdated, so the map must reject a wrong one.
            default ->
                send(sentinels, "FAILOVER", at -> {
                    at.group.promote(world.any(servers).address, Long.MAX_VALUE, world.chance(30));
                    return Future.succeededFuture();
                });
        }
    }

    @Override
    List<String> advice(int slot) {
        return sentinels.stream()
                .filter(Machine::isRunning)
                .map(sentinel -> new GroupStatus(sentinel.process.group).describe(true, 0))
                .map(status -> status.state().equals("ok") ? "" : status.state() + ": " + status.advice())
                .toList();
    }

    @Override
    Future<String> recoverShard(int slot, boolean force) {
        return send(sentinels, "RECOVER-SHARD, force " + force, at -> at.group.commands.recoverShard(null, force));
    }

    @Override
    List<Machine> members() {
        return sentinels;
    }

    @Override
    Future<String> recoverVotersAt(SimulatedProcess member, boolean force) {
        return member.group.commands.recoverVoters(force);
    }

    @Override
    void addReplica(int slot, Machine member) {
        startServerBeside(member);
    }

    @Override
    long serverCount(int slot) {
        return servers.stream().filter(Machine::isRunning).count();
    }

    @Override
    Future<String> forget(List<Machine> side, Machine member) {
        return send(
                side,
                "FORGET " + member,
                at -> at.group.commands.forget(
                        voter -> voter.host().equals(member.host),
                        server -> server.host().equals(member.host)));
    }

    @Override
    String zoneWarning() {
        // A new sentinel has no status of the group until it receives the map.
        Machine sentinel = world.any(sentinels.stream()
                .filter(each -> each.isRunning() && each.process.group.map() != null)
                .toList());
        return new GroupStatus(sentinel.process.group).describe(true, 0).zoneWarning();
    }
}

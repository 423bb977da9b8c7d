package dev.vedette.controller.simulation;

import dev.vedette.controller.sharding.ShardedMode;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/** A cluster of two shards. */
@NullUnmarked
final class ClusterDeployment extends Deployment {
    ClusterDeployment(World world, Setup setup) {
        super(world, setup);
    }

    @Override
    void create() {
        for (int i = 0; i < 2 * setup.serversPerShard(); i++) {
            newServer().start();
        }
        world.require("the servers load", () -> servers.stream().noneMatch(server -> server.store().loading));
        for (int i = 0; i < 2; i++) {
            world.reply(addSlots(servers.get(i), SlotSet.of(2 * i, 2 * i + 1)));
        }
        world.reply(meet(servers.get(1), servers.getFirst()));
        world.reply(Future.all(servers.stream()
                        .skip(2)
                        .map(server -> join(server, servers.get(servers.indexOf(server) % 2)))
                        .toList())
                .map("OK"));
        if (!world.ledger.map.hasAllVoters()) {
            throw new AssertionError("CLUSTER MEET has replied before the voters were added");
        }
    }

    @Override
    void startServer(SimulatedProcess process) {
        process.cluster = new ShardedMode(
                process.platform,
                process.log,
                process.transport,
                process.store.agent,
                () -> new ShardedMode.Settings(Setup.DOWN_AFTER_MS, "", world.autoRejoin));
        process.log.open(process.cluster.controller::schedule);
    }

    private Future<String> execute(List<Machine> candidates, ToVoter command) {
        return send(candidates, command.toString(), at -> at.cluster.execute(command));
    }

    private Future<String> submit(Machine server, String name, MapChange change) {
        return send(
                List.of(server),
                name,
                at -> at.store
                        .agent
                        .outcome(done -> at.store.agent.submit(change, done))
                        .map("OK"));
    }

    Future<String> addSlots(Machine server, SlotSet slots) {
        return submit(
                server,
                "ADDSLOTS",
                new MapChange.AddSlots(server.agent().state().shard().id(), slots));
    }

    Future<String> meet(Machine server, Machine other) {
        return execute(List.of(server), new ToVoter.Meet(other.host, Machine.PORT));
    }

    Future<String> replicate(Machine server, Machine master) {
        return submit(
                server,
                "REPLICATE " + master,
                new MapChange.Replicate(server.agent().nodeId(), master.agent().nodeId()));
    }

    private Future<String> join(Machine server, Machine master) {
        return meet(server, master).compose(_ -> replicate(server, master));
    }

    /** Runs CLUSTER RESET, which a master with keys refuses. */
    void reset(Machine server, boolean hard) {
        SimulatedStore store = server.store();
        if (server.isRunning()
                && !store.loading
                && !store.isBusy()
                && (store.replication().isReplica() || store.data.keys() == 0)) {
            world.log("operator on " + server + ": RESET, hard " + hard);
            store.agent.becomeLone(hard);
            for (int slot = 0; slot < History.SLOTS; slot++) {
                store.apply(store.data.with(slot, History.EMPTY));
            }
        }
    }

    /** Returns the servers that the newest map lists as they are. */
    @Override
    List<Machine> members() {
        ClusterMap map = world.ledger.map;
        return servers.stream()
                .filter(server -> {
                    Node node =
                            server.isRunning() ? map.nodes().get(server.agent().nodeId()) : null;
                    return node != null
                            && node.endpoint().host().equals(server.host)
                            && server.agent().report().clusterId().equals(map.clusterId());
                })
                .toList();
    }

    private List<Machine> membersOf(int slot) {
        return members().stream()
                .filter(server -> world.ledger
                        .map
                        .shardOf(server.agent().nodeId())
                        .slots()
                        .contains(slot))
                .toList();
    }

    @Override
    void anyCommand() {
        Machine server = world.any(servers);
        int slot = world.random.nextInt(History.SLOTS);
        if (world.ledger.owner(slot) == null || members().isEmpty()) {
            return;
        }
        Machine master = master(slot);
        Machine member = world.any(members());
        switch (world.random.nextInt(10)) {
            case 0 -> {
                reset(server, world.chance(40));
                meet(member, server).onSuccess(_ -> replicate(server, master));
            }
            case 1 ->
                submit(
                        member,
                        "FORGET " + server,
                        new MapChange.Forget(server.agent().nodeId()));
            case 2 -> meet(member, server);
            case 3 -> replicate(server, master);
            case 4 -> execute(members(), new ToVoter.RaiseFeatureLevel());
            case 5, 6 -> execute(members(), new ToVoter.Failover(world.any(List.of(ToVoter.FailoverMode.values()))));
            default -> migrate(slot, master.store());
        }
    }

    /** Moves a slot through the map. {@code MigrationSimulationTest} covers the phases of the copy, which is one step here. */
    void migrate(int slot, SimulatedStore source) {
        Shard from = source.process.alive ? source.servedShard() : null;
        if (from == null || source.migrating.get(slot)) {
            return;
        }
        ClusterMap map = source.agent.map();
        Shard to = map.shards().values().stream()
                .filter(shard -> !shard.equals(from))
                .findFirst()
                .orElse(from);
        Migration migration =
                new Migration(source.process.platform.newId(), from.id(), to.id(), SlotSet.of(slot, slot));
        world.log("operator: MIGRATESLOTS " + slot);
        source.migrating.set(slot);
        source.agent
                .outcome(done -> source.agent.submit(
                        new MapChange.BeginMigration(migration, from.version(), to.version()), done))
                .onComplete(
                        begun -> SimulatedMigration.finish(source, map, migration, List.of(slot), begun.succeeded()));
    }

    /** Combines CLUSTER INFO and CLUSTER VOTERS. */
    @Override
    List<String> advice(int slot) {
        List<String> advice = new ArrayList<>();
        for (Machine member : membersOf(slot).isEmpty() ? members() : membersOf(slot)) {
            String obstacle = member.agent().info().clusterObstacle(true);
            String voters = world.reply(member.process.cluster.execute(new ToVoter.Status()));
            advice.add(Objects.toString(obstacle, "")
                    + voters.replaceFirst("(?s).*error:", "").strip());
        }
        return advice;
    }

    @Override
    Future<String> recoverShard(int slot, boolean force) {
        return execute(membersOf(slot), new ToVoter.RecoverShard(force));
    }

    @Override
    Future<String> recoverVotersAt(SimulatedProcess member, boolean force) {
        return member.cluster.execute(new ToVoter.RecoverVoters(force));
    }

    @Override
    void addReplica(int slot, Machine member) {
        Machine server = startServerBeside(member);
        world.reply(meet(server, member));
        for (Shard shard : member.agent().map().shards().values()) {
            if (shard.slots().contains(slot)) {
                world.reply(submit(
                        server,
                        "REPLICATE",
                        new MapChange.Replicate(
                                server.agent().nodeId(), shard.leader().nodeId())));
            }
        }
    }

    @Override
    long serverCount(int slot) {
        return membersOf(slot).size();
    }

    @Override
    Future<String> forget(List<Machine> side, Machine member) {
        return submit(
                world.any(side),
                "FORGET " + member,
                new MapChange.Forget(member.agent().nodeId()));
    }

    @Override
    String zoneWarning() {
        return world.reply(execute(members(), new ToVoter.Status()))
                .lines()
                .filter(line -> line.matches("zone_warning:.*|spreading:1|status:no-leader"))
                .collect(Collectors.joining(" "));
    }
}

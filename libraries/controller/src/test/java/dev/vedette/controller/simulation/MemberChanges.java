package dev.vedette.controller.simulation;

import dev.vedette.topology.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/** Takes shards of five servers through the loss of a zone, the loss of a volume, and shrinking to three. */
@NullUnmarked
final class MemberChanges {
    private static final long REACTION_MS = 12_000;
    private static final long PERIOD_MS = 1500;

    private final World world;
    private final Deployment deployment;
    private final Observer observer;

    MemberChanges(World world) {
        Setup any = Setup.of(world);
        Setup setup = new Setup(any.sharded(), 5, any.fsyncAlways(), any.autoRecover(), any.featureLevel());
        this.world = world;
        world.log("member changes: " + setup);
        world.featureLevel = setup.featureLevel();
        world.autoRejoin = true;
        deployment = setup.sharded() ? new ClusterDeployment(world, setup) : new GroupDeployment(world, setup);
        observer = new Observer(world, deployment);
    }

    void run() {
        deployment.createUnderLoad();
        world.require("there are five voters", () -> observer.voters().size() == 5);
        switch (world.random.nextInt(3)) {
            case 0 -> loseZone();
            case 1 -> loseVolume();
            default -> shrink();
        }
    }

    private void loseZone() {
        requireNoWarning();
        world.machines.forEach(machine -> machine.zone = "a");
        requireWarning("Losing zone a would prevent failovers");
        requireWarning("no replica in another zone");
        nameServerZones("aaabc");
        requireWarning("writes need 3 copies, and 2 would remain");
        nameServerZones("aabbc");
        if (deployment instanceof GroupDeployment group) {
            group.sentinels.subList(3, 5).forEach(sentinel -> sentinel.zone = "b");
            requireWarning("2 of 5 voters");
            Machine sixth = group.newSentinel();
            sixth.zone = "c";
            sixth.start();
        }
        // Until its next polls, the leader may still move a voter because of the former zones.
        world.run(PERIOD_MS);
        requireNoWarning();

        String lost = world.any(List.of("a", "b", "c"));
        world.machines.stream().filter(machine -> machine.zone.equals(lost)).forEach(Machine::cutPower);
        world.run(REACTION_MS);
        observer.requireSteadyWrites(PERIOD_MS);
        requireWarning("would stop the shard");
        observer.heal();
        requireNoWarning();
        if (deployment.setup.sharded()) {
            Zones all = new Zones(deployment.servers.stream()
                    .collect(Collectors.toMap(server -> server.agent().nodeId(), server -> server.zone)));
            world.require(
                    "every node has all zones",
                    () -> deployment.servers.stream()
                            .allMatch(server -> server.agent().zones().equals(all)));
        }
    }

    /** Gives the servers of each shard one letter each. */
    private void nameServerZones(String letters) {
        int shards = world.ledger.map.shards().size();
        for (int i = 0; i < deployment.servers.size(); i++) {
            deployment.servers.get(i).zone = String.valueOf(letters.charAt(i / shards));
        }
    }

    private void requireWarning(String text) {
        world.require(
                "the status warns: " + text, () -> deployment.zoneWarning().contains(text));
    }

    private void requireNoWarning() {
        world.require(
                "the status has no warning", () -> deployment.zoneWarning().isEmpty());
    }

    private void loseVolume() {
        boolean master = world.chance(50);
        Machine server = master ? observer.master() : world.any(observer.replicas());
        String formerId = server.agent().nodeId();
        observer.replicas().forEach(replica -> replica.priority = 0);
        world.run(PERIOD_MS);
        server.crash();
        server.volume = new Volume();
        server.start();
        if (world.chance(50)) {
            server.agent().put(world.ledger.map, _ -> {}); // sent before the crash, and received during the load
        }
        if (master) {
            world.run(REACTION_MS);
            observer.expect(world.ledger.owner(0).ledBy(formerId), "an empty server does not replace a master");
            observer.expect(server.agent().isLone() == deployment.setup.sharded(), "it stays out of a cluster");
        }
        world.machines.forEach(machine -> machine.priority = 100);
        world.run(world.random.nextInt(6000));
        server.crash();
        server.start();
        world.require(
                "the former node is forgotten", () -> !world.ledger.map.nodes().containsKey(formerId));
        observer.heal();
        observer.expect(
                observer.replicas().size() == 4 && observer.replicas().contains(server),
                "the server is back in its shard");
    }

    private void shrink() {
        List<Machine> leaving = new ArrayList<>(observer.replicas().subList(0, 2));
        if (deployment instanceof GroupDeployment group) {
            leaving.addAll(group.sentinels.subList(0, 2));
        }
        leaving.forEach(Machine::stop);
        world.run(REACTION_MS);
        String advice = observer.master().agent().info().fields(0).getOrDefault("quorum_advice", "");
        observer.expect(
                advice.contains("FORGET, which lowers the minimum to 2"), "the advice has the remedy: " + advice);
        for (Machine member : leaving) {
            world.require(
                    member + " is forgotten",
                    () -> world.reply(deployment.forget(member)).equals("OK"));
        }
        observer.expect(world.ledger.owner(0).minInSync() == 2, "two copies are enough");
        world.require("only members vote", () -> Collections.disjoint(observer.voters(), leaving));

        observer.master().crash();
        if (!deployment.setup.sharded()) {
            observer.raftLeader().crash();
        }
        world.run(REACTION_MS);
        observer.requireSteadyWrites(PERIOD_MS);
        if (!deployment.setup.sharded()) {
            observer.heal();
            world.require(
                    "the forgotten members join again",
                    () -> observer.voters().size() == 5 && world.ledger.owner(0).minInSync() == 3);
        }
    }
}

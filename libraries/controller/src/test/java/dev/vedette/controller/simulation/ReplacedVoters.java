package dev.vedette.controller.simulation;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.util.List;

/**
 * The scenario that needs the generation fence. RECOVER-VOTERS succeeds, but the new voter is cut off before it delivers its map. The old voters
 * return and promote a replica. If a node obeyed them, the two generations would each have a master.
 */
final class ReplacedVoters {
    private ReplacedVoters() {}

    static void run(Observer observer) {
        World world = observer.world();
        Machine founder = world.any(observer.voters());
        List<Machine> former = observer.voters().stream()
                .filter(voter -> !voter.equals(founder))
                .toList();
        former.forEach(voter -> voter.process.log.suspend("This voter is out of order"));
        world.run(3000);
        Shard shard = world.ledger.owner(0);
        recoverVoters(observer, founder);
        new Faults(observer.deployment()).isolate(founder, world.machines);
        former.forEach(voter -> voter.process.log.suspend(null));

        SimulatedStore rival = world.any(observer.replicas()).store();
        SimulatedRaft raft = former.getFirst().volume.raft;
        MapChange promotion = new MapChange.Promote(
                shard.id(), shard.version(), rival.agent.state().self(), rival.offset(), List.of(), false);
        raft.submit(null, () -> raft.apply(promotion));
        long fencedVersion = raft.maps.getLast().version();
        world.require("the old voters commit", () -> raft.maps.getLast().version() > fencedVersion);

        Machine restarted = world.any(observer.replicas());
        restarted.stop();
        restarted.start();
        world.run(1000);
        // A voter sends no map to a node that reports a fence, but its last report may be older than the fence.
        ClusterMap outdated = raft.maps.getLast();
        for (Machine server : observer.deployment().servers) {
            server.agent().put(outdated, _ -> {});
            if (outdated.equals(server.agent().map())) {
                throw new AssertionError("Safety: " + server + " obeys voters that have been replaced");
            }
        }
        observer.heal();
    }

    /** Returns in the millisecond in which the new generation is founded. */
    private static void recoverVoters(Observer observer, Machine founder) {
        Future<String> recovery = observer.deployment().recoverVotersAt(founder.process, false);
        for (int ms = 0; ms < 10_000 && !recovery.isComplete(); ms++) {
            observer.world().run(1);
        }
        observer.expect(recovery.succeeded(), "the voters are recovered: " + recovery.cause());
    }
}

package dev.vedette.controller.simulation;

import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.SlotSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/**
 * One seeded run of the production controller and agent: founding, an incident, random faults, and then recovery by following the status. It throws
 * an AssertionError that starts with "Safety" or "Liveness".
 */
@NullUnmarked
public final class Simulation {
    private static final long PATIENCE_MS = 13_000;
    private static final int REMEDIES = 5;

    final World world;
    int remedies;

    private final Deployment deployment;

    /** True in every fourth block of 200 seeds. New servers in every run would make a shortage of copies rare. */
    private final boolean growing;

    Simulation(long seed) {
        world = new World(seed);
        growing = seed / 200 % 4 == 1;
        Setup setup = Setup.of(world);
        world.log(setup.toString());
        deployment = setup.sharded() ? new ClusterDeployment(world, setup) : new GroupDeployment(world, setup);
    }

    /** The entry point for {@link MutationTest}, which loads this class again beside a changed production class. */
    public static void runSeed(long seed) {
        new Simulation(seed).run();
    }

    void run() {
        world.featureLevel = deployment.setup.featureLevel();
        world.ledger.lossRequested = deployment.setup.autoRecover();
        deployment.createUnderLoad();
        world.run(600);
        deployment.requireWrites("in a new deployment");
        if (world.transcript.stream().anyMatch(line -> line.contains("RECOVER-"))) {
            throw new AssertionError("Liveness: a new deployment has advised a recovery");
        }
        world.featureLevel = FeatureLevel.LATEST;
        Faults faults = new Faults(deployment);
        new Incidents(world, deployment, faults).any();
        if (world.chance(70)) {
            faults.heal();
        }
        world.any(deployment.servers).priority = world.chance(10) ? 0 : 50;
        for (int i = world.random.nextInt(8, 24); i > 0; i--) {
            world.run(world.random.nextInt(world.chance(30) ? 1800 : 150));
            faults.inject();
            if (growing && world.chance(25)) {
                faults.overloadOrAddReplica();
            }
        }
        faults.heal();
        recover();
    }

    private void recover() {
        for (; remedies < REMEDIES; remedies++) {
            long sinceMs = world.nowMs;
            if (world.await(PATIENCE_MS, () -> deployment.blockedSlot(sinceMs) < 0)) {
                return;
            }
            if (deployment instanceof ClusterDeployment cluster
                    && cluster.members().isEmpty()) {
                return; // every node has been reset or has lost its disk, so no cluster is left
            }
            for (int slot = 0; slot < History.SLOTS; slot++) {
                int each = slot;
                if (!world.await(slot == 0 ? 0 : PATIENCE_MS, () -> world.ledger.writtenSince(each, sinceMs))) {
                    followAdvice(slot, sinceMs);
                }
            }
            deployment.servers.forEach(
                    server -> server.process.execute(server.store().replication()::repeatAcknowledgement));
        }
        throw new AssertionError("Liveness: following the advice has not restored writes");
    }

    private void followAdvice(int slot, long sinceMs) {
        if (world.ledger.owner(slot) == null && deployment instanceof ClusterDeployment cluster) {
            world.reply(cluster.addSlots(world.any(cluster.members()), SlotSet.of(slot, slot)));
            return;
        }
        List<String> statuses = deployment.advice(slot);
        String advice = String.join(" | ", statuses);
        world.log("slot " + slot + " is blocked: " + advice);
        if (statuses.contains("")) {
            if (!world.await(3000, () -> world.ledger.writtenSince(slot, sinceMs))) {
                throw new AssertionError("Liveness: a status is ok, but slot " + slot + " is blocked");
            }
        } else if (advice.contains("RECOVER-VOTERS")) {
            runRecovery(deployment::recoverVoters);
        } else if (advice.contains("RECOVER-SHARD")) {
            world.ledger.lossRequested = true;
            addMissingReplica(slot);
            runRecovery(force -> deployment.recoverShard(slot, force));
        } else if (advice.contains("a replica")) {
            addMissingReplica(slot);
        }
    }

    /** Adds a server only if the shard has too few, so that it cannot hide a member that fails to catch up. */
    private void addMissingReplica(int slot) {
        if (deployment.serverCount(slot) < world.ledger.owner(slot).minInSync()) {
            deployment.addReplica(slot, world.any(deployment.members()));
        }
    }

    private void runRecovery(Function<Boolean, Future<String>> command) {
        if (world.reply(command.apply(false)).contains("add FORCE")) {
            world.reply(command.apply(true));
        }
    }
}

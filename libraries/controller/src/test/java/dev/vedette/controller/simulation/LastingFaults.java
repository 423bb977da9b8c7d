package dev.vedette.controller.simulation;

import java.util.ArrayList;
import java.util.List;

/** Scenarios in which nobody repairs a fault until progress has been checked. */
final class LastingFaults {
    /** The time to detect a fault, elect a Raft leader and fail over. */
    private static final long REACTION_MS = 12_000;

    private static final long PERIOD_MS = 1500;

    private LastingFaults() {}

    static void none(Observer observer) {
        long version = observer.world().ledger.owner(0).version();
        observer.requireSteadyWrites(PERIOD_MS);
        observer.world().run(30_000);
        observer.requireFailovers(0);
        observer.expect(observer.world().ledger.owner(0).version() == version, "the in-sync set stays as it is");
        observer.expect(observer.unknownOutcomes() == 0, "every command gets a reply");
    }

    static void mastersDisk(Observer observer) {
        breakDisks(observer.world(), List.of(observer.master()));
        observer.requireSteadyWrites(PERIOD_MS);
        observer.requireFailovers(1);
        observer.heal();
    }

    static void replicasDisk(Observer observer) {
        breakDisks(observer.world(), List.of(observer.world().any(observer.replicas())));
        observer.requireSteadyWrites(PERIOD_MS);
        observer.requireFailovers(0);
        observer.heal();
    }

    /** No replica would do better, so the master keeps its role. */
    static void allDisks(Observer observer) {
        List<Machine> shard = new ArrayList<>(observer.replicas());
        shard.add(observer.master());
        breakDisks(observer.world(), shard);
        observer.world().run(REACTION_MS);
        observer.requireFailovers(0);
        List<String> advice = observer.deployment().advice(0);
        // In a cluster, a replica that does not vote receives no report on its master's disk.
        boolean reported =
                observer.deployment().setup.sharded() ? !String.join("", advice).isEmpty() : !advice.contains("");
        observer.expect(reported, "the status reports the fault");
        observer.heal();
    }

    static void overloadedMaster(Observer observer) {
        new Faults(observer.deployment()).overload(List.of(observer.master()));
        observer.world().run(REACTION_MS);
        observer.requireSteadyWrites(PERIOD_MS);
        observer.requireFailovers(1);
        observer.heal();
    }

    static void allOverloaded(Observer observer) {
        new Faults(observer.deployment()).overload(observer.deployment().servers);
        observer.world().run(REACTION_MS);
        observer.requireFailovers(0);
        observer.heal();
    }

    private static void breakDisks(World world, List<Machine> machines) {
        Machine.DiskState fault = world.chance(50) ? Machine.DiskState.FULL : Machine.DiskState.HUNG;
        world.log("the disks of " + machines + " are " + fault);
        machines.forEach(machine -> machine.disk = fault);
        world.run(REACTION_MS);
    }

    /** Crashes, pauses or isolates a minority of each shard and of the voters. */
    static void minority(Observer observer) {
        World world = observer.world();
        Deployment deployment = observer.deployment();
        List<Machine> lost = new ArrayList<>();
        for (int i = 0; i < deployment.setup.serversPerShard() / 2; i++) {
            lost.add(anyServer(deployment, 0));
            lost.add(
                    deployment.setup.sharded()
                            ? anyServer(deployment, History.SLOTS - 1)
                            : world.any(observer.voters()));
        }
        List<Machine> others = world.machines.stream()
                .filter(machine -> !lost.contains(machine))
                .toList();
        world.log(lost + " are lost");
        for (Machine machine : lost) {
            switch (world.random.nextInt(3)) {
                case 0 -> machine.crash();
                case 1 -> machine.process.paused = true;
                default -> new Faults(deployment).isolate(machine, others);
            }
        }
        world.run(REACTION_MS);
        observer.requireSteadyWrites(PERIOD_MS);
        observer.heal();
    }

    private static Machine anyServer(Deployment deployment, int slot) {
        return deployment.world.chance(50) ? deployment.master(slot) : deployment.world.any(deployment.replicas(slot));
    }
}

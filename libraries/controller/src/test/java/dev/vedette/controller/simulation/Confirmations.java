package dev.vedette.controller.simulation;

/** Scenarios for the conditions of a reply whose absence random faults rarely expose. */
final class Confirmations {
    private Confirmations() {}

    /** Even with its whole stream committed, the master cannot know whether it has been replaced. */
    static void isolatedMasterServesNoRead(Deployment deployment) {
        World world = deployment.world;
        deployment.create();
        deployment.requireAllInSync();
        world.run(1000);
        Machine master = deployment.master(0);
        new Faults(deployment).isolate(master, world.machines);
        master.store().replies().reply(() -> world.violated("Safety: an isolated master has replied to a read"));
        world.run(5000);
    }

    /** After a power cut, the master's claim states that its AOF has every confirmed write. */
    static void masterWaitsForItsOwnFsync(Observer observer) {
        Machine master = observer.master();
        master.fsyncMs = 300;
        observer.expect(observer.writeFor(1000) > 0, "writes succeed");
        if (!master.volume.data.slot(0).startsWith(observer.world().ledger.confirmed(0))) {
            throw new AssertionError("Safety: the master's AOF lacks a confirmed write");
        }
    }

    /** A duplicate confirms writes while the original is paused. The {@link Ledger} fails if the original then counts without them. */
    static void displacedReplicaReturns(Observer observer) {
        World world = observer.world();
        Machine original = observer.replicas().getFirst();
        original.process.paused = true;
        original.lagMs = 60_000;
        Machine twin = observer.deployment().newServer();
        twin.volume = original.volume.snapshot();
        twin.volume.inodes = world.random.nextLong();
        twin.start();
        world.require("the duplicate is in sync", () -> observer.deployment().isInSync(twin));
        observer.requireSteadyWrites(500);
        twin.crash();
        original.process.resume();
        world.run(10_000);
    }
}

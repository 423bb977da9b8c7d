package dev.vedette.controller.simulation;

/** Scenarios in which every machine works, but some stay slow. */
final class Slowness {
    private static final long SAMPLE_MS = 2000;
    private static final long DEFAULT_WRITE_QUORUM_TIMEOUT_MS = 5000;

    private Slowness() {}

    /** Returns a lag that is just too short for a replica to count as unresponsive. */
    private static long lagMs(World world) {
        return world.random.nextInt(300, 470);
    }

    static void oneReplica(Observer observer) {
        World world = observer.world();
        long healthy = observer.writeFor(SAMPLE_MS);
        Machine slow = world.any(observer.replicas());
        if (observer.deployment().setup.fsyncAlways() && world.chance(50)) {
            slow.fsyncMs = lagMs(world) / 2;
        } else {
            slow.lagMs = lagMs(world);
        }
        world.log(slow + " lags by " + slow.lagMs + " ms, and its fsyncs by " + slow.fsyncMs + " ms");
        observer.writeFor(10_000);
        for (int i = 0; i < 8; i++) {
            long writes = observer.writeFor(SAMPLE_MS);
            observer.expect(2 * writes >= healthy, "half of " + healthy + " writes succeed, not " + writes);
        }
        observer.requireFailovers(0);
        observer.heal();
    }

    static void distantReplica(Observer observer) {
        World world = observer.world();
        Deployment deployment = observer.deployment();
        long healthy = observer.writeFor(SAMPLE_MS);
        Machine distant = world.any(observer.replicas());
        distant.priority = 1;
        distant.store().quorumMember = false;
        world.require("the replica leaves the in-sync set", () -> !deployment.isInSync(distant));
        observer.expect(!world.await(8000, () -> deployment.isInSync(distant)), "the replica stays out");
        distant.lagMs = lagMs(world);
        observer.expect(2 * observer.writeFor(SAMPLE_MS) >= healthy, "the replica delays no write");
        Machine master = observer.master();
        master.crash();
        world.require("the master is replaced", () -> !observer.master().equals(master));
        observer.expect(!observer.master().equals(distant), "the replica is not promoted");
    }

    /** The master needs a quorum, so it must keep slow replicas. */
    static void allReplicas(Observer observer) {
        observer.replicas().forEach(replica -> replica.lagMs = lagMs(observer.world()));
        observer.requireSteadyWrites(6000);
        observer.requireFailovers(0);
        observer.expect(observer.unknownOutcomes() == 0, "every command gets a reply");
        observer.heal();
    }

    /** A write can take two fsyncs, because it first waits for the one in progress. */
    static void allFsyncs(Observer observer) {
        observer.deployment()
                .servers
                .forEach(server -> server.store().replies().timeoutMs = DEFAULT_WRITE_QUORUM_TIMEOUT_MS);
        observer.world().machines.forEach(machine -> machine.fsyncMs = 1200);
        observer.world().run(10_000);
        observer.requireSteadyWrites(5000);
        observer.requireFailovers(0);
        observer.expect(observer.unknownOutcomes() == 0, "every command gets a reply");
        if (observer.deployment().setup.serversPerShard() > 2) {
            observer.master().crash();
            observer.deployment().requireWrites("after a failover on slow disks");
        }
        observer.heal();
    }
}

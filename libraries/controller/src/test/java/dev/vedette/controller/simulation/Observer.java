package dev.vedette.controller.simulation;

import dev.vedette.controller.VoterStatus;
import java.util.List;

/** Measures and checks a running deployment for a {@link Scenario}. The shard under test is that of slot 0. */
record Observer(World world, Deployment deployment) {
    private static final long CLIENT_TIMEOUT_MS = 2500;
    private static final long THINK_MS = 20;

    Machine master() {
        return deployment.master(0);
    }

    List<Machine> replicas() {
        return deployment.replicas(0);
    }

    List<Machine> voters() {
        return world.ledger.map.voters().stream().map(world::at).toList();
    }

    Machine raftLeader() {
        world.require("the voters elect a leader", () -> voters().stream().anyMatch(Observer::leads));
        return voters().stream().filter(Observer::leads).findAny().orElseThrow();
    }

    private static boolean leads(Machine voter) {
        return voter.isRunning() && voter.process.log.status().role() == VoterStatus.Role.LEADER;
    }

    /** Runs a client that waits for each reply, and returns the number of its confirmed writes. */
    long writeFor(long durationMs) {
        long writes = 0;
        for (long endMs = world.nowMs + durationMs; world.nowMs < endMs; ) {
            SimulatedStore store = master().store();
            History before = store.data.slot(0);
            store.serve(0, true);
            History written = store.data.slot(0);
            world.run(THINK_MS);
            if (!written.equals(before)
                    && world.await(
                            CLIENT_TIMEOUT_MS,
                            () -> !world.writeQuorum
                                    || world.ledger.confirmed(0).startsWith(written))) {
                writes++;
            }
        }
        return writes;
    }

    /** Requires confirmed writes in each of three periods, and no failover. */
    void requireSteadyWrites(long periodMs) {
        long promotions = world.ledger.promotions;
        for (int i = 0; i < 3; i++) {
            expect(writeFor(periodMs) > 0, "writes succeed while the fault lasts");
        }
        deployment.requireWrites("in every slot");
        requireFailovers(promotions);
    }

    /** Requires this number of failovers since the deployment was created. */
    void requireFailovers(long count) {
        expect(world.ledger.promotions == count, "there are " + count + " failovers, not " + world.ledger.promotions);
    }

    long unknownOutcomes() {
        return deployment.servers.stream()
                .mapToLong(server -> server.store().replies().unknownOutcomes)
                .sum();
    }

    void expect(boolean condition, String expectation) {
        if (!condition) {
            throw new AssertionError("Liveness: expected that " + expectation);
        }
    }

    /** Ends all faults, and requires a full recovery without an operator. */
    void heal() {
        for (Machine machine : world.machines) {
            machine.lagMs = 0;
            machine.fsyncMs = 0;
        }
        new Faults(deployment).heal();
        deployment.requireAllInSync();
        deployment.requireWrites("after the fault");
    }
}

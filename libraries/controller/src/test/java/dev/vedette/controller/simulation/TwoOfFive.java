package dev.vedette.controller.simulation;

import java.util.List;

/** One scenario for each majority that the controller computes. Two of five must not be enough. */
final class TwoOfFive {
    private static final long WAIT_MS = 8000;

    private TwoOfFive() {}

    static void copiesConfirmNothing(Observer observer) {
        observer.replicas().stream().skip(1).forEach(Machine::crash);
        if (observer.writeFor(WAIT_MS) > 0) {
            throw new AssertionError("Safety: two of five copies have confirmed a write");
        }
        observer.heal();
    }

    static void votersAdviseRecovery(Observer observer) {
        observer.world()
                .require("there are five voters", () -> observer.voters().size() == 5);
        observer.voters().stream().skip(2).forEach(Machine::stop);
        observer.world().run(WAIT_MS);
        List<String> advice = observer.deployment().advice(0);
        observer.expect(
                advice.stream().allMatch(text -> text.contains("RECOVER-VOTERS") && !text.contains("electing")),
                "every status reports the lost majority: " + advice);
        observer.heal();
    }

    /** The Raft leader and another voter of its shard cannot reach the other shard's master. */
    static void votersFailNoMaster(Observer observer) {
        Deployment deployment = observer.deployment();
        Machine leader = observer.raftLeader();
        boolean inFirstShard = isInFirstShard(observer, leader);
        Machine second = observer.voters().stream()
                .filter(voter -> !voter.equals(leader) && isInFirstShard(observer, voter) == inFirstShard)
                .findFirst()
                .orElseThrow();
        new Faults(deployment)
                .isolate(deployment.master(inFirstShard ? History.SLOTS - 1 : 0), List.of(leader, second));
        observer.world().run(WAIT_MS);
        observer.requireFailovers(0);
        observer.heal();
    }

    private static boolean isInFirstShard(Observer observer, Machine server) {
        return server.equals(observer.master()) || observer.replicas().contains(server);
    }

    /** The two could not commit without the slow voters. */
    static void fastDisksSuspendNoVoter(Observer observer) {
        observer.world()
                .require("there are five voters", () -> observer.voters().size() == 5);
        List<Machine> slow = observer.voters().subList(2, 5);
        slow.forEach(voter -> voter.fsyncMs = 6000);
        boolean suspended =
                observer.world().await(WAIT_MS, () -> !slow.stream().allMatch(voter -> voter.process.log.isActive()));
        observer.expect(!suspended, "the slow voters keep voting");
        observer.heal();
    }

    /** The other three could still run a classic failover. */
    static void sentinelsFoundNoGroup(Deployment deployment) {
        GroupDeployment group = (GroupDeployment) deployment;
        group.dissenters = 3;
        group.create();
        group.world.run(WAIT_MS);
        if (!group.world.rafts.isEmpty()) {
            throw new AssertionError("Safety: two of five sentinels have founded a group");
        }
        group.dissenters = 2;
        group.requireAllInSync();
    }
}

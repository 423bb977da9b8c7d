package dev.vedette.controller.simulation;

import dev.vedette.topology.local.ToVoter;

/** The scenario of planned failovers under load: every command that has run gets its reply, even if a replica lags. */
final class PlannedFailovers {
    private PlannedFailovers() {}

    static void run(Observer observer) {
        World world = observer.world();
        for (int count = 1; count <= 3; count++) {
            Machine master = observer.master();
            world.any(observer.replicas()).lagMs = world.chance(75) ? world.random.nextInt(50, 400) : 0;
            for (int delayMs = 0; delayMs < 600; delayMs += 10) {
                world.after(delayMs, () -> master.store().serve(0, world.chance(70)));
            }
            world.run(100);
            if (observer.deployment().setup.sharded()) {
                Machine target = world.any(observer.replicas());
                world.reply(target.process.cluster.execute(new ToVoter.Failover(ToVoter.FailoverMode.DEFAULT)));
            } else {
                handOver(world, master);
            }
            world.require("the master steps down", master.store().replication()::isReplica);
            observer.heal();
            if (observer.unknownOutcomes() > 0) {
                throw new AssertionError("Safety: a planned failover has dropped the replies of commands that ran");
            }
        }
    }

    /** Makes the calls that the store's FAILOVER makes. */
    private static void handOver(World world, Machine master) {
        SimulatedReplication replication = master.store().replication();
        replication.pauseWrites();
        world.run(0);
        world.require("the master commits its stream", master.agent()::isCommitted);
        replication.handOver();
        world.require("the promotion is committed", replication::isReplica);
        replication.resume();
    }
}

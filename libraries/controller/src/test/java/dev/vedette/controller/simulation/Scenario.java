package dev.vedette.controller.simulation;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A situation with a known outcome, which is checked while its faults last. The seeds take the scenarios in turn, and choose the mode, the
 * configuration and the timing.
 *
 * @param fits selects the configurations to which the scenario applies
 * @param script runs on a deployment that has not been created yet
 */
public record Scenario(String name, Predicate<Setup> fits, Consumer<Deployment> script) {
    private static final Predicate<Setup> SPARE_COPY = setup -> setup.serversPerShard() > 2;
    private static final Predicate<Setup> GROUP_OF_FIVE = setup -> !setup.sharded() && setup.serversPerShard() == 5;
    private static final Predicate<Setup> CLUSTER_OF_SIX = SPARE_COPY.and(Setup::sharded);

    private static final Scenario[] ALL = {
        running("no fault", _ -> true, LastingFaults::none),
        running("a replica's disk fails", SPARE_COPY, LastingFaults::replicasDisk),
        running("a minority is lost", SPARE_COPY, LastingFaults::minority),
        running("all replicas are slow", _ -> true, Slowness::allReplicas),
        running("all fsyncs are slow", _ -> true, Slowness::allFsyncs),
        running("replaced voters return", _ -> true, ReplacedVoters::run),
        running("two of five copies", GROUP_OF_FIVE, TwoOfFive::copiesConfirmNothing),
        running("two of five voters are left", GROUP_OF_FIVE.or(CLUSTER_OF_SIX), TwoOfFive::votersAdviseRecovery),
        running("two of five voters suspect a master", CLUSTER_OF_SIX, TwoOfFive::votersFailNoMaster),
        new Scenario("two of five sentinels agree", GROUP_OF_FIVE, TwoOfFive::sentinelsFoundNoGroup),
        running("two of five voters have fast disks", GROUP_OF_FIVE, TwoOfFive::fastDisksSuspendNoVoter),
        running("planned failovers", _ -> true, PlannedFailovers::run),
        running("one replica is slow", SPARE_COPY, Slowness::oneReplica),
        running("the preferred replica lags", SPARE_COPY, LaggingSuccessor::run),
        new Scenario("a slot moves key by key", Setup::sharded, KeyByKeyMoves::run),
        running("the master's disk fails", SPARE_COPY, LastingFaults::mastersDisk),
        running("all disks fail", _ -> true, LastingFaults::allDisks),
        withoutWriteQuorum("the master's disk fails", LastingFaults::mastersDisk),
        withoutWriteQuorum("all disks fail", LastingFaults::allDisks),
        withoutWriteQuorum("all fsyncs are slow", Slowness::allFsyncs),
        running("a distant replica never counts", SPARE_COPY, Slowness::distantReplica),
        new Scenario("an isolated master gets a read", _ -> true, Confirmations::isolatedMasterServesNoRead),
        running("the master's fsyncs are slow", Setup::fsyncAlways, Confirmations::masterWaitsForItsOwnFsync),
        running("a displaced replica returns", SPARE_COPY.negate(), Confirmations::displacedReplicaReturns),
        running("operators act on both sides of a partition", SPARE_COPY, SplitOperators::run),
        running("the master is overloaded", SPARE_COPY, LastingFaults::overloadedMaster),
        running("all servers are overloaded", _ -> true, LastingFaults::allOverloaded),
        new Scenario("a confirmation is on its way", _ -> true, Confirmations::readNeedsItsOwnConfirmation),
        new Scenario("reads on slow disks", Setup::fsyncAlways, Confirmations::readsTouchNoDisk),
        new Scenario("a replica fails under reads alone", SPARE_COPY, Confirmations::readsOutliveAReplica),
        running(
                "replicas are ahead of the master's disk",
                SPARE_COPY.and(Setup::fsyncAlways).and(setup -> setup.featureLevel() > 0),
                Confirmations::replicasAheadOfTheMastersDisk),
        new Scenario(
                "a replaced master reaches its successor",
                setup -> !setup.sharded() && setup.serversPerShard() == 3,
                Confirmations::promotedReplicaConfirmsNothing),
    };

    /** Returns a scenario that starts with a healthy deployment under load. */
    private static Scenario running(String name, Predicate<Setup> fits, Consumer<Observer> script) {
        return new Scenario(name, fits, deployment -> {
            deployment.createUnderLoad();
            deployment.world.run(deployment.world.random.nextInt(1000, 4000));
            script.accept(new Observer(deployment.world, deployment));
        });
    }

    private static Scenario withoutWriteQuorum(String name, Consumer<Observer> script) {
        Scenario scenario = running(name + " without a write quorum", Setup::sharded, script);
        return new Scenario(scenario.name, scenario.fits, deployment -> {
            deployment.world.writeQuorum = false;
            scenario.script.accept(deployment);
        });
    }

    static Scenario of(long seed) {
        return ALL[Math.floorMod(seed, ALL.length)];
    }

    /** The entry point for {@link MutationTest}. */
    public static void runSeed(long seed) {
        of(seed).run(new World(seed));
    }

    void run(World world) {
        Setup setup = Setup.of(world);
        while (!fits.test(setup)) {
            setup = Setup.of(world);
        }
        world.log(name + ": " + setup);
        world.featureLevel = setup.featureLevel();
        script.accept(setup.sharded() ? new ClusterDeployment(world, setup) : new GroupDeployment(world, setup));
    }
}

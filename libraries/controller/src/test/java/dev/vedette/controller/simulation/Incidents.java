package dev.vedette.controller.simulation;

import dev.vedette.controller.VoterStatus;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/** Combinations of faults that chance rarely produces, on a healthy deployment. Most must not need an operator. */
@NullUnmarked
record Incidents(World world, Deployment deployment, Faults faults) {
    void any() {
        Setup setup = deployment.setup;
        boolean hasSpare = setup.serversPerShard() > 2;
        int kind = world.random.nextInt(16);
        world.log("incident " + kind);
        switch (kind) {
            case 0 -> moveEverything();
            case 1 -> crashEverything(setup.fsyncAlways() || setup.autoRecover());
            case 2, 3 -> rollBackAndLoseMaster();
            case 4 -> loseReplicas();
            case 5 -> resetAndLoseMaster();
            case 6 -> duplicateHiddenServer();
            case 7 -> loseVoters();
            case 8 -> {
                faults.restore(deployment.master(0));
                deployment.requireWrites("after the master's files were replaced");
            }
            case 9 -> {
                if (hasSpare) {
                    hangLeadersDisk();
                }
            }
            case 10 -> {
                if (hasSpare && setup.featureLevel() > 0) {
                    loseMasterDuringFullSyncs();
                }
            }
            case 11 -> {
                if (hasSpare) {
                    faults.isolate(deployment.master(0), world.chance(50) ? world.machines : deployment.replicas(0));
                    deployment.requireWrites("without the isolated master");
                }
            }
            case 12 -> crashAfterDiskFaults();
            case 13 -> pauseSourceOfMigration();
            case 14 -> loseReplicaWhileItIsAdded();
            default -> {}
        }
    }

    private void moveEverything() {
        world.machines.forEach(faults::move);
        faults.heal();
        deployment.requireWrites("after all directories have moved");
    }

    private void crashEverything(boolean recovers) {
        deployment.servers.forEach(world.chance(50) ? Machine::cutPower : Machine::crash);
        faults.heal();
        if (recovers) {
            deployment.requireWrites("after a total crash");
        } else {
            requireAdvice("RECOVER-SHARD");
        }
    }

    private void crashAfterDiskFaults() {
        Machine.DiskState fault = world.chance(50) ? Machine.DiskState.HUNG : Machine.DiskState.FULL;
        (world.chance(50) ? deployment.replicas(0) : List.of(deployment.master(0)))
                .forEach(server -> server.disk = fault);
        world.run(1000);
        deployment.servers.forEach(Machine::cutPower);
        deployment.servers.forEach(server -> server.disk = Machine.DiskState.WORKING);
        deployment.replicas(0).forEach(Machine::start);
        world.run(1500);
    }

    private void pauseSourceOfMigration() {
        if (deployment instanceof ClusterDeployment cluster) {
            Machine source = cluster.master(0);
            cluster.migrate(0, source.store());
            world.run(world.random.nextInt(100));
            source.process.paused = true;
            world.run(5000);
        }
    }

    private void requireAdvice(String text) {
        world.require("every status advises: " + text, () -> {
            world.run(500);
            return deployment.advice(0).stream().allMatch(advice -> advice.contains(text));
        });
    }

    private void loseReplicas() {
        deployment.replicas(0).forEach(Machine::crash);
        requireAdvice("replica");
    }

    private void rollBackAndLoseMaster() {
        Machine server = faults.snapshotted;
        if (world.chance(50)) {
            server.stop();
        }
        faults.backUp(server);
        server.start();
        server.priority = 1;
        deployment.requireAllInSync();
        deployment.requireWrites("after a backup");
        Machine master = deployment.master(0);
        deployment.replicas(0).stream().filter(_ -> world.chance(30)).forEach(Machine::cutPower);
        master.crash();
        faults.rollBack(server);
        world.run(world.random.nextInt(3000));
    }

    private void resetAndLoseMaster() {
        if (deployment instanceof ClusterDeployment cluster) {
            Machine master = cluster.master(0);
            Machine replica = world.any(cluster.replicas(0));
            cluster.reset(replica, world.chance(20));
            master.crash();
            world.reply(cluster.meet(cluster.master(History.SLOTS - 1), replica)
                    .compose(_ -> cluster.replicate(replica, master)));
        }
    }

    /** The original keeps replicating, because no voter can tell it of its duplicate. */
    private void duplicateHiddenServer() {
        Machine original = faults.snapshotted;
        Machine master = deployment.master(0);
        faults.isolate(
                original,
                world.machines.stream()
                        .filter(other -> other.store() == null || (deployment.setup.sharded() && !other.equals(master)))
                        .toList());
        master.store().replication().backlogLost = true;
        Machine twin = faults.duplicate();
        if (world.await(4000, () -> twin.store().replication().syncing)) {
            faults.isolate(twin, List.of(master));
        }
        world.run(2000);
    }

    /** The old voters keep running with a part of the servers. */
    private void loseVoters() {
        List<Machine> side =
                world.machines.stream().filter(_ -> world.chance(50)).toList();
        side.forEach(machine -> faults.isolate(
                machine,
                world.machines.stream().filter(other -> !side.contains(other)).toList()));
        world.run(3000);
        world.reply(deployment.recoverVoters(false));
    }

    private Machine raftLeader() {
        return world.machines.stream()
                .filter(machine -> machine.process.log.status().role() == VoterStatus.Role.LEADER)
                .findAny()
                .orElseThrow();
    }

    private void loseReplicaWhileItIsAdded() {
        Machine leader = raftLeader();
        Machine master = deployment.master(0);
        Machine replica = world.any(deployment.replicas(0));
        faults.isolate(replica, List.of(master));
        world.run(1400);
        faults.heal();
        leader.disk = Machine.DiskState.HUNG;
        world.run(900);
        faults.isolate(replica, List.of(master));
        world.run(900);
        leader.disk = Machine.DiskState.WORKING;
        world.run(300);
    }

    private void hangLeadersDisk() {
        Machine leader = raftLeader();
        int slot =
                leader.equals(deployment.master(0)) || deployment.replicas(0).contains(leader) ? History.SLOTS - 1 : 0;
        leader.disk = Machine.DiskState.HUNG;
        world.any(deployment.replicas(slot)).crash();
        long sinceMs = world.nowMs;
        world.require(
                "writes resume although the Raft leader's disk hangs", () -> world.ledger.writtenSince(slot, sinceMs));
    }

    private void loseMasterDuringFullSyncs() {
        Machine master = deployment.master(0);
        List<Machine> replicas = deployment.replicas(0);
        master.store().replication().backlogLost = true;
        if (world.chance(50)) {
            replicas.forEach(Machine::crash);
            replicas.forEach(Machine::start);
        } else {
            master.store().replication().closeReplicas();
        }
        if (world.await(
                3000,
                () -> replicas.stream().allMatch(replica -> replica.store().replication().syncing))) {
            master.crash();
            deployment.requireWrites("from a complete snapshot");
        }
    }
}

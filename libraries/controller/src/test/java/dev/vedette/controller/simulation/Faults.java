package dev.vedette.controller.simulation;

import dev.vedette.topology.Impairment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/** Random faults of the network, processes, disks and operators. */
@NullUnmarked
final class Faults {
    /** The one server whose volume is rolled back or duplicated while it runs. The manual excludes doing so to several. */
    final Machine snapshotted;

    private final World world;
    private final Deployment deployment;
    private final Map<Machine, Volume> backups = new HashMap<>();
    private boolean duplicated;

    Faults(Deployment deployment) {
        this.deployment = deployment;
        world = deployment.world;
        snapshotted = world.chance(25) ? deployment.master(0) : world.any(deployment.replicas(0));
    }

    void inject() {
        Machine machine = world.any(world.machines);
        Machine server = world.any(deployment.servers);
        int kind = world.random.nextInt(34);
        world.log("fault " + kind + " with " + machine + " or " + server);
        switch (kind) {
            case 0, 1 -> isolate(machine, world.machines);
            case 2 ->
                isolate(
                        server,
                        world.machines.stream().filter(_ -> world.chance(50)).toList());
            case 3 ->
                machine.unreachable.addAll(world.machines.stream()
                        .filter(other -> !other.equals(machine) && world.chance(50))
                        .toList());
            case 4 -> world.lossPercent = world.random.nextInt(20);
            case 5 -> machine.process.paused = true;
            case 6 -> machine.crash();
            case 7 -> {
                server.crash();
                server.start();
            }
            case 8 -> machine.cutPower();
            case 9 -> {
                server.stop();
                backUp(server);
                server.start();
            }
            case 10 -> move(machine);
            case 11, 12 -> machine.disk = world.any(List.of(Machine.DiskState.values()));
            case 13 -> {
                machine.crash();
                machine.volume = new Volume();
            }
            case 14 -> backUp(snapshotted);
            case 15 -> rollBack(world.chance(50) ? snapshotted : server);
            case 16 -> restore(server);
            case 17 -> duplicate();
            case 18 -> {
                server.store().replication().backlogLost = world.chance(50);
                server.store().replication().closeReplicas();
            }
            case 19 ->
                deployment.servers.forEach(
                        each -> each.process.execute(each.store().replication()::handOver));
            case 20 -> {
                world.ledger.lossRequested = true;
                boolean force = world.chance(20);
                if (force) {
                    world.ledger.survivors.skipRestarted();
                }
                deployment.recoverShard(0, force);
            }
            case 21 -> deployment.recoverVoters(world.chance(20));
            case 22, 23, 24, 25, 26, 27 -> deployment.anyCommand();
            case 28, 29 -> world.machines.forEach(Machine::start);
            case 30 -> repair(machine);
            default -> heal();
        }
    }

    void overloadOrAddReplica() {
        if (world.chance(70)) {
            overload(List.of(world.any(deployment.servers)));
        } else if (!deployment.members().isEmpty()) {
            deployment.addReplica(0, world.any(deployment.members()));
        }
    }

    /** Makes all these servers reply OOM, or all of them BUSY. */
    void overload(List<Machine> servers) {
        Impairment cause = world.chance(50) ? Impairment.MEMORY : Impairment.SCRIPT;
        world.log(servers + " " + cause.symptom);
        servers.forEach(server -> server.store().setOverload(cause));
    }

    void isolate(Machine machine, List<Machine> others) {
        for (Machine other : others) {
            if (!other.equals(machine)) {
                machine.unreachable.add(other);
                other.unreachable.add(machine);
            }
        }
    }

    /** Stops a process, and copies its directory to another disk. */
    void move(Machine machine) {
        machine.stop();
        machine.volume.inodes = world.random.nextLong();
    }

    /** At feature level 0, only inode numbers expose a backup of a running server, so there it is a copy of the files. */
    void backUp(Machine server) {
        Volume backup = server.volume.snapshot();
        backup.inodes =
                deployment.setup.featureLevel() == 0 || world.chance(30) ? world.random.nextLong() : backup.inodes;
        backups.put(server, backup);
    }

    void rollBack(Machine server) {
        if (backups.containsKey(server)) {
            world.log(server + " is rolled back");
            server.crash();
            server.volume = backups.get(server).snapshot();
            server.start();
        }
    }

    /** Replaces only the data files, with older ones or those of another deployment. */
    void restore(Machine server) {
        if (world.chance(50)) {
            server.stop();
        } else {
            server.crash();
        }
        History foreign = History.EMPTY.with(0, History.EMPTY.next());
        for (long length = server.store().data.length + world.random.nextInt(1, 500); foreign.length < length; ) {
            foreign = foreign.next();
        }
        if (server.volume.data != null && world.chance(50)) {
            server.volume.data = server.volume.data.prefix(server.volume.data.length / 2);
            server.volume.replid = world.replids.getOrDefault(server.volume.data, server.volume.replid);
        } else {
            server.volume.data = foreign;
            server.volume.replid = "foreign";
        }
        server.volume.inodes = world.random.nextLong();
        server.volume.files.keySet().removeIf(file -> file.startsWith(SimulatedStore.AOF));
        server.start();
    }

    /** Starts a second server from a copy of a directory. */
    Machine duplicate() {
        if (duplicated) {
            return null;
        }
        duplicated = true;
        Machine twin = deployment.newServer();
        world.log(twin + " is a duplicate of " + snapshotted);
        twin.volume = snapshotted.volume.snapshot();
        twin.volume.inodes = world.random.nextLong();
        twin.shardId = snapshotted.shardId;
        twin.moved = snapshotted.moved;
        twin.start();
        return twin;
    }

    private void repair(Machine machine) {
        machine.unreachable.clear();
        machine.disk = Machine.DiskState.WORKING;
        machine.process.resume();
        if (machine.store() != null) {
            machine.store().setOverload(null);
        }
        machine.start();
    }

    void heal() {
        world.log("all faults end");
        world.lossPercent = 0;
        world.machines.forEach(this::repair);
    }
}

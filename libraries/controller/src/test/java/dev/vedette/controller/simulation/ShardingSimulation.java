package dev.vedette.controller.simulation;

import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.ShardingProgress;
import dev.vedette.topology.local.ToVoter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** One seeded run of a sharded group: joins, removals and changes of the shard count overlap with faults, and all must finish. */
@NullUnmarked
final class ShardingSimulation {
    private static final int STEPS = 10;
    private static final int HOSTS_MAX = 8;

    final World world;
    int remedies;
    private final ShardedGroup group;

    ShardingSimulation(long seed) {
        world = new World(seed);
        group = new ShardedGroup(world, world.chance(60) ? 5 : 3, world.random.nextInt(1, 5), world.chance(25) ? 3 : 0);
    }

    void run() {
        if (world.chance(20)) {
            world.run(world.random.nextInt(3000));
            world.any(group.hosts).cutPower();
            group.hosts.forEach(host -> host.machine.start());
        }
        group.requireSettled();
        group.runClients();
        for (int step = 0; step < STEPS; step++) {
            if (world.chance(50)) {
                change();
            } else {
                fault();
            }
            world.run(world.random.nextInt(world.chance(50) ? 500 : 6000));
            if (world.chance(35)) {
                heal();
            }
        }
        heal();
        world.run(15_000);
        recoverShards();
        group.requireSettled();
        group.requireWrites();
        if (world.chance(30)) {
            ShardedHost emptied = world.any(group.members());
            emptied.wipe();
            emptied.machine.start();
            world.run(3000);
            group.requireSettled();
            group.requireWrites();
        }
    }

    /** A power cut just after the replicas' full sync leaves one copy that counts. As in any group, the operator then promotes it, which must lose nothing. */
    private void recoverShards() {
        for (Shard shard : group.map().shards().values()) {
            Node master = group.map().masterOf(shard);
            if (master.failed() && !shard.slots().isEmpty()) {
                remedies++;
                world.reply(group.hostOf(master).mode.commands.execute(master.id(), new ToVoter.RecoverShard(false)));
            }
        }
    }

    private void change() {
        ShardedHost host = world.any(group.members());
        switch (world.random.nextInt(8)) {
            case 0, 1 ->
                Optional.of(group).filter(_ -> group.hosts.size() < HOSTS_MAX).ifPresent(ShardedGroup::join);
            case 2, 3 -> group.remove(host);
            case 4 ->
                ShardingProgress.of(group.map()).wanted().draining().stream()
                        .findFirst()
                        .ifPresent(kept -> group.command("keep " + kept, plans -> plans.cancelDrain(kept)));
            default -> group.setShards(world.random.nextInt(1, 7));
        }
    }

    private void fault() {
        ShardedHost host = world.any(group.members());
        switch (world.random.nextInt(7)) {
            case 0 -> host.crash();
            case 1 -> host.pause(true);
            case 2 -> {
                world.log("all hosts lose power");
                group.hosts.forEach(ShardedHost::cutPower);
            }
            case 3 -> world.lossPercent = 5;
            case 4 -> {
                SimulatedProcess stopping = host.machine.process;
                stopping.execute(host::leave);
                stopping.after(1000, host::crash);
            }
            default ->
                partition(Stream.of(host, world.any(group.members()))
                        .limit(world.random.nextInt(1, 3))
                        .toList());
        }
    }

    private void partition(List<ShardedHost> side) {
        world.log("partition of " + side.stream().map(host -> host.machine).toList());
        for (ShardedHost inside : side) {
            group.hosts.stream().filter(outside -> !side.contains(outside)).forEach(outside -> {
                inside.machine.unreachable.add(outside.machine);
                outside.machine.unreachable.add(inside.machine);
            });
        }
    }

    private void heal() {
        world.log("heal");
        world.lossPercent = 0;
        group.hosts.forEach(host -> host.machine.unreachable.clear());
        group.hosts.forEach(host -> host.pause(false));
        world.run(1300); // a planned stop ends
        group.hosts.stream().filter(host -> !host.removed).forEach(host -> host.machine.start());
    }
}

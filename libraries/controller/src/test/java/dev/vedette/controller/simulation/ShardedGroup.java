package dev.vedette.controller.simulation;

import dev.vedette.controller.hosts.ShardingPlans;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.placement.MemoryShares;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.ShardingProgress;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** The hosts of a sharded group, its clients and its operator. */
@NullUnmarked
final class ShardedGroup {
    final World world;
    final List<ShardedHost> hosts = new ArrayList<>();
    private final Group founded;
    private final int founders;
    private final int zones;

    /** @param zones 0 for none */
    ShardedGroup(World world, int founders, int shards, int zones) {
        this.world = world;
        this.founders = founders;
        this.zones = zones;
        founded = Group.founded("group", Map.of(Sharding.SHARDS, Integer.toString(shards)));
        IntStream.range(0, founders).forEach(_ -> newHost());
        hosts.forEach(host -> host.machine.start());
    }

    private ShardedHost newHost() {
        ShardedHost host = new ShardedHost(
                world,
                founded,
                () -> hosts.stream()
                        .filter(each -> map() == null ? hosts.indexOf(each) < founders : !each.removed)
                        .map(each -> each.machine.address)
                        .toList());
        host.machine.zone = zones == 0 ? "" : "zone" + hosts.size() % zones;
        hosts.add(host);
        return host;
    }

    ShardedHost join() {
        ShardedHost host = newHost().joining();
        host.machine.start();
        return host;
    }

    ClusterMap map() {
        return world.ledger.map;
    }

    /** Returns the hosts that the map has not removed. */
    List<ShardedHost> members() {
        return hosts.stream()
                .filter(host -> map().group().departed().values().stream()
                        .noneMatch(gone -> gone.host().equals(host.machine.host)))
                .toList();
    }

    ShardedHost hostOf(Node server) {
        return hosts.stream()
                .filter(host -> host.machine.host.equals(server.endpoint().host()))
                .findAny()
                .orElseThrow();
    }

    /** Sends commands to every server, so that a replaced master keeps its clients. */
    void runClients() {
        world.after(world.random.nextInt(50, 400), this::runClients);
        for (Machine server : hosts.stream()
                .flatMap(host -> host.servers.stream())
                .filter(Machine::isRunning)
                .toList()) {
            IntStream.range(0, History.SLOTS).forEach(slot -> server.store().serve(slot, world.chance(70)));
        }
    }

    /** Runs a command of {@code vedette group} at a running voter. */
    Future<String> command(String name, Function<ShardingPlans, GroupChanges.Plan> plan) {
        List<ShardedHost> voters = hosts.stream()
                .filter(host -> host.machine.isRunning() && host.mode.controller.votes())
                .toList();
        if (voters.isEmpty()) {
            return Future.failedFuture("no voter is running");
        }
        ShardedHost at = world.any(voters);
        world.log("operator on " + at.machine + ": " + name);
        return new GroupChanges(at.machine.process.platform, at.mode).commit(plan.apply(at.mode.changes));
    }

    Future<String> setShards(int count) {
        return command("set shards " + count, plans -> plans.setShards(Integer.toString(count), 0));
    }

    Future<String> remove(ShardedHost host) {
        return command("remove " + host.machine, plans -> plans.drain(host.machine.host));
    }

    /** Returns what keeps the group from being complete and balanced, or an empty string. */
    String flaw() {
        ClusterMap map = map();
        if (map == null || map.group().members().size() != members().size()) {
            return "a host is not a member yet";
        }
        String progress = ShardingProgress.of(map).all();
        if (!progress.isEmpty() || map.voters().size() != Math.min(5, members().size())) {
            return progress + " Voters: " + map.voters();
        }
        for (Shard shard : map.shards().values()) {
            List<Node> copies = Stream.concat(Stream.of(map.masterOf(shard)), map.replicasOf(shard).stream())
                    .toList();
            long domains = copies.stream()
                    .map(node -> domainOf(hostOf(node)))
                    .distinct()
                    .count();
            long available =
                    members().stream().map(ShardedGroup::domainOf).distinct().count();
            if (shard.inSync().size() != Sharding.COPIES
                    || copies.stream().anyMatch(Node::failed)
                    || domains != Math.min(Sharding.COPIES, available)) {
                return "the shard of " + map.masterOf(shard).endpoint() + " lacks a copy or a zone";
            }
        }
        for (ShardedHost host : members()) {
            if (!host.directories
                    .keySet()
                    .equals(map.nodesOn(host.machine.host).stream()
                            .map(Node::id)
                            .collect(Collectors.toSet()))) {
                return host.machine + " has the directories of other servers";
            } else if (host.servers.stream()
                    .anyMatch(server -> server.agent().report().fitness().isUnclaimed())) {
                return host.machine + " has a copy that would not survive a power cut";
            } else if (map.nodesOn(host.machine.host).stream()
                            .mapToDouble(node -> MemoryShares.of(map, map.shardOf(node.id())))
                            .sum()
                    > 1.001) {
                return host.machine + " has servers whose limits exceed its own";
            }
        }
        return zones == 0 ? imbalance(map) : "";
    }

    private static String domainOf(ShardedHost host) {
        return host.machine.zone.isEmpty() ? host.machine.host : host.machine.zone;
    }

    private String imbalance(ClusterMap map) {
        List<Integer> servers = members().stream()
                .map(host -> map.nodesOn(host.machine.host).size())
                .toList();
        List<Long> masters = members().stream()
                .map(host -> map.nodesOn(host.machine.host).stream()
                        .filter(node -> map.shardOf(node.id()).ledBy(node.id()))
                        .count())
                .toList();
        return Collections.max(servers) - Collections.min(servers) > 1
                        || Collections.max(masters)
                                > Math.ceilDiv(map.shards().size(), members().size())
                ? "the hosts have " + servers + " servers and " + masters + " masters"
                : "";
    }

    void requireSettled() {
        for (long endMs = world.nowMs + 120_000; !flaw().isEmpty(); world.run(200)) {
            if (world.nowMs > endMs) {
                throw new AssertionError("Liveness: " + flaw());
            }
        }
    }

    void requireWrites() {
        long sinceMs = world.nowMs;
        world.require(
                "writes resume",
                () -> IntStream.range(0, History.SLOTS).allMatch(slot -> world.ledger.writtenSince(slot, sinceMs)));
    }
}

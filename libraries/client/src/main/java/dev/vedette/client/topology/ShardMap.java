package dev.vedette.client.topology;

import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The shards of a deployment in cluster mode, according to one of its nodes. */
public record ShardMap(List<Shard> shards) {

    /**
     * A node of a shard.
     *
     * @param id the caller's name for the node's address
     * @param clusterId the node's 40-character ID in the cluster
     * @param health {@code online}, {@code loading} or {@code fail}
     */
    public record Member(String id, String clusterId, boolean isMaster, String health) {}

    /** A master and its replicas. */
    public record Shard(SlotSet slots, List<Member> members) {

        /** After a failover, the failed master is still listed as a master until it returns. */
        public Optional<Member> master() {
            return members.stream()
                    .filter(Member::isMaster)
                    .min(Comparator.comparing(member -> member.health.startsWith("fail")));
        }
    }

    /**
     * Parses CLUSTER SHARDS, and omits its invalid parts. Orders the shards by their first slot.
     *
     * @param tls whether the caller connects to TLS ports
     * @param naming names an address, whose host is empty if the node does not know it yet
     */
    public static ShardMap ofShards(Reply reply, boolean tls, Function<HostPort, String> naming) {
        return new ShardMap(reply.elements().stream()
                .map(shard -> new Shard(
                        slots(field(shard, "slots")),
                        field(shard, "nodes").stream()
                                .flatMap(node -> member(node.fields(), tls, naming))
                                .toList()))
                .filter(shard -> !shard.members.isEmpty())
                .sorted(Comparator.comparingInt(shard -> shard.slots.isEmpty() ? SlotSet.SLOTS : shard.slots.first()))
                .toList());
    }

    /** Like {@link #ofShards} for CLUSTER SLOTS. Each range becomes a shard that has only its master. */
    public static ShardMap ofSlots(Reply reply, Function<HostPort, String> naming) {
        return new ShardMap(reply.elements().stream()
                .map(Reply::elements)
                .filter(parts -> parts.size() > 2 && parts.get(2).elements().size() > 1)
                .map(parts -> {
                    List<String> node = parts.get(2).elements().stream()
                            .map(part -> Objects.toString(part.text(), ""))
                            .toList();
                    return new Shard(
                            slots(parts.subList(0, 2)),
                            member(Map.of("ip", node.get(0), "port", node.get(1)), false, naming)
                                    .toList());
                })
                .filter(shard -> !shard.members.isEmpty())
                .toList());
    }

    private static List<Reply> field(Reply map, String name) {
        int at = map.elements().indexOf(Reply.Bulk.of(name)) + 1;
        return at > 0 && at < map.elements().size() ? map.elements().get(at).elements() : List.of();
    }

    private static SlotSet slots(List<Reply> bounds) {
        return bounds.stream()
                .map(bound -> Math.clamp(InfoFields.whole(String.valueOf(bound.text()), -1), -1, SlotSet.SLOTS))
                .gather(Gatherers.windowFixed(2))
                .filter(ends -> ends.size() == 2
                        && ends.get(0) >= 0
                        && ends.get(0) <= ends.get(1)
                        && ends.get(1) < SlotSet.SLOTS)
                .map(ends -> SlotSet.of(ends.get(0), ends.get(1)))
                .reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    private static Stream<Member> member(Map<String, String> node, boolean tls, Function<HostPort, String> naming) {
        String port = node.get(tls && node.containsKey("tls-port") ? "tls-port" : "port");
        return Stream.ofNullable(HostPort.parseOrNull(node.getOrDefault("ip", "") + ":" + port))
                .filter(address -> address.port() > 0)
                .map(address -> new Member(
                        naming.apply(address),
                        node.getOrDefault("id", ""),
                        !"replica".equals(node.get("role")),
                        node.getOrDefault("health", "")));
    }

    public Optional<Member> masterOf(long slot) {
        return shards.stream()
                .filter(shard -> shard.slots.contains(Math.clamp(slot, -1, SlotSet.SLOTS)))
                .findFirst()
                .flatMap(Shard::master);
    }

    /** Returns whether the node is the master of a shard that has slots. */
    public boolean servesSlots(String id) {
        return shards.stream()
                .filter(shard -> !shard.slots.isEmpty())
                .flatMap(shard -> shard.master().stream())
                .anyMatch(master -> master.id.equals(id));
    }

    /** Returns whether this is the map of a node that is new or has been reset. */
    public boolean isLoneAndEmpty() {
        return assignedSlots() == 0 && members().count() == 1;
    }

    public int assignedSlots() {
        return shards.stream().mapToInt(shard -> shard.slots.size()).sum();
    }

    public Stream<Member> members() {
        return shards.stream().flatMap(shard -> shard.members.stream());
    }

    public Stream<String> ids() {
        return members().map(Member::id);
    }

    /** Returns the IDs of the members of all these maps. */
    public static Set<String> idsOf(List<ShardMap> maps) {
        return maps.stream().flatMap(ShardMap::ids).collect(Collectors.toSet());
    }
}

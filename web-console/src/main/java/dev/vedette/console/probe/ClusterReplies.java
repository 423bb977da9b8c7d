package dev.vedette.console.probe;

import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.observe.ClusterVoters;
import dev.vedette.console.observe.ShardMap;
import dev.vedette.console.observe.SlotMigration;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the replies to CLUSTER subcommands. */
final class ClusterReplies {
    private static final Set<String> FINISHED = Set.of("success", "failed", "cancelled");
    private static final Pattern NODE_LINE = Pattern.compile("(?m)^(\\w+) (\\S*):\\d+@(\\d+)");

    private ClusterReplies() {}

    /**
     * Parses CLUSTER SHARDS; returns null for an error reply.
     *
     * @param queriedHost stands in for a node that does not know its own address yet
     * @param tls whether the console connects to TLS ports
     */
    static @Nullable ShardMap shards(Reply reply, String queriedHost, boolean tls) {
        if (reply.elements().isEmpty()) {
            return null;
        }
        return new ShardMap(reply.elements().stream()
                .map(shard -> new ShardMap.Shard(
                        ranges(ReplyFields.field(shard, "slots")),
                        ReplyFields.field(shard, "nodes").elements().stream()
                                .map(node -> member(ReplyFields.pairs(node), queriedHost, tls))
                                .flatMap(Optional::stream)
                                .toList()))
                .filter(shard -> !shard.members().isEmpty())
                .sorted(Comparator.comparingInt(shard -> shard.slots().isEmpty()
                        ? ShardMap.SLOTS
                        : shard.slots().getFirst().first()))
                .toList());
    }

    private static List<ShardMap.Range> ranges(Reply bounds) {
        List<Long> numbers =
                ReplyFields.strings(bounds).stream().map(ReplyFields::number).toList();
        return IntStream.range(0, numbers.size() / 2)
                .mapToObj(i -> new ShardMap.Range(
                        numbers.get(2 * i).intValue(), numbers.get(2 * i + 1).intValue()))
                .filter(range -> range.first() >= 0 && range.first() <= range.last() && range.last() < ShardMap.SLOTS)
                .toList();
    }

    private static Optional<ShardMap.Member> member(Map<String, String> fields, String queriedHost, boolean tls) {
        long port =
                ReplyFields.number(tls && fields.containsKey("tls-port") ? fields.get("tls-port") : fields.get("port"));
        String ip = fields.getOrDefault("ip", "");
        return port <= 0
                ? Optional.empty()
                : Optional.of(new ShardMap.Member(
                        (ip.isEmpty() ? queriedHost : ip) + ":" + port,
                        fields.getOrDefault("id", ""),
                        !"replica".equals(fields.get("role")),
                        fields.getOrDefault("health", "")));
    }

    /** Parses CLUSTER GETSLOTMIGRATIONS, without the migrations that have ended. Servers that lack the command have none. */
    static List<SlotMigration> migrations(Reply reply) {
        return reply.elements().stream()
                .map(ReplyFields::pairs)
                .filter(fields -> !FINISHED.contains(fields.getOrDefault("state", "")))
                .map(fields -> new SlotMigration(
                        fields.getOrDefault("name", ""),
                        fields.getOrDefault("slot_ranges", ""),
                        fields.getOrDefault("source_node", ""),
                        fields.getOrDefault("target_node", ""),
                        fields.getOrDefault("state", ""),
                        1000 * ReplyFields.number(fields.get("create_time")),
                        copied(fields, "keys_copied"),
                        copied(fields, "keys_total")))
                .toList();
    }

    /** Parses CLUSTER VOTERS, which names cluster ports. CLUSTER NODES maps them to the nodes of {@code shards}. */
    static ClusterVoters voters(Reply voters, Reply nodes, ShardMap shards) {
        Map<String, String> idByClusterPort = new HashMap<>();
        NODE_LINE
                .matcher(ReplyFields.bytes(nodes))
                .results()
                .forEach(line -> shards.members()
                        .filter(member -> member.clusterId().equals(line.group(1)))
                        .forEach(member -> idByClusterPort.put(line.group(2) + ":" + line.group(3), member.id())));
        InfoFields fields = InfoFields.parse(ReplyFields.bytes(voters));
        List<String> unresponsive = List.of(fields.text("unresponsive").split(" "));
        return new ClusterVoters(
                Stream.of(fields.text("voters").split(" "))
                        .filter(address -> !address.isEmpty())
                        .map(address -> new ClusterVoters.Voter(
                                idByClusterPort.getOrDefault(address, address),
                                address.equals(fields.text("leader")),
                                unresponsive.contains(address)))
                        .sorted(Comparator.comparing(ClusterVoters.Voter::id))
                        .toList(),
                fields.text("error"),
                fields.text("zone_warning"));
    }

    private static long copied(Map<String, String> fields, String name) {
        return "EXPORT".equals(fields.get("operation")) ? ReplyFields.number(fields.get(name)) : -1;
    }
}

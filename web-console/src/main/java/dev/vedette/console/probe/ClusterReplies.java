package dev.vedette.console.probe;

import dev.vedette.client.topology.Member;
import dev.vedette.client.topology.ShardMap;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.SlotMigration;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Converts a cluster's slot migrations and voters for the console. */
final class ClusterReplies {
    private static final Set<String> FINISHED = Set.of("success", "failed", "cancelled");

    private ClusterReplies() {}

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
        for (Member node : Member.allIn(nodes.isError() ? "" : ReplyFields.bytes(nodes), null)) {
            shards.members()
                    .filter(member -> member.clusterId().equals(node.id()))
                    .forEach(member ->
                            idByClusterPort.put(node.address().host() + ":" + node.clusterPort(), member.id()));
        }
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

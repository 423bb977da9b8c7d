package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The reply to CLUSTER VOTERS, in the format of INFO. */
final class StatusText {

    private StatusText() {}

    static Future<String> of(ClusterNode node, VoterStatus own, Voters voters) {
        ClusterMap map = node.map();
        Voters.Leader none = new Voters.Leader("", 0, map == null ? List.of() : map.voters(), List.of());
        if (map == null || node.isLone()) {
            return Future.succeededFuture(format("lone", own, none, ""));
        }
        return voters.leader(map)
                .map(leader -> format("ok", own, leader, ""))
                .otherwise(failure -> format("no-leader", own, none, String.valueOf(failure.getMessage())));
    }

    private static String format(String status, VoterStatus own, Voters.Leader leader, String error) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("status", status);
        fields.put("role", own.role().name().toLowerCase(Locale.ROOT));
        fields.put("leader", leader.address());
        fields.put("term", leader.term());
        fields.put("voters", String.join(" ", leader.voters()));
        fields.put("unresponsive", String.join(" ", leader.unresponsive()));
        fields.put("error", Objects.requireNonNullElse(own.error(), error));
        StringBuilder text = new StringBuilder();
        fields.forEach(
                (name, value) -> text.append(name).append(':').append(value).append("\r\n"));
        return text.toString();
    }
}

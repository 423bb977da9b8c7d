package dev.vedette.metrics;

import dev.vedette.info.InfoFields;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import java.util.regex.Pattern;

/** Exports the INFO fields of quorum mode that need labels. The plain numbers are listed in {@code info.txt}. */
final class QuorumMetrics {

    private static final Pattern VOTER = Pattern.compile("quorum\\d+");

    private QuorumMetrics() {}

    /** Adds nothing if the mode is off. */
    static void add(InfoFields info, Labels node, Samples into) {
        String status = info.text("quorum_status");
        if (!status.isEmpty()) {
            into.gauge(
                    "vedette_quorum_status",
                    "The server's state in quorum mode, and the reason if writes are blocked, as labels.",
                    node.merge(Labels.of("status", status, "reason", info.text("quorum_blocked_reason"))),
                    1);
            if (info.text("role").equals("master")) {
                into.gauge(
                        "vedette_quorum_writes_blocked",
                        "Whether this master cannot commit writes.",
                        node,
                        status.equals("blocked") || status.equals("waiting") ? 1 : 0);
            }
        }
        for (Map<String, String> section : info.sections().values()) {
            section.forEach((field, value) -> {
                if (VOTER.matcher(field).matches()) {
                    addVoter(InfoFields.parts(value), node, into);
                }
            });
        }
    }

    private static void addVoter(Map<String, String> voter, Labels node, Samples into) {
        Labels labels = node.merge(Labels.of("master_name", voter.getOrDefault("name", "")));
        into.gauge(
                "vedette_voter_status",
                "The sentinel's state and role in the Raft group, as labels.",
                labels.merge(
                        Labels.of("state", voter.getOrDefault("state", ""), "role", voter.getOrDefault("role", ""))),
                1);
        String[][] numbers = {
            {"vedette_voter_group_size", "voters", "Voters in the Raft group."},
            {"vedette_voter_group_reachable", "voters_reachable", "Voters that this one can reach, including itself."},
            {"vedette_voter_majority", "majority", "Whether this voter can reach a majority."},
            {"vedette_voter_epoch", "epoch", "The master's epoch in this voter's map."},
            {"vedette_voter_map_version", "map_version", "The version of this voter's map."},
        };
        for (String[] number : numbers) {
            into.gauge(number[0], number[2], labels, PlainFields.value(voter.getOrDefault(number[1], "")));
        }
    }
}

package dev.vedette.controller.sharding;

import dev.vedette.controller.VoterStatus;
import dev.vedette.topology.ClusterMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's Raft group, for CLUSTER VOTERS.
 *
 * @param address the leader's, or empty
 * @param advice null unless an operator must act
 * @param zoneWarning empty if there is none
 * @param spreading true while the leader is changing the voters of a cluster that has zones
 */
public record VoterSummary(
        String address,
        long term,
        List<String> voters,
        List<String> unresponsive,
        @Nullable String advice,
        String zoneWarning,
        boolean spreading) {
    public static final String UNFINISHED_RECOVERY =
            "A recovery of the voters has not finished. Repeat CLUSTER RECOVER-VOTERS";
    public static final String ELECTING =
            "The cluster's voters are electing a leader. If that takes long, raise voter-election-timeout";

    public static VoterSummary withoutLeader(List<String> voters, @Nullable String advice) {
        return new VoterSummary("", 0, voters, List.of(), advice, "", false);
    }

    public static String noMajority(ClusterMap map) {
        return "The cluster's voters have no leader. A majority of " + String.join(", ", map.voters())
                + " must be running and reachable. If they are lost for good, run CLUSTER RECOVER-VOTERS";
    }

    /** Returns lines in the format of INFO. {@code own} is the status of the replying process. */
    public String format(String status, VoterStatus own) {
        List<String> lines = new ArrayList<>(List.of(
                "status:" + status,
                "role:" + own.role().name().toLowerCase(Locale.ROOT),
                "leader:" + address,
                "term:" + term,
                "voters:" + String.join(" ", voters),
                "unresponsive:" + String.join(" ", unresponsive)));
        if (spreading) {
            lines.add("spreading:1");
        }
        if (!zoneWarning.isEmpty()) {
            lines.add("zone_warning:" + zoneWarning);
        }
        lines.add("error:" + Objects.toString(own.error(), Objects.toString(advice, "")));
        return String.join("\r\n", lines) + "\r\n";
    }
}

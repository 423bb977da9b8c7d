package dev.vedette.health.view;

import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server's quorum mode fields from INFO.
 *
 * @param status {@code ok}, {@code activating}, {@code blocked}, {@code waiting} or {@code replica}; empty if the mode is off
 * @param minimum the minimum size of the in-sync set
 * @param inSync IDs of the members of the in-sync set
 * @param blockedCode why writes are blocked; may be empty
 * @param blockedAdvice the server's remedy, in English
 */
public record QuorumFields(String status, long minimum, List<String> inSync, String blockedCode, String blockedAdvice) {

    public static QuorumFields of(InfoFields info) {
        return new QuorumFields(
                info.text("quorum_status"),
                info.number("quorum_min_in_sync", 0),
                addresses(info, "quorum_in_sync"),
                info.text("quorum_blocked_reason"),
                info.text("quorum_blocked_advice"));
    }

    /** Returns the IDs of the servers in a field that lists addresses. */
    public static List<String> addresses(InfoFields info, String field) {
        return Stream.of(info.text(field).split(" "))
                .filter(address -> !address.isEmpty())
                .map(NodeId::of)
                .toList();
    }

    /** Returns whether the voters' map, rather than plain Sentinel, decides failovers. */
    public boolean isActive() {
        return !status.isEmpty() && !status.equals("activating");
    }

    public boolean isBlocked() {
        return status.equals("blocked") || status.equals("waiting");
    }

    /**
     * Returns whether the mode forbids promoting this replica. Its own report covers the case that it has a second address, but counts
     * only if it is about the same set: a partitioned replica does not learn that it has been taken out.
     */
    public boolean excludes(String replica, InfoFields replicaInfo) {
        boolean listsItself = replicaInfo.text("quorum_in_sync_self").equals("1")
                && of(replicaInfo).inSync.equals(inSync);
        return isActive() && !inSync.contains(replica) && !listsItself;
    }

    public Message reason() {
        String code = "quorum." + blockedCode + ".cause";
        return Message.exists(code) ? Message.of(code) : Message.verbatim(blockedCode.isEmpty() ? status : blockedCode);
    }

    /** Returns the remedy. Those that name sentinels have another wording in cluster mode. */
    public Message advice(boolean clusterMode) {
        String general = "quorum." + blockedCode + ".advice";
        String ofCluster = "quorum." + blockedCode + ".cluster.advice";
        String code = clusterMode && Message.exists(ofCluster) ? ofCluster : general;
        return Message.exists(code) ? Message.of(code) : Message.verbatim(blockedAdvice);
    }
}

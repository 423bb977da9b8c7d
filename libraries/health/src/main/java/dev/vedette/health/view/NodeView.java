package dev.vedette.health.view;

import dev.vedette.info.InfoFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The console's view of one node.
 *
 * @param id {@code host:port}, with loopback names normalized
 * @param address the address that the node reports, as used by {@link dev.vedette.wire.bus.NodeAddresses}
 * @param kind {@code server} or {@code sentinel}
 * @param via the source of this information
 * @param seenMillis time of the latest report on the console's clock; 0 if the node has never reported
 * @param currentMillis the last time at which that report was known to be current; later for an idle node that reports rarely
 * @param silent whether the node is unreachable: its reports timed out, or it has never replied
 * @param problem why the latest poll failed; otherwise empty
 * @param offBus whether this is a Hazelcast cluster member that is polled because it stopped reporting on the event bus
 * @param role {@code master}, {@code replica}, {@code sentinel} or {@code unknown}, as last reported
 * @param replacedBy ID of the current master if this node is a stale master; otherwise empty
 * @param following a replica's link to its master
 * @param offset the replication offset
 * @param keys the number of keys in all databases
 * @param software the product name and version
 * @param sentinelViews a sentinel's view of each master
 * @param recentRefusal the error code, such as {@code OOM}, if the node recently rejected writes; otherwise empty
 * @param paused whether the node is known to hold writes because of CLIENT PAUSE
 * @param commitsStalled whether a master in quorum mode has held replies since its previous report without committing
 * @param changes the changes that the console has observed
 * @param probed the state that INFO does not show
 * @param vote a sentinel's latest vote; empty if the console has seen none
 * @param info the complete INFO output
 */
public record NodeView(
        String id,
        String address,
        String kind,
        Via via,
        long seenMillis,
        long currentMillis,
        boolean silent,
        String problem,
        boolean offBus,
        String role,
        String replacedBy,
        Following following,
        long offset,
        long opsPerSecond,
        long memoryBytes,
        long keys,
        long clients,
        String runId,
        String software,
        List<SentinelView> sentinelViews,
        String recentRefusal,
        boolean paused,
        boolean commitsStalled,
        Changes changes,
        Probed probed,
        String vote,
        InfoFields info) {

    /** The longest interval between the reports or polls of a server in quorum mode or cluster mode, whose health needs recent evidence of commits. */
    public static final int COMMIT_POLL_MILLIS = 1000;

    public NodeView {
        sentinelViews = List.copyOf(sentinelViews);
    }

    /** Returns whether the node is known to be running, because the console or another node can reach it. */
    public boolean isKnownAlive() {
        return via == Via.MENTION ? !following.link().equals("down") : !silent || refusesLogin();
    }

    /** Returns whether {@link #info} is current. */
    public boolean isReporting() {
        return !silent && via != Via.MENTION;
    }

    /** Returns whether the node is reporting and its latest poll has not failed. */
    public boolean isResponsive() {
        return isReporting() && problem.isEmpty();
    }

    /** Returns the product name and version. Vedette and Valkey also report a {@code redis_version}, for compatibility. */
    public static String software(InfoFields info) {
        return Stream.of("Vedette", "Valkey", "Redis")
                .map(product -> product + " " + info.text(product.toLowerCase(Locale.ROOT) + "_version"))
                .filter(software -> !software.endsWith(" "))
                .findFirst()
                .orElse("");
    }

    /** Returns a sentinel's numbered INFO lines with this prefix, such as {@code quorum0}, for all of its groups. */
    public Stream<Map<String, String>> sentinelLines(String prefix) {
        return info.sections().getOrDefault("Sentinel", Map.of()).entrySet().stream()
                .filter(field -> field.getKey().matches(prefix + "\\d+"))
                .map(field -> InfoFields.parts(field.getValue()));
    }

    /** Returns whether this is a replica that knows that it is outside the in-sync set. Unlike a lag in seconds, that needs no history. */
    public boolean hasLeftInSyncSet() {
        return role.equals("replica") && info.text("quorum_in_sync_self").equals("0");
    }

    public boolean isClusterNode() {
        return info.number("cluster_enabled", 0) == 1;
    }

    /** Returns whether this is a server of a sharded group of nodes. */
    public boolean isShardOfNode() {
        return !info.text("cluster_group_id").isEmpty();
    }

    /** Returns the sentinels of all hosts, if this is the sentinel of a sharded group's node. */
    public List<String> shardedSentinels() {
        return QuorumFields.addresses(info, "node_sentinels");
    }

    /** The problem of a node that requires a password, on a host to which the console sends none. */
    public static final String UNTRUSTED = "NOAUTH The console sends its password only to trusted hosts.";

    /** Returns whether the node is reachable, but rejects the observer's credentials or has a certificate that fails the check. */
    public boolean refusesLogin() {
        return silent && isRefusal(problem);
    }

    /** Returns whether a poll's error proves that the node is running. */
    public static boolean isRefusal(String problem) {
        return isLoginError(problem) || isCertificateError(problem);
    }

    /** Returns whether the error is an authentication or ACL failure. */
    public static boolean isLoginError(String problem) {
        return problem.startsWith("NOAUTH") || problem.startsWith("WRONGPASS") || problem.startsWith("NOPERM");
    }

    public static boolean isCertificateError(String problem) {
        return problem.startsWith("TLS: ") && problem.contains("certificate");
    }

    /**
     * A server's latest changes. Times are on the console's clock, and 0 means never.
     *
     * @param roleMillis when it changed its role or its master
     * @param unlinkedMillis when its replication link dropped, unless the link is flapping
     * @param hasServed whether it has been a master of a working cluster or write quorum
     * @param hasRestarted whether its run ID has changed
     * @param roleFlapping whether its latest role change was one of many in quick succession
     */
    public record Changes(
            long roleMillis, long unlinkedMillis, boolean hasServed, boolean hasRestarted, boolean roleFlapping) {
        public static final Changes NONE = new Changes(0, 0, false, false, false);
    }

    /** The source of the console's information about a node. */
    public enum Via {
        /** The node reports on the clustered event bus. */
        BUS,
        /** The console polls the node over RESP. */
        POLL,
        /** Another node lists it, but the node itself has never reported. */
        MENTION
    }

    /**
     * A replica's link to its master.
     *
     * @param master ID of the master; empty if the node is not a replica
     * @param link {@code up}, {@code sync} (full synchronization) or {@code down}; empty for a master. For a {@link
     *     Via#MENTION} node, {@code down} means that the node that lists it cannot reach it
     * @param downSeconds how long the link has been down; -1 if it is up or the time is unknown
     * @param lagBytes bytes of the replication stream that are not acknowledged; -1 if unknown
     * @param lagSeconds age of the oldest unacknowledged write; 0 if there is no such write; -1 if unknown
     */
    public record Following(String master, String link, long downSeconds, long lagBytes, long lagSeconds) {
        public static final Following NOBODY = new Following("", "", -1, -1, -1);
    }

    /**
     * A sentinel's view of one monitored master, from its INFO.
     *
     * @param master the master name
     * @param address ID of the node that the sentinel considers the master
     * @param status {@code ok}, {@code sdown} or {@code odown}
     * @param replicas the number of known replicas
     * @param sentinels the number of known sentinels, including this one
     * @param sinceMillis when the console first saw this sentinel report this address
     */
    public record SentinelView(
            String master, String address, String status, long replicas, long sentinels, long sinceMillis) {}
}

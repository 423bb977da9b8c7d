package dev.vedette.console.observe;

import java.util.List;

/**
 * One node as the console knows it.
 *
 * @param id {@code host:port}, loopback names made one
 * @param address the name under which the node reports itself; what {@link dev.vedette.wire.bus.NodeAddresses} takes
 * @param kind {@code server} or {@code sentinel}
 * @param via how the console knows of it
 * @param seenMillis console's clock at the latest report; 0 if it never reported
 * @param silent true if it has not reported for longer than the limit and does not answer either (or never answered)
 * @param problem why a polled node does not answer; empty otherwise
 * @param offBus true for a member of the cluster that the console asks, since nothing is heard of it on the event bus
 * @param role {@code master}, {@code replica}, {@code sentinel} or {@code unknown}; of a silent node, what it said last
 * @param replacedBy id of the node that is the master instead of this one, which does not know it yet; else empty
 * @param following a replica's link to its master
 * @param offset bytes of the replication stream that it holds
 * @param opsPerSecond commands per second
 * @param memoryBytes used memory
 * @param keys keys in all databases
 * @param clients connected clients
 * @param runId its run id
 * @param software name and version
 * @param beliefs what a sentinel says about each master
 * @param refusing first word of the error with which it refused writes within the last seconds ({@code OOM}); empty if it does not
 * @param vote whom a sentinel voted for last; empty if the console saw no vote
 * @param info all that INFO said
 */
public record NodeView(
        String id,
        String address,
        String kind,
        Via via,
        long seenMillis,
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
        List<Belief> beliefs,
        String refusing,
        String vote,
        InfoFields info) {

    /** The value of {@link #refusing} while writes are paused by this console. */
    public static final String PAUSED = "PAUSED";

    public NodeView {
        beliefs = List.copyOf(beliefs);
    }

    /** Whether it is known to run: the console hears it, or those do that name it. */
    public boolean isThere() {
        return via == Via.MENTION ? !following.link().equals("down") : !silent || refusesLogin();
    }

    /** Whether it answers, but not to the console's user and password. */
    public boolean refusesLogin() {
        return silent && isRefusal(problem);
    }

    /** Whether this is how a node answers someone whom it does not let in. */
    static boolean isRefusal(String problem) {
        return problem.startsWith("NOAUTH") || problem.startsWith("WRONGPASS") || problem.startsWith("NOPERM");
    }

    /** How the console knows of a node. */
    public enum Via {
        /** It reports on the clustered event bus. */
        BUS,
        /** The console asks it by RESP. */
        POLL,
        /** Another node named it; it has never reported by itself. */
        MENTION
    }

    /**
     * A replica's link to its master.
     *
     * @param master id of the master; empty for a node that follows nobody
     * @param link {@code up}, {@code sync} (a snapshot is being taken), {@code down}; empty for a master. Of a node that
     *     others name, {@code down} means that they do not reach it either
     * @param downSeconds how long the link has been down; -1 if it is not, or not known
     * @param lagBytes bytes of the master's stream that it has yet to confirm; -1 if not known
     * @param lagSeconds age of the oldest write at the master that it has yet to confirm; 0 if it has all; -1 if not known
     */
    public record Following(String master, String link, long downSeconds, long lagBytes, long lagSeconds) {
        static final Following NOBODY = new Following("", "", -1, -1, -1);
    }

    /**
     * What a sentinel says about a master that it guards, from its INFO.
     *
     * @param master name of the master
     * @param address id of the node that it takes for the master
     * @param status {@code ok}, {@code sdown} or {@code odown}
     * @param replicas replicas that it knows
     * @param sentinels sentinels that it knows, itself included
     * @param sinceMillis when the console first heard it name this address
     */
    public record Belief(
            String master, String address, String status, long replicas, long sentinels, long sinceMillis) {}
}

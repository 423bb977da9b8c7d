package dev.vedette.sentinel.decide;

import org.jspecify.annotations.Nullable;

/**
 * A replica of a monitored master.
 *
 * @param node the server's connection and health state
 * @param reported the replication fields from its last INFO reply
 * @param lastSync when it last had the group's data
 * @param reconf its reconfiguration state in the current failover
 * @param reconfSinceMs when {@link #reconf} last changed
 * @param roleOrderMs when SLAVEOF was last sent to it outside a failover, or NEVER
 */
public record Replica(
        MonitoredServer node,
        Reported reported,
        LastSync lastSync,
        Reconf reconf,
        long reconfSinceMs,
        long roleOrderMs) {

    /**
     * The replication fields from a replica's last INFO reply.
     *
     * @param master the master that it follows; null before the first INFO reply
     * @param masterSinceMs when it first reported that master
     * @param linkUp true for master_link_status:up
     * @param linkDownMs how long its link to the master has been down; 0 if the link is up, negative if it was never up
     * @param priority slave_priority; a replica with priority 0 is never promoted
     * @param offset its replication offset
     * @param announced replica_announced; SENTINEL REPLICAS omits the replica if false
     */
    public record Reported(
            @Nullable Address master,
            long masterSinceMs,
            boolean linkUp,
            long linkDownMs,
            int priority,
            long offset,
            boolean announced) {}

    /**
     * This sentinel's record of a replica's synchronization. Unlike INFO, it survives a restart of the replica or the master.
     *
     * @param replid the replica's last replication ID that belonged to the group; empty if unknown
     * @param atMs when the replica last received the group's writes, or NEVER
     * @param warned true once it has been logged that the replica could not be promoted
     */
    public record LastSync(String replid, long atMs, boolean warned) {
        static final LastSync UNKNOWN = new LastSync("", Moment.NEVER, false);
    }

    /** A replica's reconfiguration states in a failover. SENTINEL REPLICAS shows them as flags. */
    public enum Reconf {
        /** No failover is in progress, or the replica has not been reconfigured yet. */
        NONE,
        /** The replica was selected as the new master ({@code promoted}). */
        PROMOTED,
        /** SLAVEOF was sent ({@code reconf_sent}). */
        SENT,
        /** The replica reports the new master's address ({@code reconf_inprog}). */
        IN_PROGRESS,
        /** The replica's link to the new master is up ({@code reconf_done}). */
        DONE
    }

    static Replica created(Address address, long nowMs) {
        return new Replica(
                MonitoredServer.created(address, Info.Role.REPLICA, nowMs),
                new Reported(null, nowMs, false, 0, 100, 0, true),
                LastSync.UNKNOWN,
                Reconf.NONE,
                Moment.NEVER,
                Moment.NEVER);
    }

    /** Returns the replica's address, its key in {@link Master#replicas()}. */
    public Address address() {
        return node.address();
    }

    Replica with(MonitoredServer newNode) {
        return new Replica(newNode, reported, lastSync, reconf, reconfSinceMs, roleOrderMs);
    }

    Replica with(Reported newReported) {
        return new Replica(node, newReported, lastSync, reconf, reconfSinceMs, roleOrderMs);
    }

    Replica with(Reconf step, long nowMs) {
        return new Replica(node, reported, lastSync, step, nowMs, roleOrderMs);
    }

    Replica with(LastSync sync) {
        return new Replica(node, reported, sync, reconf, reconfSinceMs, roleOrderMs);
    }

    Replica ordered(long nowMs) {
        return new Replica(node, reported, lastSync, reconf, reconfSinceMs, nowMs);
    }
}

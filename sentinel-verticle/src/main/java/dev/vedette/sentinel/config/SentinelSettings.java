package dev.vedette.sentinel.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The values of the {@code sentinel ...} lines: the operator's options and the state that the sentinel saves.
 *
 * @param myId this sentinel's 40-character run ID; null until one is generated
 * @param currentEpoch the highest epoch seen
 * @param denyScriptsReconfig true if SENTINEL SET may not change script paths
 * @param resolveHostnames true if addresses may be host names
 * @param announceHostnames true to announce host names instead of IPs
 * @param announceIp the address announced to other sentinels; empty to use each link's local address
 * @param announcePort the port announced to other sentinels; 0 to use the listening port
 * @param sentinelUser the user name for links to other sentinels, or null
 * @param sentinelPass the password for links to other sentinels, or null
 * @param masters the monitored masters, in the order of their monitor lines
 */
@ApiStatus.Internal
public record SentinelSettings(
        @Nullable String myId,
        long currentEpoch,
        boolean denyScriptsReconfig,
        boolean resolveHostnames,
        boolean announceHostnames,
        String announceIp,
        int announcePort,
        @Nullable String sentinelUser,
        @Nullable String sentinelPass,
        List<Master> masters) {

    public static final long DEFAULT_DOWN_AFTER_MILLIS = 30_000;

    public static final long DEFAULT_FAILOVER_TIMEOUT_MILLIS = 180_000;

    public static final int DEFAULT_PARALLEL_SYNCS = 1;

    public SentinelSettings {
        masters = List.copyOf(masters);
    }

    /** Returns a copy with a new resolve-hostnames value. */
    public SentinelSettings resolvingHostnames(boolean newResolveHostnames) {
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                newResolveHostnames,
                announceHostnames,
                announceIp,
                announcePort,
                sentinelUser,
                sentinelPass,
                masters);
    }

    /** Returns a copy with a new announce-hostnames value. */
    public SentinelSettings announcingHostnames(boolean newAnnounceHostnames) {
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                newAnnounceHostnames,
                announceIp,
                announcePort,
                sentinelUser,
                sentinelPass,
                masters);
    }

    /** Returns a copy with a new announce-ip value. */
    public SentinelSettings announcingIp(String newAnnounceIp) {
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                announceHostnames,
                newAnnounceIp,
                announcePort,
                sentinelUser,
                sentinelPass,
                masters);
    }

    /** Returns a copy with a new announce-port value. */
    public SentinelSettings announcingPort(int newAnnouncePort) {
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                announceHostnames,
                announceIp,
                newAnnouncePort,
                sentinelUser,
                sentinelPass,
                masters);
    }

    /** Returns a copy with new credentials for links to other sentinels. */
    public SentinelSettings loggingInAs(@Nullable String newUser, @Nullable String newPass) {
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                announceHostnames,
                announceIp,
                announcePort,
                newUser,
                newPass,
                masters);
    }

    /** Returns a copy with the sentinel's persistent state: run ID, current epoch and masters. */
    public SentinelSettings holding(String newId, long newEpoch, List<Master> newMasters) {
        return new SentinelSettings(
                newId,
                newEpoch,
                denyScriptsReconfig,
                resolveHostnames,
                announceHostnames,
                announceIp,
                announcePort,
                sentinelUser,
                sentinelPass,
                newMasters);
    }

    /**
     * The settings and saved state of one monitored master.
     *
     * @param name the name that clients use to look up the master
     * @param host an IP address or host name
     * @param port 0 to 65535
     * @param quorum how many sentinels must agree that the master is down
     * @param downAfterMillis how long an instance may be unresponsive before it is considered down
     * @param failoverTimeoutMillis the timeout for each phase of a failover
     * @param parallelSyncs how many replicas are reconfigured at a time
     * @param notificationScript a path relative to {@code dir}, or null
     * @param clientReconfigScript a path relative to {@code dir}, or null
     * @param authUser the user name for the data nodes, or null
     * @param authPass the password for the data nodes, or null
     * @param rebootDownAfterMillis how long a rebooted master may load before it is considered down; 0 disables the
     *     limit
     * @param hintMillis the shorter down-after timeout after a hint that the process has exited; 0 disables it
     * @param failoverEmptied true to fail over a master that restarted without its data
     * @param configEpoch the epoch in which the master's address was set
     * @param leaderEpoch the epoch of this sentinel's last vote for this master
     * @param knownReplicas all replicas discovered since the last SENTINEL RESET
     * @param knownSentinels all other sentinels discovered since the last SENTINEL RESET
     * @param renamedCommands the command renames on the data nodes, from original name to new name
     */
    public record Master(
            String name,
            String host,
            int port,
            int quorum,
            long downAfterMillis,
            long failoverTimeoutMillis,
            int parallelSyncs,
            @Nullable String notificationScript,
            @Nullable String clientReconfigScript,
            @Nullable String authUser,
            @Nullable String authPass,
            long rebootDownAfterMillis,
            long hintMillis,
            boolean failoverEmptied,
            long configEpoch,
            long leaderEpoch,
            List<Address> knownReplicas,
            List<KnownSentinel> knownSentinels,
            Map<String, String> renamedCommands) {

        public Master {
            knownReplicas = List.copyOf(knownReplicas);
            knownSentinels = List.copyOf(knownSentinels);
            renamedCommands = Collections.unmodifiableMap(new LinkedHashMap<>(renamedCommands));
        }
    }

    /**
     * An instance's address as written in the config file.
     *
     * @param host an IP address or host name
     * @param port 0 to 65535
     */
    public record Address(String host, int port) {}

    /**
     * Another sentinel that monitors the same master.
     *
     * @param address the address that it listens on
     * @param runId its 40-character run ID
     */
    public record KnownSentinel(Address address, String runId) {}
}

package dev.vedette.sentinel.config;

import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.MasterSettings;
import java.util.List;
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

    /** Returns a copy with one option of SENTINEL CONFIG SET changed. The value must be valid. */
    public SentinelSettings with(String option, String value) {
        String credential = value.isEmpty() ? null : value;
        return new SentinelSettings(
                myId,
                currentEpoch,
                denyScriptsReconfig,
                option.equals("resolve-hostnames") ? value.equalsIgnoreCase("yes") : resolveHostnames,
                option.equals("announce-hostnames") ? value.equalsIgnoreCase("yes") : announceHostnames,
                option.equals("announce-ip") ? value : announceIp,
                option.equals("announce-port") ? Integer.parseInt(value) : announcePort,
                option.equals("sentinel-user") ? credential : sentinelUser,
                option.equals("sentinel-pass") ? credential : sentinelPass,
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
     * @param options the options that SENTINEL SET can change
     * @param configEpoch the epoch in which the master's address was set
     * @param leaderEpoch the epoch of this sentinel's last vote for this master
     * @param knownReplicas all replicas discovered since the last SENTINEL RESET
     * @param knownSentinels all other sentinels discovered since the last SENTINEL RESET
     */
    public record Master(
            String name,
            String host,
            int port,
            MasterSettings options,
            long configEpoch,
            long leaderEpoch,
            List<HostPort> knownReplicas,
            List<KnownSentinel> knownSentinels) {

        public Master {
            knownReplicas = List.copyOf(knownReplicas);
            knownSentinels = List.copyOf(knownSentinels);
        }
    }

    /**
     * Another sentinel that monitors the same master.
     *
     * @param address the address that it listens on
     * @param runId its 40-character run ID
     */
    public record KnownSentinel(HostPort address, String runId) {}
}

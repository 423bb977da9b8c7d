package dev.vedette.controller.group;

import dev.vedette.topology.Group;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sentinel's monitoring of one master. All addresses are {@code host:port}. */
public interface Monitor {
    /**
     * The sentinel's current view. {@link PeerStatus} describes the fields that it shares.
     *
     * @param address the address that the sentinel announces, or empty while that is unknown
     * @param master the monitored master, or null unless its INFO shows that role
     * @param replicas the nodes whose INFO shows that they are replicas
     */
    record View(
            String runId,
            String address,
            String agreedMaster,
            long currentEpoch,
            long downEpoch,
            @Nullable String master,
            List<String> replicas,
            Set<String> nodes,
            List<String> sentinels) {}

    /**
     * The rest of the view, which only a node needs.
     *
     * @param master the address that the sentinel gives to clients
     * @param epoch the configuration epoch of that address
     * @param sentinels the addresses of all sentinels, including this one, by run ID
     * @param downSentinels the run IDs of those that do not reply
     */
    record Watch(
            String master,
            long epoch,
            int quorum,
            List<String> servers,
            Map<String, String> sentinels,
            Set<String> downSentinels) {}

    View view();

    Watch watch();

    /** Stops monitoring a removed host, unless it still runs. Called in each update. */
    void forget(String runId, Group.Member host);

    /** Returns the master's {@code down-after-milliseconds}. */
    long downAfterMs();

    /** Returns the longest pause that this process expects from its heap and from the load of its host. */
    long expectedPauseMs();

    /** Returns the sentinel's {@code availability-zone}, or an empty string. */
    String zone();

    /** Receives a peer's opinion on the map's current master. */
    void opinionReceived(String runId, boolean down);

    /** Called whenever the maps, the reports or the Raft leader may have changed. */
    void groupChanged();
}

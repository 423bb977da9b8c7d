package dev.vedette.controller.group;

import java.util.List;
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

    View view();

    /** Returns the master's {@code down-after-milliseconds}. */
    long downAfterMs();

    /** Returns the sentinel's {@code availability-zone}, or an empty string. */
    String zone();

    /** Receives a peer's opinion on the map's current master. */
    void opinionReceived(String runId, boolean down);

    /** Called whenever the maps, the reports or the Raft leader may have changed. */
    void groupChanged();
}

package dev.vedette.controller.voter;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a voter submits the changes that data nodes propose. Every voter sees each proposal. The leader submits it
 * at once, and a follower only if it is still open a little later, because the leader may be unable to reach the node.
 */
final class ProposalRelay {

    static final long FOLLOWER_DELAY_MS = 100;
    static final long REPEAT_MS = 300;

    private final Map<MapChange, Long> dueMs = new HashMap<>();
    private boolean wasLeading;

    /**
     * Returns the changes to submit now. Call after each report and each map, and periodically.
     *
     * @param open all changes that are currently wanted
     */
    List<MapChange> due(Collection<MapChange> open, ClusterMap map, boolean leading, long nowMs) {
        if (leading && !wasLeading) {
            dueMs.clear();
        }
        dueMs.keySet().retainAll(open);
        wasLeading = leading;
        List<MapChange> due = new ArrayList<>();
        for (MapChange change : open) {
            // A change that this map refuses or already shows would only lengthen the log.
            if (map.after(change).version() == map.version()) {
                dueMs.remove(change);
            } else if (nowMs >= dueMs.computeIfAbsent(change, _ -> leading ? nowMs : nowMs + FOLLOWER_DELAY_MS)) {
                dueMs.put(change, nowMs + REPEAT_MS);
                due.add(change);
            }
        }
        return due;
    }
}

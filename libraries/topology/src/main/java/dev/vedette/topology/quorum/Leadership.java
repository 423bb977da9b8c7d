package dev.vedette.topology.quorum;

import dev.vedette.topology.Copy;
import dev.vedette.topology.MapChange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A master's state during one epoch.
 *
 * @param proposal the change of the in-sync set whose outcome is unknown, if any
 * @param committed the highest offset that every awaited copy has acknowledged, or -1
 * @param confirmed the highest confirmation that every awaited copy has returned, or 0
 * @param blockedSinceMs when {@code blocker} last changed from null, or {@code committed} last grew
 */
public record Leadership(
        Map<Copy, Progress> replicas,
        MapChange.@Nullable SetInSync proposal,
        long committed,
        long confirmed,
        @Nullable Blocker blocker,
        long blockedSinceMs) {

    static final Leadership NEW = new Leadership(Map.of(), null, -1, 0, null, 0);

    /** Returns the replicas that are slow or on probation. */
    public List<Copy> slowReplicas() {
        return replicas.entrySet().stream()
                .filter(replica -> replica.getValue().latency().slow())
                .map(Map.Entry::getKey)
                .toList();
    }
}

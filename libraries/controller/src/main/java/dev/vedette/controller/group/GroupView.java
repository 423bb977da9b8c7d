package dev.vedette.controller.group;

import dev.vedette.topology.Group;
import dev.vedette.topology.WriteQuorum;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group as one node knows it. All addresses are {@code host:port}.
 *
 * @param adopted true if the group is that of the map
 * @param clusterId that of the map, or empty without one
 * @param mapVersion 0 without a map
 * @param writeQuorum that of the last map, or null if there has been none
 * @param quorum the number of sentinels that must find the master down
 * @param servers the servers that its sentinel monitors
 */
public record GroupView(
        Group group,
        boolean adopted,
        String clusterId,
        long mapVersion,
        @Nullable WriteQuorum writeQuorum,
        String master,
        long epoch,
        int quorum,
        List<String> servers) {
    public static final Comparator<GroupView> OLDEST_FIRST =
            Comparator.comparingLong(GroupView::mapVersion).thenComparingLong(view -> view.group.revision());

    public boolean hasMap() {
        return !clusterId.isEmpty();
    }

    /** Returns false if the views are known to be of different groups. Without IDs, the maps decide. */
    public boolean mayBeSameGroup(GroupView other) {
        boolean bothHaveIds = !group.id().isEmpty() && !other.group.id().isEmpty();
        return bothHaveIds ? group.id().equals(other.group.id()) : !Group.differ(clusterId, other.clusterId);
    }
}

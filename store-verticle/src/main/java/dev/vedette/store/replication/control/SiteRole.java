package dev.vedette.store.replication.control;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.replication.role.Applications;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.state.change.TimeMarks;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Applies the parts of a group's map that concern the readers of the change stream, and the group's role as a standby. */
final class SiteRole {
    private final Instance instance;
    private final Dataset dataset;
    private final Applications applications;
    private final ReplicationOutbox outbox;
    private boolean retainsBacklog;
    private boolean standby;

    SiteRole(Instance instance, Dataset dataset, Applications applications, ReplicationOutbox outbox) {
        this.instance = instance;
        this.dataset = dataset;
        this.applications = applications;
        this.outbox = outbox;
    }

    /** Call before any command runs under this map. */
    void obey(@Nullable ClusterMap map, @Nullable Shard own) {
        Group group = map == null ? null : map.group();
        dataset.control.site.obey(group, map == null || own == null ? SlotSet.EMPTY : map.slotsOf(own));
        dataset.changes.setTimeMarks(
                map == null || group == null || own == null
                        ? null
                        : new TimeMarks(instance.clock::nowMillis, map, own));
        if (retainsBacklog != dataset.control.site.hasReaders()) {
            retainsBacklog = !retainsBacklog;
            outbox.tellAtOnce(new ToReplication.RetainBacklog(retainsBacklog));
        }
    }

    /**
     * Call once the server has taken its role in the map. A new standby ends its stream with a mark that says so, and disconnects its
     * applications: they must find the active group, and a blocked one must not pop what that group pushes.
     */
    void settle(ClusterMap map) {
        if (map.site().standby() && !standby) {
            if (!dataset.replication.isReplica() && dataset.control.refusal() == null) {
                dataset.changes.markTime();
            }
            applications.disconnect(_ -> true);
        }
        standby = map.site().standby();
    }
}

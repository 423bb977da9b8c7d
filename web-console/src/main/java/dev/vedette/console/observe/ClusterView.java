package dev.vedette.console.observe;

import java.util.List;
import java.util.Set;

/**
 * The whole cluster at one moment. Immutable.
 *
 * @param nowMillis console's clock
 * @param reach whether the console can tell what is absent
 * @param families what sentinels guard, by name
 * @param nodes every node, by id
 * @param failovers latest first
 * @param events latest last, at most {@link ClusterState#EVENTS_MAX}
 */
public record ClusterView(
        long nowMillis,
        Reach reach,
        List<Family> families,
        List<NodeView> nodes,
        List<Failover> failovers,
        List<SeenEvent> events) {

    /** What the silence of a node means: nothing, while the console itself may be the one that is cut off. */
    public enum Reach {
        /** Other hosts are heard, and have been for long enough: who is silent has been asked in vain. */
        SEES,
        /** The console was started, or was cut off, a moment ago and has not heard everybody yet. */
        LISTENING,
        /** No other host has been heard for a moment; they are being asked. */
        DEAF,
        /** No other host answers either. */
        CUT_OFF,
        /** No node has ever answered. */
        NEVER
    }

    /**
     * A master with its replicas, under the name by which sentinels guard it.
     *
     * @param name the name
     * @param master id of the node that is its master, by the latest configuration that the console knows of
     * @param quorumProblem why the sentinels could not authorise a failover now; empty if they could, or did not say
     * @param listed ids of the servers and sentinels that a sentinel listed for it; empty until one has
     */
    public record Family(String name, String master, String quorumProblem, Set<String> listed) {

        public Family(String name, String master, String quorumProblem) {
            this(name, master, quorumProblem, Set.of());
        }
    }
}

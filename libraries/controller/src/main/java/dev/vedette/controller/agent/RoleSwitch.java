package dev.vedette.controller.agent;

import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.Role;
import org.jspecify.annotations.Nullable;

/** Makes the server a master or a replica, as the map specifies. */
final class RoleSwitch {
    /** The inputs of a handshake. The epoch and the level are 0 for plain replication. */
    private record Link(HostPort master, String clusterId, long epoch, int featureLevel, boolean writeQuorum) {}

    private final Store.Replication replication;
    private @Nullable Link link;

    /** Whether this node's data comes from the group, so that the in-sync set has every confirmed write in it. */
    private boolean member;

    private boolean mayLoseWrites = true;

    private boolean promoting;

    RoleSwitch(Store.Replication replication) {
        this.replication = replication;
    }

    /** Without a write quorum, a group of nodes needs the identities for its planned failovers, and to refuse another group's servers. */
    static boolean identifiesLinks(ClusterMap map) {
        return map.writeQuorum().enabled() || !map.sharded();
    }

    /** Takes the role unless the server has it already. */
    void take(Role role, ClusterMap map) {
        boolean wasReplica = replication.isReplica();
        switch (role) {
            case Role.Leading _ -> lead();
            case Role.Following(long epoch, Endpoint master) -> follow(master, map, identifiesLinks(map) ? epoch : 0);
            case Role.Released(Endpoint master)
            when master != null -> {
                follow(master, map, 0);
                link = null;
            }
            case Role.Released _ -> lead();
            case Role.Waiting _ -> detach();
        }
        if (wasReplica != replication.isReplica() && !map.sharded() && !promoting) {
            replication.closeClients();
        }
    }

    /** Replaces {@code replicaof} with the map's master before the data is loaded, which depends on the role. */
    void configure(ClusterMap map, String nodeId) {
        Shard shard = map.sharded() ? map.shardOf(nodeId) : map.onlyShard();
        replication.configure(
                shard == null || shard.ledBy(nodeId)
                        ? null
                        : addressOf(map.masterOf(shard).endpoint()));
    }

    private HostPort addressOf(Endpoint master) {
        return new HostPort(master.host(), replication.portOf(master));
    }

    /** Decides whether writes that a full sync discards could have been confirmed, and so are saved to a file. */
    void observe(@Nullable Shard shard, String nodeId) {
        member = shard != null
                && shard.phase() == Shard.Phase.ENFORCED
                && (member || shard.inSyncCopyOf(nodeId) != null);
        mayLoseWrites = shard == null || !member || shard.mayHaveLostWrites();
    }

    /** Disconnects the replica's clients early, because those that connect from now on are looking for the master. */
    void preparePromotion(boolean sharded) {
        promoting = true;
        detach();
        if (!sharded) {
            replication.closeClients();
        }
    }

    void endPromotion() {
        promoting = false;
    }

    private void lead() {
        link = null;
        if (replication.isReplica()) {
            replication.lead();
        }
    }

    private void follow(Endpoint master, ClusterMap map, long epoch) {
        Link wanted = new Link(
                addressOf(master),
                map.clusterId(),
                epoch,
                epoch == 0 ? 0 : map.featureLevel(),
                map.writeQuorum().enabled());
        if (!wanted.equals(link)) {
            link = wanted;
            replication.follow(wanted.master, epoch != 0, mayLoseWrites);
        }
    }

    /** Closes a link that the map has opened. The next {@link #take} opens a new one. */
    void detach() {
        if (link != null) {
            link = null;
            replication.detach();
        }
    }
}

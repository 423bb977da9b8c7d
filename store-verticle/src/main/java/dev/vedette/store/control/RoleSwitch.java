package dev.vedette.store.control;

import dev.vedette.store.client.ClientRegistry;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.config.MasterAddress;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.role.Roles;
import dev.vedette.store.session.Session;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes the server a master or a replica, as the map says. */
final class RoleSwitch {

    private static final Pattern SENTINEL_NAME = Pattern.compile("sentinel-\\p{XDigit}{8}-(cmd|pubsub)");

    /** @param epoch the epoch to name in the handshake, or 0 for plain replication */
    private record Link(String host, int port, String clusterId, long epoch) {}

    private final Instance instance;
    private final Dataset dataset;
    private final ClientRegistry registry;
    private final Dispatcher dispatcher;
    private final Roles roles;
    private @Nullable Link link;
    private boolean detached;

    /** Whether this node's data comes from the group, so that the in-sync set has every confirmed write in it. */
    private boolean member;

    private boolean mayLoseWrites = true;

    RoleSwitch(Instance instance, Dataset dataset, ClientRegistry registry, Dispatcher dispatcher, Roles roles) {
        this.instance = instance;
        this.dataset = dataset;
        this.registry = registry;
        this.dispatcher = dispatcher;
        this.roles = roles;
    }

    /** Takes the role unless the server has it already. Returns true if anything changed. */
    boolean take(Role role, ClusterMap map) {
        boolean wasReplica = dataset.replication.isReplica();
        boolean changed = switch (role) {
            case Role.Leading leading -> lead();
            case Role.Following(long epoch, Endpoint master) ->
                follow(master, map.clusterId(), map.writeQuorum().enabled() ? epoch : 0);
            case Role.Released(Endpoint master) -> master == null ? lead() : follow(master, "", 0);
            case Role.Waiting waiting -> link != null && detach();
        };
        if (role instanceof Role.Released) {
            link = null;
        }
        if (wasReplica != dataset.replication.isReplica() && !map.sharded()) {
            closeClients();
        }
        return changed;
    }

    /** Replaces {@code replicaof} with the map's master before the data is loaded, which depends on the role. */
    void configure(ClusterMap map, String nodeId) {
        Shard shard = map.sharded() ? map.shardOf(nodeId) : map.onlyShard();
        Endpoint master = shard == null || shard.ledBy(nodeId)
                ? null
                : map.masterOf(shard).endpoint();
        instance.config.setMaster(master == null ? null : new MasterAddress(master.host(), portOf(master)));
    }

    private int portOf(Endpoint master) {
        return master.portFor(instance.config.getBool("tls-replication"));
    }

    /** Decides whether writes that a full sync discards could have been confirmed, and so are saved to a file. */
    void observe(QuorumState state) {
        Shard shard = state.shard();
        if (shard == null || shard.phase() != Shard.Phase.ENFORCED) {
            member = false;
        } else {
            member |= shard.inSync().stream()
                    .anyMatch(copy -> copy.nodeId().equals(state.self().nodeId()));
        }
        mayLoseWrites = shard == null || !member || shard.mayHaveLostWrites();
    }

    /** Takes no role at start-up, because the stored map may be outdated. */
    void beginDetached() {
        detached = dataset.replication.isReplica();
    }

    /** Returns whether this is a replica that has no master to follow. */
    boolean isDetached() {
        return detached;
    }

    /** Makes the next {@link #take} open a new link, because this copy's identity has changed. */
    void invalidateLink() {
        if (link != null) {
            detach();
        }
    }

    private boolean lead() {
        link = null;
        detached = false;
        if (!dataset.replication.isReplica()) {
            return false;
        }
        roles.lead();
        instance.log.log(Level.INFO, "MASTER MODE enabled (by the map)");
        return true;
    }

    private boolean follow(Endpoint master, String clusterId, long epoch) {
        Link wanted = new Link(master.host(), portOf(master), clusterId, epoch);
        if (wanted.equals(link)) {
            return false;
        }
        link = wanted;
        detached = false;
        if (epoch == 0) {
            roles.follow(wanted.host, wanted.port, false);
        } else {
            roles.followFenced(wanted.host, wanted.port, mayLoseWrites);
        }
        instance.log.log(Level.INFO, "REPLICAOF " + wanted.host + ":" + wanted.port + " enabled (by the map)");
        return true;
    }

    private boolean detach() {
        link = null;
        detached = true;
        roles.detach();
        return true;
    }

    /** Sentinel-aware clients check the role only when they connect, so they must connect again. */
    void closeClients() {
        for (Session session : List.copyOf(registry.all())) {
            if (session.kind == Session.Kind.NORMAL
                    && !session.options.voter
                    && !SENTINEL_NAME.matcher(session.options.name).matches()) {
                dispatcher.close(session);
            }
        }
    }
}

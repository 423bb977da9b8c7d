package dev.vedette.console.probe;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.settings.Addresses;
import dev.vedette.health.view.ClusterVoters;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.Probed;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Queries servers for their {@link Probed} state. A server gets no command unless its INFO shows that the reply matters. */
public final class StateProbe {
    private static final Reply SKIPPED = new Reply.Null(false);

    private final NodeCalls calls;
    private final Nodes nodes;
    private final DeploymentState state;
    private final LongSupplier clock;
    private final boolean tls;
    private final Set<String> busy = new HashSet<>();
    private final Set<String> busyWithVoters = new HashSet<>();
    private final Map<String, ClusterVoters> voters = new HashMap<>();

    /** {@code tls} specifies whether the console connects to the TLS ports of the nodes that it discovers. */
    public StateProbe(NodeCalls calls, Nodes nodes, DeploymentState state, LongSupplier clock, boolean tls) {
        this.calls = calls;
        this.nodes = nodes;
        this.state = state;
        this.clock = clock;
        this.tls = tls;
    }

    /** Starts a round of queries, except on servers whose previous round is still pending. */
    public void run(DeploymentView view) {
        // CLUSTER SHARDS is large, so it goes only to the best informed node of each cluster.
        Set<String> mapped = new HashSet<>();
        Set<String> suppliers = new HashSet<>();
        List<ShardMap> maps = view.shardMaps();
        for (NodeView node : view.bestInformedFirst()) {
            if (!node.isReporting() || node.role().equals("sentinel")) {
                // An unreachable node's map stays in use until another node supplies one.
                if (mapped.contains(node.id())) {
                    state.probed(node.id(), Probed.NOTHING);
                }
                continue;
            }
            boolean wantsShards = node.isClusterNode() && !mapped.contains(node.id());
            ShardMap known = node.probed().shards();
            if (wantsShards && known != null && maps.contains(known)) {
                known.ids().forEach(mapped::add);
                suppliers.add(node.id());
                probeVoters(node, known);
            }
            if (busy.add(node.id())) {
                probe(node, wantsShards)
                        .onSuccess(probed -> {
                            state.probed(node.id(), probed);
                            if (known != null && probed.shards() != null && !known.equals(probed.shards())) {
                                state.compareShardMaps(clock.getAsLong());
                            }
                        })
                        .onComplete(done -> busy.remove(node.id()));
            }
        }
        voters.keySet().retainAll(suppliers);
    }

    /** CLUSTER VOTERS can wait for a leader, so it uses its own connection, and the other queries do not wait for it. */
    private void probeVoters(NodeView node, ShardMap shards) {
        if (node.info().number("cluster_voters", 0) == 0) {
            voters.remove(node.id());
        } else if (busyWithVoters.add(node.id())) {
            calls.run(node, List.of("CLUSTER", "VOTERS"), nodes.loginFor(node))
                    .compose(reply -> query(true, node, "CLUSTER", "NODES")
                            .map(lines -> ClusterReplies.voters(reply, lines, shards)))
                    .otherwise(ClusterVoters.UNKNOWN)
                    .onSuccess(found -> {
                        voters.put(node.id(), found);
                        busyWithVoters.remove(node.id());
                    });
        }
    }

    private Future<Probed> probe(NodeView node, boolean wantsShards) {
        InfoFields info = node.info();
        boolean master = node.role().equals("master");
        boolean saveFailed = master && info.text("rdb_last_bgsave_status").equals("err");
        // One setting per command, because Redis before 7.0 accepts only one.
        Future<Reply> minimum = query(
                master && !info.text("min_slaves_good_slaves").isEmpty(),
                node,
                "CONFIG",
                "GET",
                "min-replicas-to-write");
        Future<Reply> stops = query(saveFailed, node, "CONFIG", "GET", "stop-writes-on-bgsave-error");
        Future<Reply> save = query(saveFailed, node, "CONFIG", "GET", "save");
        Future<Reply> clusterInfo = query(wantsShards || master && node.isClusterNode(), node, "CLUSTER", "INFO");
        boolean hasMigrations = !info.text("vedette_version").isEmpty()
                || info.text("valkey_version").matches("(9|\\d\\d+)\\..*");
        Future<Reply> migrations =
                query(master && node.isClusterNode() && hasMigrations, node, "CLUSTER", "GETSLOTMIGRATIONS");
        Future<Reply> shards = query(wantsShards, node, "CLUSTER", "SHARDS");
        return Future.all(minimum, stops, save, clusterInfo, migrations, shards).map(all -> {
            Map<String, String> settings = new HashMap<>();
            List.of(minimum, stops, save).forEach(setting -> settings.putAll(ReplyFields.pairs(setting.result())));
            InfoFields cluster = InfoFields.parse(ReplyFields.bytes(clusterInfo.result()));
            ShardMap map = shards.result().elements().isEmpty()
                    ? null
                    : ShardMap.ofShards(
                            shards.result(),
                            tls,
                            at -> NodeId.of((at.host().isEmpty() ? Addresses.hostOf(node.id()) : "") + at));
            return new Probed(
                    Map.copyOf(settings),
                    master ? cluster.text("cluster_state") : "",
                    wantsShards && shards.result().equals(SKIPPED)
                            ? node.probed().shards()
                            : map,
                    ClusterReplies.migrations(migrations.result()),
                    voters.getOrDefault(node.id(), ClusterVoters.UNKNOWN),
                    cluster.number("cluster_current_epoch", 0));
        });
    }

    /** A failed query leaves the state unknown. */
    private Future<Reply> query(boolean wanted, NodeView node, String... command) {
        return wanted
                ? calls.query(node, List.of(command), nodes.loginFor(node)).otherwise(SKIPPED)
                : Future.succeededFuture(SKIPPED);
    }
}

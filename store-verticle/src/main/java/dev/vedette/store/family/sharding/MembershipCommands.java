package dev.vedette.store.family.sharding;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.sharding.ClusterMode;
import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.store.sharding.MessageRelay;
import dev.vedette.store.sharding.SlotLayout;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Shard;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.topology.local.ToVoter.FailoverMode;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The CLUSTER subcommands about this node, its links and its membership. */
record MembershipCommands(ClusterMode cluster, Dataset dataset, Roles roles) {
    private static final int CLUSTER_PORT_OFFSET = 10_000;
    private static final int PORT_MAX = 65_535;
    private static final byte[] FLUSHALL = "FLUSHALL".getBytes(StandardCharsets.US_ASCII);

    private SlotLayout layout() {
        return cluster.state.layout();
    }

    // ------------------------------------------------------------------ queries

    void myId(Call call) {
        call.out().bulk(layout().nodeId());
    }

    void myShardId(Call call) {
        Shard own = ownShard(call);
        if (own != null) {
            call.out().bulk(own.id());
        }
    }

    void info(Call call) {
        Map<String, Object> fields = cluster.state.summary();
        fields.put("cluster_stats_messages_sent", cluster.relay.sent());
        fields.put("cluster_stats_messages_received", cluster.relay.received());
        fields.put(
                "total_cluster_links_buffer_limit_exceeded",
                cluster.relay.links().overflows());
        fields.putAll(cluster.state.details());
        StringBuilder text = new StringBuilder();
        fields.forEach(
                (name, value) -> text.append(name).append(':').append(value).append("\r\n"));
        call.out().verbatim("txt", text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    void links(Call call) {
        Replies out = call.out();
        List<MessageLinks.Status> links = cluster.relay.links().status();
        out.array(links.size());
        for (MessageLinks.Status link : links) {
            out.map(6);
            out.field("direction", "to");
            out.field("node", link.nodeId());
            out.field("create-time", link.createdMillis());
            out.field("events", link.unconfirmedBytes() > 0 ? "rw" : "r");
            out.field("send-buffer-allocated", link.unconfirmedBytes());
            out.field("send-buffer-used", link.unconfirmedBytes());
        }
    }

    /** The voters decide on failures, so no node holds reports about another. */
    void countFailureReports(Call call) {
        if (shardOfArg(call) != null) {
            call.out().integer(0);
        }
    }

    // ------------------------------------------------------------------ epochs, which only the map assigns

    void bumpEpoch(Call call) {
        Shard own = ownShard(call);
        if (own != null) {
            call.out().simple("STILL " + own.epoch());
        }
    }

    void setEpoch(Call call) {
        long epoch = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (epoch < 0) {
            call.fail("ERR Invalid config epoch specified: " + epoch);
        } else if (layout().map().nodes().size() > 1) {
            call.fail("ERR The user can assign a config epoch only when the node does not know any other node.");
        } else {
            call.out().ok();
        }
    }

    void saveConfig(Call call) {
        Future<?> saved = cluster.agent.outcome(done -> cluster.agent.save(
                error -> done.accept(error == null ? null : "error saving the cluster node config: " + error)));
        cluster.changes.await(call, saved.mapEmpty());
    }

    // ------------------------------------------------------------------ membership

    void meet(Call call) {
        Args args = call.args();
        if (args.count() > 5) {
            refuseArguments(call);
        } else if (!args.isInteger(3)) {
            call.fail("ERR Invalid TCP base port specified: " + args.latin(3));
        } else if (args.count() == 5 && !args.isInteger(4)) {
            call.fail("ERR Invalid TCP bus port specified: " + args.latin(4));
        } else {
            String host = args.latin(2);
            long port = args.integer(3);
            long clusterPort = args.count() == 5 ? args.integer(4) : port + CLUSTER_PORT_OFFSET;
            boolean numeric = HostPort.isIp(host);
            if (!numeric || Math.min(port, clusterPort) <= 0 || Math.max(port, clusterPort) > PORT_MAX) {
                call.fail("ERR Invalid node address specified: " + host + ":" + args.latin(3));
            } else {
                cluster.changes.await(
                        call,
                        cluster.controlPlane
                                .ask(new ToVoter.Meet(host, (int) clusterPort))
                                .mapEmpty());
            }
        }
    }

    void forget(Call call) {
        SlotLayout layout = layout();
        String id = call.args().latin(2);
        if (!layout.map().nodes().containsKey(id) && cluster.wasForgotten(id)) {
            call.out().ok();
            return;
        }
        Shard shard = shardOfArg(call);
        if (shard == null) {
            return;
        }
        if (id.equals(layout.nodeId())) {
            call.fail("ERR I tried hard but I can't forget myself...");
        } else if (shard.ledBy(id) && shard.equals(layout.shard())) {
            call.fail("ERR Can't forget my master!");
        } else {
            // redis-cli may send FORGET before it has given the replicas of an empty master another one.
            Optional<Shard> home = shard.ledBy(id)
                            && shard.slots().isEmpty()
                            && !layout.replicasOf(shard).isEmpty()
                    ? layout.map().shards().values().stream()
                            .filter(other -> !other.slots().isEmpty())
                            .min(Comparator.comparingInt(
                                    other -> layout.replicasOf(other).size()))
                    : Optional.empty();
            if (home.isPresent()) {
                cluster.changes.commit(
                        call, new MapChange.Replicate(id, home.get().leader().nodeId()), new MapChange.Forget(id));
            } else {
                cluster.changes.commit(call, new MapChange.Forget(id));
            }
        }
    }

    void replicate(Call call) {
        SlotLayout layout = layout();
        String id = call.args().latin(2);
        Shard shard = shardOfArg(call);
        Shard own = shard == null ? null : ownShard(call);
        if (shard == null || own == null) {
            return;
        }
        if (id.equals(layout.nodeId())) {
            call.fail("ERR Can't replicate myself");
        } else if (!shard.ledBy(id)) {
            call.fail("ERR I can only replicate a master, not a replica.");
        } else if (layout.isMaster() && (!own.slots().isEmpty() || call.db().size() > 0)) {
            call.fail("ERR To set a master the node must be empty and without assigned slots.");
        } else {
            cluster.changes.commit(call, new MapChange.Replicate(layout.nodeId(), id));
        }
    }

    void failover(Call call) {
        FailoverMode mode = call.argc() == 2
                ? FailoverMode.DEFAULT
                : call.args().is(2, "force")
                        ? FailoverMode.FORCE
                        : call.args().is(2, "takeover") ? FailoverMode.TAKEOVER : null;
        Shard own = layout().shard();
        if (call.argc() > 3) {
            refuseArguments(call);
        } else if (mode == null) {
            call.fail(Errors.SYNTAX);
        } else if (own == null || layout().isMaster()) {
            call.fail("ERR You should send CLUSTER FAILOVER to a replica");
        } else if (mode == FailoverMode.DEFAULT && layout().map().masterOf(own).failed()) {
            call.fail("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
        } else {
            cluster.changes.await(
                    call, cluster.controlPlane.ask(new ToVoter.Failover(mode)).mapEmpty());
        }
    }

    void reset(Call call) {
        boolean hard = call.argc() == 3 && call.args().is(2, "hard");
        boolean replica = call.onReplica();
        if (call.argc() > 3) {
            refuseArguments(call);
        } else if (call.argc() == 3 && !hard && !call.args().is(2, "soft")) {
            call.fail(Errors.SYNTAX);
        } else if (!replica && call.db().size() > 0) {
            call.fail("ERR CLUSTER RESET can't be called with master nodes containing keys");
        } else {
            // The next cluster would otherwise adopt the indexes of this one.
            boolean flushes = replica || !layout().map().definitions().entries().isEmpty();
            cluster.agent.becomeLone(hard);
            if (flushes) {
                dataset.keyChanges.emptied(call.db());
                call.addChanges(call.db().size() + 1);
                call.db().clear();
                dataset.extensions.flushed();
                call.propagation().begin(1);
                call.propagation().arg(FLUSHALL);
                roles.abandonHistory(); // or the next sync would save this FLUSHALL as a lost write
            }
            saveConfig(call);
        }
    }

    /** CLUSTER RELAY cluster-id kind channel message. */
    void relay(Call call) {
        ClusterMap map = layout().map();
        if (!call.args().latin(2).equals(map.clusterId())) {
            call.fail("ERR This node belongs to cluster " + map.clusterId());
            return;
        }
        for (MessageRelay.Kind kind : MessageRelay.Kind.values()) {
            if (call.args().is(3, kind.name().toLowerCase(Locale.ROOT))) {
                cluster.relay.receive(kind, call.bytes(4), call.bytes(5));
                call.out().ok();
                return;
            }
        }
        call.fail(Errors.SYNTAX);
    }

    void recoverShard(Call call) {
        ToVoter request = ToVoter.RecoverShard.parse(
                IntStream.range(2, call.argc()).mapToObj(call.args()::text).toList());
        if (request == null) {
            call.fail(Errors.SYNTAX);
        } else {
            cluster.changes.await(call, cluster.controlPlane.ask(request));
        }
    }

    /** Sends the voter a request whose only option is FORCE, and replies with its text. */
    void askVoter(Call call, Function<Boolean, ToVoter> option) {
        if (call.argc() > 3 || (call.argc() == 3 && !call.args().is(2, "force"))) {
            call.fail(Errors.SYNTAX);
            return;
        }
        ToVoter request = option.apply(call.argc() == 3);
        Future<String> reply = cluster.controlPlane.ask(request);
        cluster.changes.await(call, request instanceof ToVoter.RaiseFeatureLevel ? reply.mapEmpty() : reply);
    }

    private @Nullable Shard ownShard(Call call) {
        if (layout().shard() == null) {
            call.fail("ERR The cluster has forgotten this node; CLUSTER RESET lets it join again");
        }
        return layout().shard();
    }

    /** Returns the shard of the node that the first argument names, or fails the call. */
    private @Nullable Shard shardOfArg(Call call) {
        Shard shard = layout().map().shardOf(call.args().latin(2));
        if (shard == null) {
            call.fail("ERR Unknown node " + call.args().latin(2));
        }
        return shard;
    }

    static void refuseArguments(Call call) {
        call.fail(Errors.subcommandSyntax("CLUSTER", call.args().latin(1)));
    }
}

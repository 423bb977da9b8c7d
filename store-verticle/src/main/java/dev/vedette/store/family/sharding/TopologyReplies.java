package dev.vedette.store.family.sharding;

import dev.vedette.store.command.Call;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.sharding.SlotLayout;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.topology.SlotRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the map in the formats of CLUSTER NODES, REPLICAS, SLOTS and SHARDS. */
record TopologyReplies(ClusterState state, Dataset dataset) {
    // ------------------------------------------------------------------ NODES and REPLICAS

    void nodes(Call call) {
        StringBuilder text = new StringBuilder();
        for (Node node : state.layout().map().nodes().values()) {
            text.append(line(call, node)).append('\n');
        }
        call.out().verbatim("txt", text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    void replicas(Call call) {
        SlotLayout layout = state.layout();
        Node master = layout.map().nodes().get(call.args().latin(2));
        if (master == null) {
            call.fail("ERR Unknown node " + call.args().latin(2));
        } else if (!isMaster(master)) {
            call.fail("ERR The specified node is not a master");
        } else {
            List<Node> replicas = layout.replicasOf(layout.shardOf(master));
            call.out().array(replicas.size());
            replicas.forEach(replica -> call.out().bulk(line(call, replica)));
        }
    }

    private String line(Call call, Node node) {
        Shard shard = state.layout().shardOf(node);
        Endpoint endpoint = state.endpoint(node);
        boolean master = isMaster(node);
        StringBuilder line = new StringBuilder(node.id());
        line.append(' ').append(endpoint.host()).append(':').append(state.portFor(call.session(), node));
        line.append('@').append(endpoint.clusterPort());
        if (!endpoint.hostname().isEmpty()) {
            line.append(',').append(endpoint.hostname());
        }
        line.append(isSelf(node) ? " myself," : " ").append(master ? "master" : "slave");
        line.append(hasFailed(node) ? ",fail" : "");
        line.append(endpoint.noFailover() ? ",nofailover" : "");
        line.append(' ').append(master ? "-" : shard.leader().nodeId());
        line.append(" 0 ").append(isSelf(node) || hasFailed(node) ? 0 : state.lastContactMillis());
        line.append(' ').append(shard.epoch()).append(hasFailed(node) ? " disconnected" : " connected");
        if (master && !shard.slots().isEmpty()) {
            line.append(' ').append(shard.slots());
        }
        if (master && isSelf(node)) {
            for (SlotMark mark : state.layout().marks()) {
                line.append(" [").append(mark.slot()).append(mark.importing() ? "-<-" : "->-");
                line.append(state.layout().peer(mark).id()).append(']');
            }
        }
        return line.toString();
    }

    // ------------------------------------------------------------------ SLOTS

    void slots(Call call) {
        SlotLayout layout = state.layout();
        Map<SlotRange, Shard> ranges = new TreeMap<>(Comparator.comparingInt(SlotRange::first));
        for (Shard shard : layout.map().shards().values()) {
            shard.slots().ranges().forEach(range -> ranges.put(range, shard));
        }
        Replies out = call.out();
        out.array(ranges.size());
        ranges.forEach((range, shard) -> {
            List<Node> nodes = nodesOf(shard);
            nodes.removeIf(node ->
                    !isMaster(node) && (hasFailed(node) || state.endpoint(node).loading()));
            out.array(2L + nodes.size());
            out.integer(range.first());
            out.integer(range.last());
            nodes.forEach(node -> slotNode(call.session(), node));
        });
    }

    private void slotNode(Session session, Node node) {
        Replies out = session.replies();
        Endpoint endpoint = state.endpoint(node);
        String host = state.preferredHost(endpoint);
        out.array(4);
        if (host == null) {
            out.nil();
        } else {
            out.bulk(host);
        }
        out.integer(state.portFor(session, node));
        out.bulk(node.id());
        boolean withIp = !state.endpointType().equals("ip");
        boolean withHostname =
                !state.endpointType().equals("hostname") && !endpoint.hostname().isEmpty();
        String zone = state.zone(node);
        out.map((withIp ? 1 : 0) + (withHostname ? 1 : 0) + (zone.isEmpty() ? 0 : 1));
        if (withIp) {
            out.field("ip", endpoint.host());
        }
        if (withHostname) {
            out.field("hostname", endpoint.hostname());
        }
        if (!zone.isEmpty()) {
            out.field("availability-zone", zone);
        }
    }

    // ------------------------------------------------------------------ SHARDS

    void shards(Call call) {
        Replies out = call.out();
        out.array(state.layout().map().shards().size());
        for (Shard shard : state.layout().map().shards().values()) {
            out.map(2);
            out.bulk("slots");
            out.array(2L * shard.slots().ranges().size());
            for (SlotRange range : shard.slots().ranges()) {
                out.integer(range.first());
                out.integer(range.last());
            }
            List<Node> nodes = nodesOf(shard);
            out.bulk("nodes");
            out.array(nodes.size());
            nodes.forEach(node -> shardNode(out, node));
        }
    }

    private void shardNode(Replies out, Node node) {
        Endpoint endpoint = state.endpoint(node);
        String host = state.preferredHost(endpoint);
        boolean named = !endpoint.hostname().isEmpty();
        String zone = state.zone(node);
        out.map(6
                + (endpoint.port() != 0 ? 1 : 0)
                + (endpoint.tlsPort() != 0 ? 1 : 0)
                + (named ? 1 : 0)
                + (zone.isEmpty() ? 0 : 1));
        out.field("id", node.id());
        if (endpoint.port() != 0) {
            out.field("port", endpoint.port());
        }
        if (endpoint.tlsPort() != 0) {
            out.field("tls-port", endpoint.tlsPort());
        }
        out.field("ip", endpoint.host());
        out.field("endpoint", host == null ? "" : host);
        if (named) {
            out.field("hostname", endpoint.hostname());
        }
        out.field("role", isMaster(node) ? "master" : "replica");
        out.field("replication-offset", isSelf(node) ? dataset.changes.offset() : 0);
        out.field("health", health(node));
        if (!zone.isEmpty()) {
            out.field("availability-zone", zone);
        }
    }

    private String health(Node node) {
        if (hasFailed(node)) {
            return "fail";
        }
        // The endpoint of this node is updated only periodically, and not during the initial load.
        boolean loading = state.endpoint(node).loading() || (isSelf(node) && dataset.persistence.load.isBlocking());
        return loading ? "loading" : "online";
    }

    /** Returns a new list with the master first. */
    private List<Node> nodesOf(Shard shard) {
        List<Node> nodes = new ArrayList<>(state.layout().replicasOf(shard));
        nodes.addFirst(state.layout().map().masterOf(shard));
        return nodes;
    }

    private boolean isSelf(Node node) {
        return node.id().equals(state.layout().nodeId());
    }

    private boolean isMaster(Node node) {
        return state.layout().shardOf(node).ledBy(node.id());
    }

    private boolean hasFailed(Node node) {
        return node.failed() && !isSelf(node);
    }
}

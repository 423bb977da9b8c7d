package dev.vedette.launcher.group;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.RandomId;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Publishes this node's {@link PeerReport} in its sentinel's INFO, and polls those of all nodes. Thread-safe. */
final class PeerExchange {

    private static final int TIMEOUT_MILLIS = 2000;

    private final Vertx vertx;
    private final Client client;
    private final NodeOptions options;
    private final NodeAccess access;
    private final DataSummary data;
    private final String runId = RandomId.next().substring(0, 16);

    volatile String seen = "";
    volatile boolean groupHasWriteQuorum;
    volatile boolean serving;

    PeerExchange(Vertx vertx, NodeOptions options, NodeAccess access, DataSummary data) {
        this.vertx = vertx;
        this.options = options;
        this.access = access;
        this.data = data;
        client =
                new Client(vertx, ClientOptions.connectingWithin(TIMEOUT_MILLIS).withEncryption(access::encryption));
    }

    /** Returns lines of INFO. */
    String info() {
        return "node_settings:" + settings()
                + "\r\nnode_witness:" + (options.witness() ? 1 : 0)
                + "\r\nnode_serving:" + (serving ? 1 : 0)
                + "\r\nnode_write_quorum:" + (groupHasWriteQuorum ? 1 : 0)
                + "\r\nnode_run_id:" + runId
                + "\r\nnode_seen:" + seen
                + "\r\nnode_initial_data:" + data + "\r\n";
    }

    /** Returns the report of this node before it has joined. */
    PeerReport initialReport() {
        return new PeerReport(
                options.peers().self(), settings(), options.witness(), runId, seen, data, data.isEmpty(), null);
    }

    private String settings() {
        return "--peers " + String.join(",", options.peers().hosts()) + " --master-name " + options.masterName()
                + " --port " + access.serverPort();
    }

    /** Blocks until every poll has succeeded or failed. Returns them in the order of their hosts. */
    Map<String, Future<PeerReport>> pollAll() {
        Map<String, Future<PeerReport>> polls = new TreeMap<>();
        for (String host : options.peers().hosts()) {
            polls.put(
                    host,
                    Future.future(report -> vertx.runOnContext(_ -> poll(host).onComplete(report))));
        }
        Future.join(List.copyOf(polls.values())).otherwiseEmpty().await();
        return polls;
    }

    private Future<PeerReport> poll(String host) {
        String name = options.masterName();
        List<List<String>> commands = List.of(
                List.of("INFO", "sentinel"),
                List.of("SENTINEL", "MASTER", name),
                List.of("SENTINEL", "REPLICAS", name));
        return querySentinel(host, commands, TIMEOUT_MILLIS).compose(replies -> {
            for (Reply reply : replies) {
                if (reply instanceof Reply.Error(String error) && !error.contains("No such master")) {
                    return Future.failedFuture(error);
                }
            }
            InfoFields info = fields(replies.getFirst());
            boolean witness = info.number("node_witness", 0) == 1;
            DataSummary initial = DataSummary.parse(info.text("node_initial_data"));
            GroupView group = replies.get(1).isError() ? null : group(info, replies.get(1), replies.get(2));
            Future<Boolean> empty = witness || info.number("node_serving", 1) == 0
                    ? Future.succeededFuture(initial.isEmpty())
                    : isServerEmpty(host);
            return empty.map(isEmpty -> new PeerReport(
                    host,
                    info.text("node_settings"),
                    witness,
                    info.text("node_run_id"),
                    info.text("node_seen"),
                    initial,
                    isEmpty,
                    group));
        });
    }

    private Future<Boolean> isServerEmpty(String host) {
        return queryServer(host, List.of(List.of("INFO"), List.of("FT._LIST")))
                .map(replies -> DataSummary.showsNoData(
                        fields(replies.get(0)), !replies.get(1).elements().isEmpty()))
                .otherwise(false);
    }

    Future<List<Reply>> querySentinel(String host, List<List<String>> commands, int timeoutMillis) {
        return client.query(Endpoint.of(host, options.sentinelPort()), access.sentinelLogin(), commands, timeoutMillis);
    }

    private Future<List<Reply>> queryServer(String host, List<List<String>> commands) {
        return client.query(Endpoint.of(host, access.serverPort()), access.serverLogin(), commands, TIMEOUT_MILLIS);
    }

    static InfoFields fields(Reply info) {
        return InfoFields.parse(String.valueOf(info.text()));
    }

    private static GroupView group(InfoFields info, Reply master, Reply replicas) {
        return new GroupView(
                address(master),
                Long.parseLong(master.fields().getOrDefault("config-epoch", "")),
                replicas.elements().stream().map(PeerExchange::address).toList(),
                info.number("node_write_quorum", 1) == 1);
    }

    private static Endpoint.Tcp address(Reply server) {
        Map<String, String> fields = server.fields();
        return Endpoint.of(
                Peers.normalize(fields.getOrDefault("ip", "")), Integer.parseInt(fields.getOrDefault("port", "")));
    }
}

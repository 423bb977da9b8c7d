package dev.vedette.node;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.info.InfoFields;
import dev.vedette.net.VertxInternals;
import dev.vedette.syntax.RandomId;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Publishes this node's {@link PeerReport} in its sentinel's INFO, and polls those of all nodes. Thread-safe. */
final class PeerExchange {

    static final int TIMEOUT_MILLIS = 2000;

    private static final List<String> EXPORT = List.of("SENTINEL", "NODE", "EXPORT");

    private final Context loop;
    private final Client client;
    private final NodeOptions options;
    private final NodeAccess access;
    private final GroupHosts hosts;
    private final Supplier<GroupSettings> settings;
    private final DataSummary data;
    private final String runId = RandomId.next().substring(0, 16);

    volatile String seen = "";
    volatile boolean groupHasWriteQuorum;
    volatile boolean serving;

    PeerExchange(
            Vertx vertx,
            NodeOptions options,
            NodeAccess access,
            GroupHosts hosts,
            Supplier<GroupSettings> settings,
            DataSummary data) {
        this.hosts = hosts;
        this.settings = settings;
        loop = VertxInternals.eventLoopContext(vertx);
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
                + "\r\nnode_secrets:" + String.join(" ", access.secretIds())
                + "\r\nnode_seen:" + seen
                + "\r\nnode_initial_data:" + data + "\r\n";
    }

    /** Returns the report of this node before it has joined. */
    PeerReport initialReport() {
        return new PeerReport(
                options.peers().self(),
                settings(),
                options.witness(),
                runId,
                seen,
                data,
                data.isEmpty(),
                null,
                new PeerReport.Shared(access.secretIds(), settings.get()));
    }

    private String settings() {
        return "--peers " + String.join(",", options.peers().hosts()) + " --master-name " + options.masterName()
                + " --port " + access.serverPort();
    }

    /** Completes when every poll has succeeded or failed, with the polls in the order of their hosts. */
    Future<Map<String, Future<PeerReport>>> pollAll() {
        Map<String, Future<PeerReport>> polls = new TreeMap<>();
        for (String host : hosts.all()) {
            polls.put(host, poll(host));
        }
        return Future.join(List.copyOf(polls.values())).transform(_ -> Future.succeededFuture(polls));
    }

    private Future<PeerReport> poll(String host) {
        String name = options.masterName();
        List<List<String>> commands = List.of(
                List.of("INFO", "sentinel"),
                List.of("SENTINEL", "MASTER", name),
                List.of("SENTINEL", "REPLICAS", name),
                List.of("SENTINEL", "SENTINELS", name),
                List.of("SENTINEL", "MYID"),
                List.of("SENTINEL", "QUORUM", "STATUS", name),
                EXPORT);
        return querySentinel(host, commands, TIMEOUT_MILLIS).compose(replies -> {
            for (Reply reply : replies.subList(0, 3)) {
                if (reply instanceof Reply.Error(String error) && !error.contains("No such master")) {
                    return Future.failedFuture(error);
                }
            }
            InfoFields info = fields(replies.getFirst());
            boolean witness = info.number("node_witness", 1) == 1;
            DataSummary initial = witness ? DataSummary.EMPTY : DataSummary.parse(info.text("node_initial_data"));
            GroupView group = replies.get(1).isError() ? null : group(host, info, replies);
            PeerReport.Shared shared = replies.getLast().isError()
                    ? null
                    : new PeerReport.Shared(words(info.text("node_secrets")), exported(replies.getLast()));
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
                    group,
                    shared));
        });
    }

    /** Returns another node's copy of the settings. */
    Future<GroupSettings> fetchSettings(String host) {
        return querySentinel(host, List.of(EXPORT), TIMEOUT_MILLIS).map(replies -> exported(replies.getFirst()));
    }

    private static GroupSettings exported(Reply reply) {
        return reply.isError() ? GroupSettings.NONE : GroupSettings.parse(String.valueOf(reply.text()));
    }

    static List<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private Future<Boolean> isServerEmpty(String host) {
        return queryServer(host, List.of(List.of("INFO"), List.of("FT._LIST")))
                .map(replies -> DataSummary.showsNoData(
                        fields(replies.get(0)), !replies.get(1).elements().isEmpty()))
                .otherwise(false);
    }

    Future<List<Reply>> querySentinel(String host, List<List<String>> commands, int timeoutMillis) {
        return query(Endpoint.of(host, options.sentinelPort()), access.sentinelLogin(), commands, timeoutMillis);
    }

    private Future<List<Reply>> queryServer(String host, List<List<String>> commands) {
        return query(Endpoint.of(host, access.serverPort()), access.serverLogin(), commands, TIMEOUT_MILLIS);
    }

    /** The group may have changed its password while this node was down, or before it was started. */
    private Future<List<Reply>> query(Endpoint.Tcp node, Login login, List<List<String>> commands, int timeoutMillis) {
        Login member = access.memberLogin();
        Future<List<Reply>> first = onLoop(() -> client.query(node, login, commands, timeoutMillis));
        return first.transform(result -> {
            boolean refused = result.failed()
                    ? result.cause() instanceof Login.RejectedException
                    : result.result().getFirst() instanceof Reply.Error(String error) && error.startsWith("NOAUTH");
            return refused && member != null && !member.equals(login)
                    ? queryAsMember(node, member, commands, timeoutMillis).recover(_ -> first)
                    : first;
        });
    }

    /** Fails unless the group manages the password. A node with a wrong one could otherwise join, and would then be unable to replicate. */
    private Future<List<Reply>> queryAsMember(
            Endpoint.Tcp node, Login member, List<List<String>> commands, int timeoutMillis) {
        Endpoint sentinel = Endpoint.of(node.host(), options.sentinelPort());
        return onLoop(() -> client.query(sentinel, member, List.of(EXPORT), TIMEOUT_MILLIS))
                .compose(replies -> exported(replies.getFirst()).sentinelsUser() == null
                        ? Future.failedFuture("The group does not use the member login")
                        : client.query(node, member, commands, timeoutMillis));
    }

    private <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(result -> loop.runOnContext(_ -> action.get().onComplete(result)));
    }

    static InfoFields fields(Reply info) {
        return InfoFields.parse(String.valueOf(info.text()));
    }

    private GroupView group(String host, InfoFields info, List<Reply> replies) {
        Map<String, String> master = replies.get(1).fields();
        Map<String, Endpoint.Tcp> sentinels = new TreeMap<>();
        replies.get(3)
                .elements()
                .forEach(other -> sentinels.put(other.fields().getOrDefault("runid", ""), address(other)));
        sentinels.put(String.valueOf(replies.get(4).text()), Endpoint.of(host, options.sentinelPort()));
        return new GroupView(
                address(replies.get(1)),
                Long.parseLong(master.getOrDefault("config-epoch", "")),
                replies.get(2).elements().stream().map(PeerExchange::address).toList(),
                info.number("node_write_quorum", 1) == 1,
                Integer.parseInt(master.getOrDefault("quorum", "")),
                sentinels,
                replies.get(5).fields().getOrDefault("cluster-id", ""));
    }

    static Endpoint.Tcp address(Reply server) {
        Map<String, String> fields = server.fields();
        return Endpoint.of(
                Peers.normalize(fields.getOrDefault("ip", "")), Integer.parseInt(fields.getOrDefault("port", "")));
    }
}

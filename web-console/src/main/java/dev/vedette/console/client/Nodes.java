package dev.vedette.console.client;

import dev.vedette.client.topology.ShardMap;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.observe.NodeCalls;
import dev.vedette.console.observe.NodeConnector;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.settings.ConsoleSettings;
import dev.vedette.console.settings.Credentials;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.net.TrustedHosts;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Looks up nodes and opens sessions to them with the console's credentials.
 *
 * <p>A direct connection is preferred because it supports pipelining, SELECT and MONITOR. If a Hazelcast cluster
 * member's client port is unreachable, commands go over the event bus instead.
 */
public final class Nodes {

    private static final int INPUT_BYTES_MAX = 32 << 20;
    private static final int BUS_REQUESTS_AT_ONCE = 16;

    private final NodeConnector connector;
    private final ConsoleSettings options;
    private final TrustedHosts trusted;
    private final Supplier<DeploymentView> cluster;
    private final NodeCalls calls;

    public Nodes(
            Vertx vertx,
            ConsoleSettings options,
            TrustedHosts trusted,
            ConsoleCertificates tls,
            Supplier<DeploymentView> cluster,
            NodeCalls calls) {
        this.connector = new NodeConnector(vertx, tls);
        this.options = options;
        this.trusted = trusted;
        this.cluster = cluster;
        this.calls = calls;
    }

    public Optional<NodeView> find(String id) {
        return cluster.get().node(id);
    }

    /** Returns the node with this ID; throws a {@link Refusal} if it is unknown. */
    public NodeView get(String id) {
        return find(id).orElseThrow(() -> unknown(id));
    }

    /** Returns the first replication group that contains the node. */
    public Optional<FamilyGroup> familyOf(String id) {
        return FamilyGroup.of(cluster.get()).stream()
                .filter(family -> family.has(id))
                .findFirst();
    }

    /** Returns the shards of the cluster that contains the node. */
    public Optional<ShardMap> shardMapOf(String id) {
        return cluster.get().shardMaps().stream()
                .filter(map -> map.ids().anyMatch(id::equals))
                .findFirst();
    }

    /** Returns whether sentinels monitor the server with this run ID, under any address. */
    public boolean isGuarded(String runId) {
        return FamilyGroup.of(cluster.get()).stream()
                .filter(FamilyGroup::guarded)
                .flatMap(family -> family.servers().stream())
                .anyMatch(server -> server.runId().equals(runId));
    }

    /** Runs {@code work} in a session with a known node, then closes the session. */
    public <T> Future<T> with(String id, Function<NodeSession, Future<T>> work) {
        return use(Future.succeededFuture(id).map(this::get).compose(this::open), work);
    }

    /** Like {@link #with(String, Function)}, for the request's {@code node}, with the database {@code db} selected. */
    public <T> Future<T> with(ApiRequest request, Function<NodeSession, Future<T>> work) {
        long database = database(request);
        return with(request.text("node"), session -> {
            if (database == 0) {
                return allowReplicaReads(session).compose(allowed -> work.apply(session));
            }
            session.connection();
            return session.ask("SELECT", Long.toString(database))
                    .compose(selected -> allowReplicaReads(session))
                    .compose(allowed -> work.apply(session));
        });
    }

    /** Stops a cluster's replica from redirecting reads. An error reply is ignored, because only commands with keys need this. */
    private Future<Void> allowReplicaReads(NodeSession session) {
        NodeView node = get(session.id());
        if (session.hasConnection() && node.isClusterNode() && node.role().equals("replica")) {
            return session.call(List.of("READONLY")).mapEmpty();
        }
        return Future.succeededFuture();
    }

    /** Like {@link #with(String, Function)}, but also accepts unknown addresses. */
    public <T> Future<T> withAny(String address, Function<NodeSession, Future<T>> work) {
        NodeLogin login =
                trusted.includes(address) ? options.logins().at(address).getFirst() : Credentials.NONE;
        return find(address).filter(node -> node.via() != NodeView.Via.MENTION).isPresent()
                ? with(address, work)
                : use(connect(address, address, login), work);
    }

    /** Returns the hosts that receive the console's credentials. */
    public TrustedHosts trusted() {
        return trusted;
    }

    /** Returns the request's {@code db} parameter, or 0. */
    public static long database(ApiRequest request) {
        return request.number("db", 0, 0, Integer.MAX_VALUE);
    }

    private static <T> Future<T> use(Future<NodeSession> opened, Function<NodeSession, Future<T>> work) {
        return opened.compose(session -> opened.compose(work).andThen(done -> session.close()));
    }

    /** Returns the console's credentials for a node. */
    public NodeLogin loginFor(NodeView node) {
        if (!trusted.includes(node.address())) {
            return Credentials.NONE;
        }
        NodeLogins logins = options.logins();
        return Objects.requireNonNullElse(
                logins.nodes().get(node.address()),
                node.role().equals("sentinel") ? logins.sentinels() : logins.servers());
    }

    /** Opens a session on a direct connection, which the caller must close. */
    public Future<NodeSession> connect(NodeView node, NodeLogin login) {
        Future<NodeSession> connected = connect(node.id(), node.address(), login);
        return node.via() == NodeView.Via.BUS ? connected.compose(session -> identified(session, node)) : connected;
    }

    private Future<NodeSession> open(NodeView node) {
        NodeLogin login = loginFor(node);
        return switch (node.via()) {
            case POLL -> connect(node, login);
            case BUS ->
                connect(node, login)
                        .otherwise(noConnection ->
                                new NodeSession(node.id(), commands -> overBus(node, login, commands), null));
            case MENTION -> throw new Refusal(409, Message.of("node.not-polled", "node", node.id()));
        };
    }

    private Future<NodeSession> connect(String id, String address, NodeLogin login) {
        return connector
                .open(address, login, options.commandTimeoutMillis())
                .map(link -> {
                    link.limitInput(INPUT_BYTES_MAX);
                    return new NodeSession(id, commands -> inTime(link.pipeline(commands)), link);
                })
                .recover(cause -> Future.failedFuture(NodeSession.unreachable(id, cause)));
    }

    /** Checks the run ID. Behind NAT or on loopback, a member's announced address may lead to a different server. */
    private static Future<NodeSession> identified(NodeSession session, NodeView node) {
        return session.info()
                .expecting(info -> info.text("run_id").equals(node.runId()))
                .onFailure(other -> session.close())
                .map(session);
    }

    private Future<List<Reply>> overBus(NodeView node, NodeLogin login, List<List<String>> commands) {
        List<Reply> replies = new ArrayList<>();
        Future<?> sent = Future.succeededFuture();
        for (int from = 0; from < commands.size(); from += BUS_REQUESTS_AT_ONCE) {
            List<List<String>> batch = commands.subList(from, Math.min(commands.size(), from + BUS_REQUESTS_AT_ONCE));
            sent = sent.compose(before -> Future.all(batch.stream()
                            .map(command -> calls.run(node, command, login))
                            .toList())
                    .map(all -> replies.addAll(all.list())));
        }
        return sent.map(replies);
    }

    private <T> Future<T> inTime(Future<T> answer) {
        return answer.timeout(options.commandTimeoutMillis(), TimeUnit.MILLISECONDS);
    }

    private static Refusal unknown(String id) {
        return new Refusal(404, Message.of("node.unknown", "node", id));
    }
}

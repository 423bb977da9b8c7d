package dev.vedette.store;

import dev.vedette.acl.Acl;
import dev.vedette.acl.User;
import dev.vedette.bus.local.ClusterNode;
import dev.vedette.bus.local.ToStore;
import dev.vedette.commands.Args;
import dev.vedette.store.client.Pauses;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.connection.CurrentEncryption;
import dev.vedette.store.control.ControlAgent;
import dev.vedette.store.instance.Settings;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.NodeReport;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the voter of a cluster-mode server access to its store. Runs on the store's event loop. */
final class VoterView implements ClusterNode {

    private static final int CLUSTER_PORT_OFFSET = 10_000;
    private static final String REMEDY =
            "; on the other nodes, set masteruser and masterauth to a user with +control, or set the same requirepass";

    private final Context context;
    private final StoreServer server;
    private final ServerConfig config;
    private final ControlAgent agent;
    private final CurrentEncryption encryption;

    VoterView(Context context, StoreServer server, CurrentEncryption encryption) {
        this.context = context;
        this.server = server;
        this.config = server.instance.config;
        this.agent = server.control;
        this.encryption = encryption;
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public Settings settings() {
        int port = config.getInt("port");
        int base = config.getBool("tls-cluster") || port == 0 ? config.getInt("tls-port") : port;
        return new Settings(
                config.bindAddresses(),
                config.getInt("cluster-port") != 0 ? config.getInt("cluster-port") : base + CLUSTER_PORT_OFFSET,
                config.getString("bind-source-addr"),
                config.getString("cluster-announce-ip"),
                config.getLong("cluster-node-timeout"),
                config.peerLogin());
    }

    @Override
    public Path raftDirectory() {
        return config.resolve(config.getString("cluster-config-file") + ".raft");
    }

    @Override
    public @Nullable Encryption encryption() {
        return encryption.ofCluster();
    }

    @Override
    public @Nullable String refusal(List<String> credentials, boolean loopback) {
        if (!loopback && config.getBool("protected-mode") && server.users.isDefaultOpen()) {
            return "DENIED The node is in protected mode and has no password; set a password, or protected-mode no";
        }
        User user = server.users.acl().find(credentials.size() == 2 ? credentials.getFirst() : Acl.DEFAULT);
        if (credentials.isEmpty() && (user == null || user.requiresLogin())) {
            return "NOAUTH The node requires authentication" + REMEDY;
        }
        if (user == null
                || credentials.size() > 2
                || (!credentials.isEmpty() && !user.acceptsPassword(ByteText.bytes(credentials.getLast())))) {
            return "WRONGPASS The node rejects the user name or password" + REMEDY;
        }
        Args put = Args.of("CONTROL", "PUT", "");
        return user.check(Objects.requireNonNull(server.commands.declared("control|put")), put, 0) == null
                ? null
                : "NOPERM User " + user.name() + " may not run CONTROL" + REMEDY;
    }

    @Override
    public @Nullable ClusterMap map() {
        return agent.map();
    }

    @Override
    public void onMap(Runnable listener) {
        agent.onMap(map -> listener.run());
    }

    @Override
    public boolean isLone() {
        return agent.isLone();
    }

    @Override
    public NodeReport report() {
        return agent.report();
    }

    @Override
    public Future<NodeReport> poll(long sequence, long timeoutMs) {
        NodeReport now = report();
        if (timeoutMs <= 0 || now.sequence() != sequence) {
            return Future.succeededFuture(now);
        }
        Promise<NodeReport> changed = Promise.promise();
        Runnable check = () -> {
            NodeReport report = report();
            if (report.sequence() != sequence) {
                changed.tryComplete(report);
            }
        };
        long timer = context.owner().setTimer(timeoutMs, id -> changed.tryComplete(report()));
        agent.watchReport(check);
        return changed.future().andThen(done -> {
            agent.unwatchReport(check);
            context.owner().cancelTimer(timer);
        });
    }

    @Override
    public void reachedAt(String host) {
        var _ = betweenScripts(() -> {
            agent.reachedAt(host);
            return Future.succeededFuture();
        });
    }

    @Override
    public void votersReached() {
        Objects.requireNonNull(server.cluster).state.voterHeard();
    }

    @Override
    public Future<Void> put(ClusterMap map) {
        return outcome(done -> agent.put(map, done));
    }

    @Override
    public Future<ClusterMap> handOver(String voterAddress, int featureLevel) {
        return betweenScripts(() -> {
            ClusterMap lone = agent.map();
            if (lone == null || !agent.isLone()) {
                return Future.failedFuture("the node has just joined another cluster");
            }
            ClusterMap first = MapRules.apply(lone, new MapChange.SetVoters(List.of(voterAddress)))
                    .map()
                    .after(new MapChange.RaiseFeatureLevel(featureLevel));
            return put(first).map(first);
        });
    }

    @Override
    public Future<Void> fence(long generation) {
        return betweenScripts(() -> outcome(done -> agent.fence(generation, done)));
    }

    @Override
    public Future<Long> pauseWrites(long durationMs) {
        return betweenScripts(() -> {
            server.clients.pauses.begin(Pauses.Purpose.FAILOVER, server.instance.clock.nowMillis() + durationMs, false);
            return Future.succeededFuture(server.dataset.changes.offset());
        });
    }

    @Override
    public void resumeWrites() {
        server.instance.clock.tick();
        server.clients.pauses.end(Pauses.Purpose.FAILOVER);
    }

    @Override
    public boolean isLinked() {
        return server.dataset.replication.isReplica() && server.dataset.replication.link == ToStore.LinkState.CONNECTED;
    }

    @Override
    public long keyCount() {
        return server.dataset.keyspace.size();
    }

    private <T> Future<T> betweenScripts(Supplier<Future<T>> action) {
        Promise<T> result = Promise.promise();
        server.dispatcher.scripts().afterwards(() -> {
            server.instance.clock.tick();
            action.get().onComplete(result);
        });
        return result.future();
    }

    private Future<Void> outcome(Consumer<Consumer<@Nullable String>> action) {
        Promise<Void> result = Promise.promise();
        server.instance.clock.tick();
        action.accept(error -> {
            if (error == null) {
                result.complete();
            } else {
                result.fail(error);
            }
        });
        return result.future();
    }
}

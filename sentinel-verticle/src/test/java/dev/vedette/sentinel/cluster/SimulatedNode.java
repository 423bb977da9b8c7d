package dev.vedette.sentinel.cluster;

import dev.vedette.bus.local.ClusterNode;
import dev.vedette.sentinel.decide.Settings;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A store without data, for running the real control plane with many nodes in one JVM. */
final class SimulatedNode implements ClusterNode {

    final Leader self = new Leader(randomId(), randomId(), randomId());
    final Endpoint endpoint;
    volatile ClusterMap map;

    private final Context context;
    private final Path home;
    private final long timeoutMs;
    private final List<Runnable> listeners = new ArrayList<>();
    private final List<Promise<NodeReport>> polls = new ArrayList<>();
    private long sequence;
    private long fence;

    SimulatedNode(Context context, Path home, int port, long timeoutMs) {
        this.context = context;
        this.home = home;
        this.timeoutMs = timeoutMs;
        endpoint = new Endpoint("127.0.0.1", port, 0, port, "");
        map = ClusterMap.ofLoneNode(randomId(), randomId(), WriteQuorum.OFF, self, endpoint);
    }

    private static String randomId() {
        return (UUID.randomUUID() + "" + UUID.randomUUID()).replace("-", "").substring(0, 40);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public Settings settings() {
        return new Settings(List.of(endpoint.host()), endpoint.clusterPort(), "", "", timeoutMs, List.of());
    }

    @Override
    public Path raftDirectory() {
        return home.resolve(self.nodeId());
    }

    @Override
    public @Nullable Encryption encryption() {
        return null;
    }

    @Override
    public @Nullable String refusal(List<String> credentials, boolean loopback) {
        return null;
    }

    @Override
    public ClusterMap map() {
        return map;
    }

    @Override
    public void onMap(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public boolean isLone() {
        return map.voters().isEmpty() && map.nodes().size() == 1;
    }

    @Override
    public NodeReport report() {
        Shard shard = map.shardOf(self.nodeId());
        long epoch = shard != null && shard.leader().equals(self) ? shard.epoch() : 0;
        return new NodeReport(
                sequence,
                self.nodeId(),
                self.startId(),
                self.copyId(),
                endpoint,
                WriteQuorum.OFF,
                false,
                map.clusterId(),
                map.version(),
                fence,
                epoch,
                0,
                100,
                false,
                0,
                null,
                List.of(),
                false,
                0);
    }

    @Override
    public Future<NodeReport> poll(long known, long waitMs) {
        if (known != sequence) {
            return Future.succeededFuture(report());
        }
        Promise<NodeReport> poll = Promise.promise();
        polls.add(poll);
        context.owner().setTimer(waitMs, id -> {
            if (polls.remove(poll)) {
                poll.complete(report());
            }
        });
        return poll.future();
    }

    @Override
    public Future<Void> put(ClusterMap next) {
        boolean foreign = !next.clusterId().equals(map.clusterId());
        if (foreign && !isLone()) {
            return Future.failedFuture("This node belongs to another cluster");
        }
        if (foreign || (next.version() > map.version() && next.generation() >= fence)) {
            map = next;
            sequence++;
            polls.forEach(poll -> poll.complete(report()));
            polls.clear();
            listeners.forEach(Runnable::run);
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<ClusterMap> handOver(String voterAddress, int featureLevel) {
        ClusterMap first = MapRules.apply(map, new MapChange.SetVoters(List.of(voterAddress)))
                .map();
        return put(first).map(first);
    }

    @Override
    public Future<Void> fence(long generation) {
        fence = Math.max(fence, generation);
        return Future.succeededFuture();
    }

    @Override
    public Future<Long> pauseWrites(long durationMs) {
        return Future.succeededFuture(0L);
    }

    @Override
    public boolean isLinked() {
        return true;
    }

    @Override
    public long keyCount() {
        return 0;
    }

    @Override
    public void reachedAt(String host) {}

    @Override
    public void votersReached() {}

    @Override
    public void resumeWrites() {}
}

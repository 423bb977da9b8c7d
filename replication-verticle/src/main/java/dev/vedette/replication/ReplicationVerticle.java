package dev.vedette.replication;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.replication.backlog.ReplicationHistory;
import dev.vedette.replication.bus.StoreClient;
import dev.vedette.replication.bus.TrafficCounter;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.replication.primary.Primary;
import dev.vedette.replication.replica.Follower;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.ReplicationConfig;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles both directions of replication for one node: serves replicas from the node's change stream, and follows a
 * master when the store requests it. Implements Redis 7.0's protocol (PSYNC2), so either end can be Redis.
 *
 * <p>Consumes {@link ToReplication} records at {@link NodeAddresses#replication()} and sends {@link
 * dev.vedette.bus.local.ToStore} records. It must be deployed before the node's store sends its first record.
 */
public final class ReplicationVerticle extends VerticleBase {

    private static final long TICK_MILLIS = 1000;

    private final NodeAddresses node;
    private final ReplicationConfig initialConfig;
    private final System.Logger log;

    private @Nullable MessageConsumer<ToReplication> consumer;
    private @Nullable ReplicationHistory history;
    private @Nullable Primary primary;
    private @Nullable Follower follower;
    private long term;

    /**
     * Creates an undeployed verticle.
     *
     * @param node the node's event-bus addresses
     * @param initialConfig the settings until the first {@link ToReplication.ConfigChanged}
     * @param log receives the log lines; DEBUG maps to Redis's verbose level and INFO to notice
     */
    public ReplicationVerticle(NodeAddresses node, ReplicationConfig initialConfig, System.Logger log) {
        this.node = node;
        this.initialConfig = initialConfig;
        this.log = log;
    }

    @Override
    public Future<?> start() {
        LocalCodec.register(vertx.eventBus());
        StoreClient store = new StoreClient(vertx.eventBus(), node.store());
        ReplicationHistory newHistory = new ReplicationHistory(initialConfig.backlogSizeBytes());
        TrafficCounter traffic = new TrafficCounter(vertx, store);
        ServerServices services =
                new ServerServices(vertx, context, store, traffic, newHistory, log, System::currentTimeMillis);
        Primary newPrimary = Primary.create(services, initialConfig);
        Follower newFollower = new Follower(services, initialConfig, newPrimary::masterLink);
        history = newHistory;
        primary = newPrimary;
        follower = newFollower;
        consumer = vertx.eventBus()
                .localConsumer(
                        node.replication(), message -> take(newHistory, newPrimary, newFollower, message.body()));
        vertx.setPeriodic(TICK_MILLIS, id -> {
            newPrimary.tick();
            newFollower.tick();
        });
        return Future.succeededFuture();
    }

    private void take(ReplicationHistory history, Primary primary, Follower follower, ToReplication record) {
        switch (record) {
            case ToReplication.ChangeBatch batch -> primary.grown(history.append(batch));
            case ToReplication.IdentityChanged change -> {
                history.changed(change);
                primary.historyChanged(change.continues(), change.dropReplicas());
            }
            case ToReplication.LagLimit limit -> primary.setLagLimit(limit.bytes());
            case ToReplication.Committed committed -> primary.committed(committed.offset());
            case ToReplication.RetainBacklog retain -> primary.retainBacklog(retain.all());
            case ToReplication.MemoryShort shortage -> primary.shrinkBacklog(shortage);
            case ToReplication.ReplicaLink link -> primary.attach(link);
            case ToReplication.Follow follow -> {
                if (follow.term() >= term) {
                    term = follow.term();
                    history.setQuorumMember(follow.fenced());
                    primary.role(true);
                    follower.follow(follow);
                }
            }
            case ToReplication.PrepareFailover prepare -> follower.prepareFailover(prepare.targets());
            case ToReplication.Unfollow unfollow -> {
                if (unfollow.term() >= term) {
                    term = unfollow.term();
                    primary.role(false);
                    follower.unfollow();
                }
            }
            case ToReplication.Detach detach -> {
                if (detach.term() >= term) {
                    term = detach.term();
                    primary.role(true);
                    follower.unfollow();
                }
            }
            case ToReplication.AckFsynced fsynced -> {
                history.requireFsync(fsynced.required());
                follower.acknowledge();
            }
            case ToReplication.Promotable promotable -> {
                history.setPromotable(promotable.allowed());
                if (history.isFsyncRequired()) {
                    follower.acknowledge();
                }
            }
            case ToReplication.DropMasterLink drop -> {
                if (drop.term() == term) {
                    follower.drop(drop.reason());
                }
            }
            case ToReplication.StreamRejected rejected -> {
                if (rejected.term() == term) {
                    follower.streamRejected(rejected.resyncs());
                }
            }
            case ToReplication.AskMasterNow now -> {
                if (now.term() == term) {
                    follower.askNow();
                }
            }
            case ToReplication.AckNow now -> {
                if (now.term() == term) {
                    follower.acknowledge();
                }
            }
            case ToReplication.RequestConfirmation request -> primary.requestConfirmation(request.number());
            case ToReplication.Confirm confirm -> {
                if (confirm.term() == term) {
                    follower.confirm(confirm.number());
                }
            }
            case ToReplication.SavedUpTo saved -> {
                history.savedUpTo(saved.offset());
                follower.saved();
            }
            case ToReplication.TailWanted wanted -> follower.giveTail(wanted);
            case ToReplication.SnapshotChunk chunk -> primary.chunk(chunk);
            case ToReplication.SnapshotDone done -> primary.done(done);
            case ToReplication.ConfigChanged changed -> {
                primary.configure(changed.config());
                follower.configure(changed.config());
            }
            case ToReplication.Closing closing -> {
                follower.close();
                primary.close();
            }
        }
    }

    @Override
    public Future<?> stop() {
        if (follower != null) {
            follower.unfollow();
        }
        if (primary != null) {
            primary.dropAll();
        }
        if (history != null) {
            history.free();
        }
        return Objects.requireNonNull(consumer).unregister();
    }
}

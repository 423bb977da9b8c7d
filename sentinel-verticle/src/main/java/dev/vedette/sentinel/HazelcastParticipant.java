package dev.vedette.sentinel;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OperationTimeoutException;
import dev.vedette.bus.remote.NodeName;
import dev.vedette.bus.remote.StatusPace;
import dev.vedette.sentinel.act.HazelcastLink;
import dev.vedette.sentinel.act.Reports;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.sentinel.quorum.QuorumGroups;
import dev.vedette.sentinel.serve.SentinelServer;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Connects this sentinel to the Hazelcast cluster: publishes its status at its {@link StatusPace}, forwards events, ballots and
 * master switches, and serves console commands. Does nothing until a cluster is joined.
 */
final class HazelcastParticipant implements Reports.Listener {

    /** A failover reports a dozen events in a row. A status after each would delay it. */
    private static final long CHANGE_DELAY_MS = 200;

    private final Vertx vertx;
    private final RuntimeState runtime;
    private final Decider decider;
    private final SentinelServer server;
    private final QuorumGroups quorum;
    private final Logger log;
    private final StatusPace pace;
    private @Nullable HazelcastLink cluster;
    private String answeringAs = "";
    private long statusTimer = -1;
    private long changeTimer = -1;
    private boolean closed;

    HazelcastParticipant(
            Vertx vertx,
            RuntimeState runtime,
            Decider decider,
            SentinelServer server,
            QuorumGroups quorum,
            Logger log) {
        this.vertx = vertx;
        this.runtime = runtime;
        this.decider = decider;
        this.server = server;
        this.quorum = quorum;
        this.log = log;
        pace = new StatusPace(() -> runtime.isResting() && !quorum.isHostBusy());
    }

    /** Retries after a timeout, because a network partition can lose an operation. */
    Future<Void> join(Context context, Vertx clustered, HazelcastInstance hazelcast, HostResolver hosts) {
        return HazelcastLink.join(context, clustered, hazelcast, hosts, decider::submit, log)
                .compose(joined -> {
                    if (closed || cluster != null) {
                        return joined.close();
                    }
                    cluster = joined;
                    joined.shareBus(quorum::useBus);
                    log.log(Level.DEBUG, "Exchanging votes and announcements through the Hazelcast cluster");
                    joined.answerStatus(() -> {
                        pace.wake();
                        return status(joined);
                    });
                    joined.publish(status(joined));
                    statusTimer = vertx.setPeriodic(StatusPace.TICK_MILLIS, _ -> {
                        if (pace.tick()) {
                            joined.publish(status(joined));
                        }
                    });
                    return Future.succeededFuture();
                })
                .recover(failure -> failure instanceof OperationTimeoutException && !closed
                        ? join(context, clustered, hazelcast, hosts)
                        : Future.failedFuture(failure));
    }

    /** Returns this sentinel's node name ({@code host:port}) on the bus. */
    private String name(HazelcastLink joined) {
        return NodeName.of(
                runtime.settings().announceIp(),
                runtime.config().bind(),
                joined.host(),
                runtime.rules().announcePort());
    }

    private NodeStatus status(HazelcastLink joined) {
        String name = name(joined);
        if (!name.equals(answeringAs)) {
            // SENTINEL CONFIG SET announce-ip can change the name at run time.
            answeringAs = name;
            joined.answerCommands(name, server::answerConsole);
        }
        return new NodeStatus(
                name, NodeStatus.SENTINEL, System.currentTimeMillis(), pace.announce(ByteText.decode(server.info())));
    }

    @Override
    public void reported(Effect.Level level, String type, String text) {
        @Nullable HazelcastLink joined = cluster;
        if (joined == null) {
            return;
        }
        joined.publish(new SentinelEvent(
                name(joined),
                runtime.state().myId(),
                System.currentTimeMillis(),
                sign(level),
                type,
                ByteText.decode(text)));
        if (level == Effect.Level.WARNING && changeTimer < 0) {
            changeTimer = vertx.setTimer(CHANGE_DELAY_MS, _ -> {
                changeTimer = -1;
                joined.publish(status(joined));
            });
        }
    }

    private static String sign(Effect.Level level) {
        return switch (level) {
            case DEBUG -> ".";
            case VERBOSE -> "-";
            case NOTICE -> "*";
            case WARNING -> "#";
        };
    }

    void cast(Effect.CastBallot ballot) {
        @Nullable HazelcastLink joined = cluster;
        if (joined != null) {
            joined.cast(
                    new BallotCast(ByteText.decode(ballot.master()), ballot.epoch(), ballot.voter(), ballot.leader()));
        }
    }

    void announce(Effect.AnnounceSwitch news) {
        @Nullable HazelcastLink joined = cluster;
        if (joined != null) {
            joined.announce(new MasterSwitched(
                    ByteText.decode(news.master()),
                    news.epoch(),
                    news.sentinel(),
                    news.address().shown(runtime.rules()),
                    news.address().port()));
        }
    }

    Future<Void> close() {
        closed = true;
        vertx.cancelTimer(statusTimer);
        vertx.cancelTimer(changeTimer);
        @Nullable HazelcastLink joined = cluster;
        return joined == null ? Future.succeededFuture() : joined.close();
    }
}

package dev.vedette.replication.replica;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.ToReplication.Follow;
import dev.vedette.bus.local.ToReplication.TailWanted;
import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.LinkState;
import dev.vedette.net.HostPort;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.replication.replica.MasterLink.Promotion;
import dev.vedette.wire.bus.ReplicationConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a master while the node is a replica. Creates a new {@link MasterLink} for each connection attempt, with the
 * back-off from {@link ReconnectBackoff}.
 */
public final class Follower {

    private final ServerServices node;
    private final Consumer<Boolean> onLink;
    private final DataGuard guard;
    private final Map<HostPort, PreparedLink> prepared = new HashMap<>();
    private final ReconnectBackoff backoff = new ReconnectBackoff();
    private ReplicationConfig config;

    private @Nullable Follow master;
    private @Nullable MasterLink link;
    private Promotion promotion = Promotion.NONE;
    /** The offset at the last REPLCONF GETACK, until an ACK has reported it as fsynced; otherwise -1. */
    private long askedOffset = -1;

    private boolean loading;
    private long connectedMillis;
    private long pauseTimer = -1;

    /** @param onLink notified when the link to the master goes up or down */
    public Follower(ServerServices node, ReplicationConfig config, Consumer<Boolean> onLink) {
        this.node = node;
        this.config = config;
        this.onLink = onLink;
        this.guard = new DataGuard(node);
    }

    // ------------------------------------------------------------------ messages from the store

    /** Starts following this master, replacing any current link. */
    public void follow(Follow newMaster) {
        giveUpLink();
        master = newMaster;
        promotion = newMaster.failover() ? Promotion.WANTED : Promotion.NONE;
        backoff.reset();
        node.log().log(INFO, "Connecting to MASTER " + address(newMaster));
        connect();
    }

    /** See {@link dev.vedette.bus.local.ToReplication.PrepareFailover}. */
    public void prepareFailover(List<HostPort> targets) {
        prepared.values().forEach(unused -> unused.socket.close());
        prepared.clear();
        targets.forEach(this::prepare);
    }

    private void prepare(HostPort target) {
        node.log().log(INFO, "Connecting to " + target + " in preparation for FAILOVER");
        prepared.put(target, new PreparedLink(node, config, target, () -> prepare(target)));
    }

    /** Stops following, because the node is now a master. */
    public void unfollow() {
        prepareFailover(List.of());
        giveUpLink();
        master = null;
    }

    /** Closes the link for shutdown, without logging a lost connection. */
    public void close() {
        prepareFailover(List.of());
        endLink();
        master = null;
    }

    /** Closes the current link and reconnects. */
    public void drop(String reason) {
        MasterLink current = link;
        if (current != null) {
            node.log().log(DEBUG, "Dropping the link to the master: " + reason);
            current.drop(reason);
        }
    }

    /** Drops the link because the store could not apply its stream. Schedules a full sync, or else waits for {@link #follow}. */
    public void streamRejected(boolean resyncs) {
        Follow to = master;
        if (to == null) {
            return;
        }
        endLink();
        node.store().tell(new ToStore.MasterLink(to.term(), LinkState.CONNECT, node.nowMillis(), 0, 0, null));
        if (!resyncs) {
            master = null;
            return;
        }
        long pauseMillis = backoff.afterRejectedStream(node.nowMillis());
        if (pauseMillis > 0) {
            node.log().log(
                    WARNING, "The next full sync starts in " + pauseMillis / 1000 + " s; REPLICAOF starts it at once.");
        }
        reconnectIn(pauseMillis, to, "");
    }

    /** Applies new settings to future links. The current link keeps its old settings. */
    public void configure(ReplicationConfig newConfig) {
        // Check isRepeating first: the first record comparison takes milliseconds to link, which would slow startup.
        boolean mayHelp = backoff.isRepeating() && !newConfig.equals(config);
        config = newConfig;
        if (mayHelp) {
            askNow();
        }
    }

    /** Reconnects immediately if the replica is backing off after a failed or refused full sync. */
    public void askNow() {
        if (backoff.isBackingOff() && pauseTimer >= 0) {
            cancelPause();
            backoff.reset();
            connect();
        }
    }

    /** Supplies the part of the stream that a restarting master's AOF lacks. */
    public void giveTail(TailWanted wanted) {
        node.store().tell(new ToStore.Tail(wanted.clientId(), node.history().tail(wanted.replid(), wanted.offset())));
    }

    /** Replies to REPLCONF GETACK. If the AOF is behind, a second ACK follows once the offset is fsynced. */
    public void acknowledge() {
        askedOffset = node.history().offset();
        if (node.history().acknowledgeableOffset() == askedOffset) {
            sendAck();
        }
    }

    /**
     * Sends the second ACK once the AOF has fsynced the offset of the last GETACK. If only fsynced bytes
     * are acknowledged, each fsync before that one is reported too.
     */
    public void saved() {
        if (askedOffset >= 0 && node.history().savedOffset() >= askedOffset) {
            askedOffset = -1;
            sendAck();
        } else if (askedOffset >= 0 && node.history().isFsyncRequired()) {
            sendAck();
        }
    }

    /** Replies to REPLCONF CONFIRM, without waiting for the AOF. */
    public void confirm(long number) {
        MasterLink current = link;
        if (current != null) {
            current.confirm(number);
        }
    }

    private void sendAck() {
        MasterLink current = link;
        if (current != null) {
            current.acknowledge();
        }
    }

    /** Checks timeouts and sends the periodic ACK. Called once per second. */
    public void tick() {
        MasterLink current = link;
        if (current != null) {
            current.tick(config.timeoutSeconds());
        }
    }

    private void giveUpLink() {
        MasterLink current = link;
        if (current != null && current.state() == LinkState.CONNECTED) {
            logLost();
        }
        endLink();
    }

    private void endLink() {
        cancelPause();
        MasterLink current = link;
        link = null;
        if (current != null) {
            current.end();
        }
        onLink.accept(false);
    }

    private void cancelPause() {
        if (pauseTimer >= 0) {
            node.vertx().cancelTimer(pauseTimer);
            pauseTimer = -1;
        }
    }

    // ------------------------------------------------------------------ links

    /** Opens a new link. If the store is still loading an earlier link's snapshot, connects after that load instead. */
    private void connect() {
        connectedMillis = node.nowMillis();
        Follow to = master;
        if (to == null || loading) {
            return;
        }
        ServerServices services = backoff.isRepeating() ? node.with(new QuietLog(node.log())) : node;
        HostPort target = new HostPort(to.host(), to.port());
        PreparedLink opened = prepared.get(target);
        PreparedLink ready =
                promotion == Promotion.WANTED && opened != null && opened.isReady() ? prepared.remove(target) : null;
        MasterLink next = new MasterLink(services, config, to, guard, new LinkOwner(), ready);
        link = next;
        next.connect();
    }

    private final class LinkOwner implements MasterLink.Owner {
        @Override
        public void up(boolean up) {
            if (up) {
                backoff.reset();
            }
            onLink.accept(up);
        }

        @Override
        public void synced() {
            node.log().log(INFO, "MASTER <-> REPLICA sync: Finished with success");
        }

        @Override
        public void ended(MasterLink.Ending ending) {
            link = null;
            Follow to = master;
            if (to != null && promotion == Promotion.WANTED) {
                node.store().tell(new ToStore.FailoverAnswered(to.term(), false, "the connection has failed"));
            } else if (to != null) {
                connectAfter(ending, to);
            }
        }

        @Override
        public Promotion promotion() {
            return promotion;
        }

        @Override
        public void promotionEntered(Promotion next) {
            promotion = next;
        }

        @Override
        public void loadBegins() {
            loading = true;
        }

        @Override
        public void loadEnded() {
            loading = false;
            if (link == null && pauseTimer < 0) {
                connect();
            }
        }
    }

    private void connectAfter(MasterLink.Ending ending, Follow to) {
        switch (ending) {
            case MasterLink.Ending.NoLink none -> connectIn(backoff.afterNoLink());
            case MasterLink.Ending.Fenced fenced -> connectIn(backoff.afterFenced());
            case MasterLink.Ending.Lost(LinkState during, String reason) -> {
                switch (during) {
                    case CONNECTED -> {
                        logLost();
                        reconnectIn(backoff.afterLostLink(), to, "");
                    }
                    case SYNC -> {
                        node.log().log(WARNING, "I/O error trying to sync with MASTER: " + reason);
                        reconnectIn(
                                backoff.afterInterruptedTransfer(node.nowMillis() - connectedMillis),
                                to,
                                " after failure");
                    }
                    case HANDSHAKE -> {
                        node.log().log(WARNING, "Failed to read response from the server: " + reason);
                        node.log().log(WARNING, "Master did not respond to command during SYNC handshake");
                        connectIn(backoff.afterNoLink());
                    }
                    case CONNECT, CONNECTING -> connectIn(backoff.afterNoLink());
                }
            }
            case MasterLink.Ending.Silent(LinkState during) ->
                reconnectIn(
                        during == LinkState.SYNC
                                ? backoff.afterInterruptedTransfer(node.nowMillis() - connectedMillis)
                                : backoff.afterLostLink(),
                        to,
                        " after failure");
            case MasterLink.Ending.LoadFailed(String line) -> refuse(line, backoff.afterLoadFailure());
            case MasterLink.Ending.EmptyMaster(String line) -> refuse(line, backoff.afterEmptyMaster());
        }
    }

    private void logLost() {
        node.log().log(WARNING, "Connection with master lost.");
        node.log().log(INFO, "Caching the disconnected master state.");
    }

    /** Schedules a retry after a failed or refused full sync. A repeated reason is logged only at verbose level. */
    private void refuse(String line, long pauseMillis) {
        if (backoff.isNewReason(line)) {
            node.log().log(WARNING, line);
            node.log().log(
                    INFO,
                    "This replica's data is unchanged. Retrying the sync in " + pauseMillis / 1000
                            + " s, with increasing delays; run REPLICAOF to retry immediately.");
        } else {
            node.log().log(DEBUG, line);
        }
        connectIn(pauseMillis);
    }

    private void reconnectIn(long pauseMillis, Follow to, String suffix) {
        if (pauseMillis > 0) {
            connectIn(pauseMillis);
        } else {
            node.log().log(INFO, "Reconnecting to MASTER " + address(to) + suffix);
            connect();
        }
    }

    private void connectIn(long pauseMillis) {
        cancelPause();
        pauseTimer = node.vertx().setTimer(pauseMillis, id -> {
            pauseTimer = -1;
            Follow to = master;
            if (link == null && to != null) {
                node.log().log(backoff.isRepeating() ? DEBUG : INFO, "Connecting to MASTER " + address(to));
                connect();
            }
        });
    }

    private static String address(Follow master) {
        return master.host() + ":" + master.port();
    }
}

package dev.vedette.replication.primary;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.bus.local.ToReplication.MemoryShort;
import dev.vedette.bus.local.ToReplication.ReplicaLink;
import dev.vedette.bus.local.ToReplication.SnapshotChunk;
import dev.vedette.bus.local.ToReplication.SnapshotDone;
import dev.vedette.bus.local.ToStore;
import dev.vedette.net.VertxInternals;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.replication.backlog.ReplicationHistory;
import dev.vedette.replication.node.ServerServices;
import dev.vedette.wire.bus.ReplicationConfig;
import io.netty.channel.ChannelOption;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Locale;

/**
 * Serves this node's replicas, whether the node is a master or itself a replica. Handles PSYNC and acknowledgements,
 * and disconnects replicas that time out.
 *
 * <p>{@link FullSyncs} transfers the dataset, {@link StreamSender} sends the stream, and {@link BacklogKeeper} trims
 * the backlog. {@link Compatibility} refuses replicas that are too old for the data.
 */
public final class Primary {

    private static final Buffer PING = Buffer.buffer("*1\r\n$4\r\nPING\r\n");

    private final ServerServices node;
    private final Replicas replicas;
    private final BacklogKeeper backlogs;
    private final StreamSender stream;
    private final FullSyncs fullSyncs;
    private final Compatibility compatibility;
    private ReplicationConfig config;

    private boolean following;
    private boolean masterLinkUp;
    private boolean closing;
    /** Starts at 1 so that the first PING is sent a full period after startup, as in Redis. */
    private long seconds = 1;

    private long fullCount;
    private long partialOk;
    private long partialErr;

    private Primary(
            ServerServices node,
            ReplicationConfig config,
            Replicas replicas,
            BacklogKeeper backlogs,
            StreamSender stream,
            FullSyncs fullSyncs,
            Compatibility compatibility) {
        this.node = node;
        this.config = config;
        this.replicas = replicas;
        this.backlogs = backlogs;
        this.stream = stream;
        this.fullSyncs = fullSyncs;
        this.compatibility = compatibility;
    }

    /** Creates a primary with no replicas. */
    public static Primary create(ServerServices node, ReplicationConfig config) {
        Replicas replicas = new Replicas(node);
        BacklogKeeper backlogs = new BacklogKeeper(node, replicas, config);
        Compatibility compatibility = new Compatibility(node, replicas, config);
        StreamSender stream = new StreamSender(node, replicas, compatibility, config);
        FullSyncs fullSyncs = new FullSyncs(node, replicas, backlogs, config, stream::send);
        replicas.onGone((replica, before) -> {
            if (before.hasData() && replica.ackOffset > 0) {
                backlogs.left(replica);
            }
            fullSyncs.gone(replica);
            backlogs.trim();
        });
        return new Primary(node, config, replicas, backlogs, stream, fullSyncs, compatibility);
    }

    // ------------------------------------------------------------------ PSYNC

    /** Takes over a client connection that sent PSYNC or SYNC, and starts a partial or full sync. */
    public void attach(ReplicaLink link) {
        ServedReplica replica = new ServedReplica(link, node.context(), node.traffic(), node.nowMillis());
        listen(replica);
        compatibility.beforeSync(replica, () -> admit(replica));
    }

    private void admit(ServedReplica replica) {
        ReplicaLink link = replica.link;
        if (closing) {
            replicas.refuse(replica, "-ERR shutting down\r\n");
            return;
        }
        if (following && !masterLinkUp) {
            replicas.refuse(replica, "-NOMASTERLINK Can't SYNC while not connected with my master\r\n");
            return;
        }
        node.log().log(INFO, "Replica " + replica.name + " asks for synchronization");
        backlogs.returned(replica);
        if (config.disableTcpNodelay() && !link.counted()) {
            VertxInternals.channel(replica.socket()).config().setOption(ChannelOption.TCP_NODELAY, false);
        }
        if (!link.bareSync()) {
            if (compatibility.mayContinue(replica) && continues(replica)) {
                return;
            }
            if (!link.replid().startsWith("?")) {
                partialErr++;
            }
        }
        if (compatibility.refusesFullSync(replica)) {
            return;
        }
        fullCount++;
        reportCounts();
        replicas.add(replica);
        read(replica, link.unread());
        fullSyncs.assignSnapshot(replica);
    }

    /** Tries a partial resync. Returns false if a full sync is needed. */
    private boolean continues(ServedReplica replica) {
        ReplicaLink link = replica.link;
        StreamIdentity mine = node.history().identityFor(link.replid());
        Backlog backlog = node.history().backlog();
        PsyncVerdict verdict = PsyncVerdict.of(mine, backlog, link.replid(), link.offset());
        switch (verdict) {
            case FULL_ASKED_FOR -> node.log().log(INFO, "Full resync requested by replica " + replica.name);
            case FULL_OTHER_HISTORY ->
                node.log().log(
                        INFO,
                        "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '"
                                + link.replid() + "', my replication IDs are '" + mine.replid() + "' and '"
                                + mine.replid2() + "')");
            case FULL_BEYOND_SECOND ->
                node.log().log(
                        INFO,
                        "Partial resynchronization not accepted: Requested offset for second ID was " + link.offset()
                                + ", but I can reply up to " + mine.secondOffset());
            case FULL_NOT_IN_BACKLOG -> {
                node.log().log(
                        INFO,
                        "Unable to partial resync with replica " + replica.name
                                + " for lack of backlog (Replica request was: " + link.offset() + ").");
                if (link.offset() > mine.offset()) {
                    node.log().log(
                            WARNING,
                            "Warning: replica " + replica.name
                                    + " tried to PSYNC with an offset that is greater than the master replication offset.");
                }
            }
            case CONTINUE -> {
                if (backlog == null) {
                    throw new IllegalStateException("a partial resynchronization without a backlog");
                }
                replica.enter(ServedReplica.State.ONLINE);
                replica.ackMillis = node.nowMillis();
                replica.cursor = backlog.cursorAt(link.offset() - 1);
                replicas.add(replica);
                partialOk++;
                reportCounts();
                replicas.send(replica, link.psync2() ? "+CONTINUE " + mine.replid() + "\r\n" : "+CONTINUE\r\n");
                node.log().log(
                        INFO,
                        "Partial resynchronization request from " + replica.name + " accepted. Sending "
                                + (backlog.end() - link.offset() + 1) + " bytes of backlog starting from offset "
                                + link.offset() + ".");
                read(replica, link.unread());
                stream.send(replica);
                return true;
            }
        }
        return false;
    }

    private void reportCounts() {
        node.store().tell(new ToStore.SyncCounts(fullCount, partialOk, partialErr));
    }

    // ------------------------------------------------------------------ messages from the store

    /** Handles a chunk of a diskless snapshot. */
    public void chunk(SnapshotChunk chunk) {
        fullSyncs.chunk(chunk);
    }

    /** Handles the completion or failure of a snapshot. */
    public void done(SnapshotDone done) {
        fullSyncs.done(done);
    }

    /**
     * Sends new stream bytes to the replicas after {@link ReplicationHistory#append}.
     *
     * @param joins false if the stream has a gap, which disconnects all replicas
     */
    public void grown(boolean joins) {
        if (!joins) {
            node.log().log(WARNING, "The replication stream has a gap; disconnecting all replicas so that they resync");
            backlogs.forgetDeparted();
            dropAll();
        }
        if (following) {
            node.history().shared(node.history().offset()); // these bytes came from the master
        }
        stream.sendToAll();
        backlogs.trim();
    }

    /**
     * Handles a change of replication ID (see {@link ReplicationHistory#changed}).
     *
     * @param continues true if the new ID continues the old history; if false, replicas that already have a stream
     *     position are disconnected
     * @param dropReplicas true to disconnect all replicas, so that they send PSYNC again
     */
    public void historyChanged(boolean continues, boolean dropReplicas) {
        for (ServedReplica replica : replicas.copy()) {
            if (dropReplicas || (!continues && replica.cursor != null)) {
                replicas.close(replica);
            }
        }
        if (!continues) {
            backlogs.forgetDeparted();
        }
        backlogs.report();
    }

    /** See {@link dev.vedette.bus.local.ToReplication.RequestConfirmation}. */
    public void requestConfirmation(long number) {
        stream.requestConfirmation(number);
    }

    /** See {@link dev.vedette.bus.local.ToReplication.Committed}. */
    public void committed(long offset) {
        stream.committed(offset);
    }

    /** See {@link dev.vedette.bus.local.ToReplication.RetainBacklog}. */
    public void retainBacklog(boolean all) {
        backlogs.retainAll(all);
    }

    /** Disconnects all replicas. */
    public void dropAll() {
        replicas.closeAll();
    }

    /** Sets whether this node is itself a replica. */
    public void role(boolean nowFollowing) {
        if (following && !nowFollowing) {
            replicas.restartBacklogTtl();
        }
        following = nowFollowing;
        stream.committed(0);
        replicas.copy().stream().filter(replica -> replica.link.committedOnly()).forEach(replicas::close);
        masterLinkUp = false;
        backlogs.role(nowFollowing);
        fullSyncs.role(nowFollowing);
    }

    /** Sets whether the link to this node's own master is up. */
    public void masterLink(boolean up) {
        masterLinkUp = up;
    }

    /** See {@link dev.vedette.bus.local.ToReplication.LagLimit}. */
    public void setLagLimit(long bytes) {
        stream.setLagLimit(bytes);
    }

    /** Disconnects the replicas that are too far behind, and frees the stream that no other replica needs. */
    public void shrinkBacklog(MemoryShort shortage) {
        boolean disconnected = stream.disconnectLagging(shortage.lagBytesMax(), shortage.exhausted());
        if (disconnected || shortage.exhausted()) {
            backlogs.trimTo(shortage.lagBytesMax());
        }
    }

    /** Applies new settings. */
    public void configure(ReplicationConfig newConfig) {
        config = newConfig;
        stream.configure(newConfig);
        compatibility.configure(newConfig);
        backlogs.configure(newConfig);
        fullSyncs.configure(newConfig);
    }

    /** Sends the rest of the backlog to each replica and then disconnects it. Called at shutdown. */
    public void close() {
        closing = true;
        replicas.closing();
        for (ServedReplica replica : replicas.copy()) {
            stream.queueAll(replica);
            replica.write("", node.nowMillis()).onComplete(sent -> replicas.close(replica));
        }
    }

    // ------------------------------------------------------------------ commands from replicas

    private void listen(ServedReplica replica) {
        replica.socket()
                .handler(bytes -> node.context().runOnContext(hop -> read(replica, bytes)))
                .exceptionHandler(failure -> node.context().runOnContext(hop -> replicas.close(replica)))
                .closeHandler(closed -> node.context().runOnContext(hop -> replicas.gone(replica)))
                .resume();
    }

    private void read(ServedReplica replica, Buffer bytes) {
        if (replica.isGone() || bytes.length() == 0) {
            return;
        }
        switch (replica.input.feed(bytes)) {
            case ReplicaInput.Read.Broken broken -> {
                node.log().log(DEBUG, "Protocol error (" + broken.why() + ") from client: replica " + replica.name);
                replicas.close(replica);
            }
            case ReplicaInput.Read.Commands read -> {
                for (List<String> command : read.commands()) {
                    if (!replica.isGone()) {
                        handleCommand(replica, command);
                    }
                }
                if (read.commands().isEmpty() && replica.state().hasData()) {
                    replica.ackMillis = node.nowMillis(); // a bare newline is a keepalive
                }
            }
        }
    }

    private void handleCommand(ServedReplica replica, List<String> words) {
        String name = words.get(0).toLowerCase(Locale.ROOT);
        if (name.equals("replconf") && words.size() >= 3) {
            String option = words.get(1).toLowerCase(Locale.ROOT);
            if (option.equals("ack")) {
                acknowledged(replica, words);
                return;
            }
            if (option.equals("confirm")) {
                confirmed(replica, words.get(2));
                return;
            }
            if (option.equals("getack")) {
                return;
            }
        }
        node.store().tell(new ToStore.ReplicaSaid(replica.link.clientId(), words));
    }

    /** Handles {@code REPLCONF ACK offset [FACK offset [PROMOTABLE]]}. Replicas with an AOF add FACK with their fsynced offset. */
    private void acknowledged(ServedReplica replica, List<String> words) {
        try {
            replica.ackOffset = Math.max(replica.ackOffset, Long.parseLong(words.get(2)));
            boolean saves = words.size() > 4 && words.get(3).equalsIgnoreCase("fack");
            replica.savedOffset = saves ? Long.parseLong(words.get(4)) : -1;
            replica.promotable = saves && words.size() > 5 && words.get(5).equalsIgnoreCase("promotable");
        } catch (NumberFormatException e) {
            return; // like Redis, ignore a non-numeric offset
        }
        if (replica.state().hasData()) {
            node.history().shared(replica.ackOffset);
        }
        replica.ackMillis = node.nowMillis();
        if (replica.state() == ServedReplica.State.WAIT_ACK) {
            replica.enter(ServedReplica.State.ONLINE);
            stream.send(replica);
        }
        replicas.report(replica);
    }

    private void confirmed(ServedReplica replica, String number) {
        try {
            replica.confirmations.replied(Long.parseLong(number));
        } catch (NumberFormatException e) {
            return;
        }
        replicas.report(replica);
    }

    // ------------------------------------------------------------------ periodic tasks

    /** Sends PINGs and keepalives, checks timeouts and limits, and trims the backlog. Called once per second. */
    public void tick() {
        long now = node.nowMillis();
        boolean pings = !replicas.all().isEmpty() && !following && !closing;
        // The PINGs date the stream, so they show a reader that it has missed nothing.
        boolean due = seconds % Math.max(1, config.pingPeriodSeconds()) == 0
                || replicas.all().stream().anyMatch(replica -> replica.link.committedOnly());
        if (pings && due) {
            node.store().tell(new ToStore.AppendToStream(PING.copy()));
        }
        seconds++;
        for (ServedReplica replica : replicas.copy()) {
            // Send no keepalive newline during a diskless transfer, where it would corrupt the RDB data.
            if (replica.state() == ServedReplica.State.WAIT_START || replica.state() == ServedReplica.State.WAIT_FILE) {
                replicas.send(replica, "\n");
            }
            dropIfTimedOut(replica, now);
        }
        stream.enforceLimits();
        backlogs.trim();
        for (ServedReplica replica : replicas.all()) {
            if (replica.state().hasData() || replica.link.counted()) {
                replicas.report(replica);
            }
        }
        backlogs.tick(!fullSyncs.isOpening());
        fullSyncs.startIfDue();
    }

    private void dropIfTimedOut(ServedReplica replica, long now) {
        long timeoutMillis = config.timeoutSeconds() * 1000L;
        switch (replica.state()) {
            case ONLINE, WAIT_ACK -> {
                if (!replica.link.bareSync() && now - replica.ackMillis > timeoutMillis) {
                    node.log().log(WARNING, "Disconnecting timedout replica (streaming sync): " + replica.name);
                    replicas.close(replica);
                }
            }
            case STREAMED -> {
                // A replica that stops reading blocks a diskless snapshot. A file transfer blocks nothing else.
                if (replica.unsentBytes() > 0 && now - replica.lastSentMillis() > timeoutMillis) {
                    node.log().log(WARNING, "Disconnecting timedout replica (full sync): " + replica.name);
                    replicas.close(replica);
                }
            }
            case WAIT_START, WAIT_FILE, SEND_FILE, GONE -> {}
        }
    }
}

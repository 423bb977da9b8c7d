package dev.vedette.consensus;

import dev.vedette.controller.Voter;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/** The sending half of the Ratis transport. Ratis calls it on its own threads, which block until the reply arrives. */
final class CarrierRpc implements RaftServerRpc, ServerFactory {

    private static final long RETRY_SNAPSHOT_MS = 100;
    private static final long CHECK_PERIOD_MS = 50;

    /** Sends a {@link PolledRequest} from any thread, and returns the payload of its reply. */
    interface Sender {
        CompletableFuture<Buffer> send(Voter to, Envelope.Kind kind, Buffer payload, long timeoutMs, Runnable alive);
    }

    /** This voter in the role of a candidate. */
    interface Candidate {
        boolean isCandidateIn(long term);

        /** Blocks until its vote for itself is durable. */
        void syncVote() throws IOException;
    }

    private final Sender sender;
    private final ElectionTimeout timeout;
    private final ElectionGuard guard;
    private final Candidate self;
    private final Set<RaftPeerId> lastSentHeartbeat = ConcurrentHashMap.newKeySet();
    private final Map<RaftPeerId, Voter> peers = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean open;

    CarrierRpc(Sender sender, ElectionTimeout timeout, ElectionGuard guard, Candidate self) {
        this.timeout = timeout;
        this.guard = guard;
        this.self = self;
        this.sender = sender;
    }

    /** Lets requests through. Until then the voter has no effect on its peers. */
    void open() {
        open = true;
    }

    /** Makes the leader send its commit index now, so that followers need not wait for the next heartbeat. */
    void announceCommit() {
        appenders.values().removeIf(appender -> !appender.getServer().getInfo().isLeader());
        lastSentHeartbeat.retainAll(appenders.keySet());
        appenders.forEach((id, appender) -> {
            // A triggered heartbeat precedes waiting entries. With slow round trips, they would never be sent.
            if (!lastSentHeartbeat.contains(id) || !hasEntriesToSend(appender)) {
                appender.triggerHeartbeat();
            }
        });
    }

    /** Unlike {@link LogAppender#hasAppendEntries}, this takes no lock, so the event loop may call it. */
    private static boolean hasEntriesToSend(LogAppender appender) {
        return appender.getFollower().getNextIndex() <= appender.getRaftLog().getFlushIndex();
    }

    /** Returns the milliseconds since this leader last received a reply from the voter. */
    long sinceLastReplyMs(String voterId) {
        LogAppender appender = appenders.get(RaftPeerId.valueOf(voterId));
        return appender == null
                ? 0
                : appender.getFollower().getLastRpcResponseTime().elapsedTimeMs();
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        LogAppender appender = ServerFactory.super.newLogAppender(server, state, follower);
        appenders.put(follower.getId(), appender);
        return appender;
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        long term = request.getCandidateTerm();
        if (request.getPreVote()) {
            guard.mayCampaignAfter(term);
            if (guard.isBusy()) {
                throw new IOException("a leader or a candidate is waiting for this voter");
            }
        }
        CompletableFuture<Buffer> reply =
                send(Envelope.Kind.REQUEST_VOTE, request.getServerRequest(), request, () -> {});
        if (!request.getPreVote()) {
            self.syncVote();
        }
        // Ratis does not reply to the winner until its own election has ended.
        return RequestVoteReplyProto.parseFrom(await(reply, () -> self.isCandidateIn(term)));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        RaftPeerId follower = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
        if (request.getEntriesCount() == 0) {
            lastSentHeartbeat.add(follower);
        } else {
            lastSentHeartbeat.remove(follower);
        }
        return AppendEntriesReplyProto.parseFrom(
                call(Envelope.Kind.APPEND_ENTRIES, request.getServerRequest(), request));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        try {
            return InstallSnapshotReplyProto.parseFrom(
                    call(Envelope.Kind.INSTALL_SNAPSHOT, request.getServerRequest(), request));
        } catch (IOException failure) {
            // Ratis retries a snapshot without a delay, and would spin while the voter is down.
            try {
                var _ = closed.await(RETRY_SNAPSHOT_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            throw failure;
        }
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                call(Envelope.Kind.START_ELECTION, request.getServerRequest(), request));
    }

    /** Sends a leader's request. A follower that is waiting for its disk still counts towards the leader's majority. */
    private byte[] call(Envelope.Kind kind, RaftRpcRequestProto header, MessageLite request) throws IOException {
        RaftPeerId follower = RaftPeerId.valueOf(header.getReplyId());
        LogAppender appender = appenders.get(follower);
        Runnable alive = () -> {
            timeout.heartbeat(follower.toString());
            if (appender != null) {
                appender.getFollower().updateLastRpcResponseTime();
            }
        };
        byte[] reply = await(send(kind, header, request, alive), () -> true);
        alive.run();
        return reply;
    }

    private CompletableFuture<Buffer> send(
            Envelope.Kind kind, RaftRpcRequestProto header, MessageLite request, Runnable alive) throws IOException {
        Voter to = peers.get(RaftPeerId.valueOf(header.getReplyId()));
        if (!open || to == null) {
            throw new IOException("not connected");
        }
        long timeoutMs = timeout.millis() * (kind == Envelope.Kind.INSTALL_SNAPSHOT ? 10 : 2);
        return sender.send(to, kind, Buffer.buffer(request.toByteArray()), timeoutMs, alive);
    }

    private byte[] await(CompletableFuture<Buffer> reply, BooleanSupplier needed) throws IOException {

        try {
            for (long waitedMs = 0; ; waitedMs += CHECK_PERIOD_MS) {
                try {
                    return reply.get(CHECK_PERIOD_MS, TimeUnit.MILLISECONDS).getBytes();
                } catch (TimeoutException pending) {
                    if (!open || !needed.getAsBoolean() || waitedMs > PolledRequest.LIMIT_MS) {
                        throw pending;
                    }
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException | TimeoutException failure) {
            // A plain IOException makes Ratis retry. An InterruptedIOException would stop its log appender.
            throw new IOException("the request failed", failure);
        }
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> added) {
        added.forEach(peer -> peers.put(peer.getId(), RaftReplica.voter(peer)));
    }

    @Override
    public void close() {
        open = false;
        closed.countDown();
    }

    @Override
    public void start() {}

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    @Override
    public @Nullable InetSocketAddress getInetSocketAddress() {
        return null;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        return this;
    }

    @Override
    public RpcType getRpcType() {
        return new CarrierRpcType();
    }
}

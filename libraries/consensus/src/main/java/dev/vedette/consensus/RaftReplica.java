package dev.vedette.consensus;

import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.file.FileErrors;
import dev.vedette.file.Fsync;
import dev.vedette.file.PrivateFiles;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/** One running Ratis server. Thread-safe. Methods block unless they only return state. */
final class RaftReplica implements CarrierRpc.Candidate {
    final CarrierRpc transport;

    final ElectionTimeout timeout;
    private final ElectionGuard guard;
    private final Path groupDirectory;

    private final RaftGroupId group;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final MapStateMachine machine;
    private final AcknowledgedIndex acknowledged;
    private final MembershipFile membershipFile;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Object logUpdates = new Object();

    /**
     * Starts Ratis. It sends nothing until {@link CarrierRpc#open}.
     *
     * @param fresh true to create the group's directory, false to verify and reopen it
     * @param changed called on any thread when the map or the status may have changed
     */
    RaftReplica(
            Path directory,
            String selfId,
            Founding founding,
            boolean fresh,
            long electionTimeoutMs,
            CarrierRpc.Sender sender,
            DirectorySync.Call fsync,
            Runnable changed)
            throws IOException {
        RatisSettings.silenceLogging();
        String groupId = founding.groupId();
        groupDirectory = directory.resolve(groupId);
        if (fresh) {
            AcknowledgedIndex.create(RaftFiles.acknowledgedIndex(PrivateFiles.createDirectories(groupDirectory)));
        } else {
            RaftFiles.verify(groupDirectory);
        }
        LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        timeout = new ElectionTimeout(electionTimeoutMs, clockMs);
        guard = new ElectionGuard(timeout, clockMs);
        acknowledged = new AcknowledgedIndex(RaftFiles.acknowledgedIndex(groupDirectory));
        transport = new CarrierRpc(sender, timeout, guard, this);
        membershipFile = new MembershipFile(groupDirectory);
        machine = new MapStateMachine(founding.map(), groupDirectory, membershipFile, fsync, this::committed, changed);
        // A voter that is added later starts without a membership, so it cannot campaign before the leader sends one.
        boolean founder = founding.voters().containsKey(selfId);
        group = RaftGroupId.valueOf(UUID.fromString(groupId));
        RaftGroup members = RaftGroup.valueOf(group, founder ? peers(Voter.of(founding)) : List.of());
        boolean alone = fresh && members.getPeers().size() == 1;
        server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(selfId))
                .setGroup(members)
                .setOption(StartupOption.RECOVER)
                .setStateMachine(machine)
                .setProperties(RatisSettings.properties(directory, electionTimeoutMs, alone))
                .setParameters(CarrierRpcType.parameters(transport))
                .build();
        try {
            server.start();
            division = server.getDivision(group);
            // A campaign ends sooner if its requests fail, so only voters that are working on a vote prolong it.
            RatisTimeouts.install(
                    division,
                    () -> isCampaigning() ? Math.max(ElectionGuard.CAMPAIGN_MS, timeout.millis()) : timeout.millis(),
                    alone);
            machine.directory().sync();
            PrivateFiles.restrict(groupDirectory);
            Fsync.path(groupDirectory);
        } catch (IOException | RuntimeException failure) {
            server.close();
            acknowledged.close();
            throw new IOException(rootMessage(failure), failure);
        }
    }

    private boolean isCampaigning() {
        return division.getInfo().isCandidate()
                && guard.isCampaign(division.getInfo().getCurrentTerm());
    }

    @Override
    public boolean isCandidateIn(long term) {
        return division.getInfo().isCandidate() && division.getInfo().getCurrentTerm() == term;
    }

    @Override
    public void syncVote() throws IOException {
        machine.requireWorking();
        machine.directory().syncVote();
    }

    private void committed(long index) throws IOException {
        acknowledged.raise(index);
        transport.announceCommit();
    }

    ClusterMap map() {
        return machine.map();
    }

    /** Returns false once Ratis has stopped itself: after an error, or because the group does not list this voter. */
    boolean isRunning() {
        return machine.failure() == null && division.getInfo().isAlive();
    }

    /** Returns the error that stopped Ratis, or null. */
    @Nullable
    String failure() {
        Throwable cause = machine.failure();
        return cause == null ? null : rootMessage(cause);
    }

    private static String rootMessage(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException io) {
                return FileErrors.describe(io);
            }
        }
        return failure.toString();
    }

    VoterStatus status() {
        DivisionInfo info = division.getInfo();
        boolean leads = info.isLeader() && info.isLeaderReady();
        String leaderId = String.valueOf(info.getLeaderId());
        List<Voter> voters = voters();
        Voter leader = null;
        Map<String, Long> unresponsive = new HashMap<>();
        for (Voter voter : voters) {
            if (voter.id().equals(leaderId)) {
                leader = voter;
            } else if (leads && transport.sinceLastReplyMs(voter.id()) > 2 * timeout.millis()) {
                unresponsive.put(voter.id(), transport.sinceLastReplyMs(voter.id()));
            }
        }
        VoterStatus.Role role = leads ? VoterStatus.Role.LEADER : VoterStatus.Role.FOLLOWER;
        return new VoterStatus(role, leader, info.getCurrentTerm(), voters, Map.copyOf(unresponsive), null);
    }

    /** Returns false until the last membership change is committed. */
    boolean membershipIsStable() {
        RaftConfiguration membership = division.getRaftConf();
        return membership.getPreviousPeers().isEmpty()
                && membership.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
    }

    private List<Voter> voters() {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftReplica::voter)
                .sorted(Comparator.comparing(Voter::id))
                .toList();
    }

    /** Handles a request from another voter's {@link CarrierRpc}. */
    Buffer handle(Envelope.Kind kind, Buffer payload) throws IOException {
        machine.requireWorking();
        byte[] bytes = payload.getBytes();
        if (kind == Envelope.Kind.REQUEST_VOTE
                && RequestVoteRequestProto.parseFrom(bytes).getPreVote()) {
            if (guard.isBusy() || isCampaigning()) {
                throw new ConsensusException("this voter is busy with an election or an append");
            }
            return dispatch(kind, bytes);
        }
        return guard.whileBusy(() -> {
            Buffer reply = dispatch(kind, bytes);
            syncVote();
            return reply;
        });
    }

    private Buffer dispatch(Envelope.Kind kind, byte[] bytes) throws IOException {
        MessageLite reply = switch (kind) {
            case REQUEST_VOTE -> server.requestVote(RequestVoteRequestProto.parseFrom(bytes));
            case APPEND_ENTRIES -> append(AppendEntriesRequestProto.parseFrom(bytes));
            case INSTALL_SNAPSHOT -> install(InstallSnapshotRequestProto.parseFrom(bytes));
            case START_ELECTION -> {
                guard.mayCampaignAfter(division.getInfo().getCurrentTerm());
                yield server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(bytes));
            }
            default -> throw new IllegalArgumentException("not a Ratis request: " + kind);
        };
        return Buffer.buffer(reply.toByteArray());
    }

    private MessageLite install(InstallSnapshotRequestProto request) throws IOException {
        synchronized (logUpdates) {
            try {
                // Ratis writes it after the snapshot, which a failure in between would leave with an outdated
                // membership.
                if (request.hasLastRaftConfigurationLogEntryProto()
                        && request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
                    membershipFile.write(request.getLastRaftConfigurationLogEntryProto());
                }
                MessageLite installed = server.installSnapshot(request);
                ReceivedSnapshot.settle(groupDirectory);
                machine.directory().sync();
                return installed;
            } catch (IOException unsaved) {
                throw machine.fail(unsaved);
            } catch (UncheckedIOException unsaved) {
                throw machine.fail(new IOException(rootMessage(unsaved), unsaved));
            }
        }
    }

    /** Appends one request at a time, as Ratis's own transports do; a carrier may deliver duplicates concurrently. */
    private AppendEntriesReplyProto append(AppendEntriesRequestProto request) throws IOException {
        synchronized (logUpdates) {
            machine.requireWorking();
            checkForRollback(request);
            int count = request.getEntriesCount();
            if (count > 0 && request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
                acknowledged.lower(Math.max(
                        request.getEntries(0).getIndex() - 1,
                        division.getRaftLog().getLastCommittedIndex()));
            }
            AppendEntriesReplyProto reply = machine.await(server.appendEntriesAsync(request));
            machine.syncTruncation();
            if (count > 0 && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                acknowledged.raise(request.getEntries(count - 1).getIndex());
            }
            // After a batch that starts at index 0, Ratis can report a commit index one past the end of the log.
            // The leader would send that index back, and checkForRollback would stop a healthy voter.
            long committed =
                    Math.min(reply.getFollowerCommit(), division.getRaftLog().getLastCommittedIndex());
            return reply.toBuilder().setFollowerCommit(committed).build();
        }
    }

    /** The leader remembers how far this voter had committed. A shorter log has been rolled back, and counts as damaged at the restart. */
    private void checkForRollback(AppendEntriesRequestProto request) throws IOException {
        long last = Math.max(
                division.getRaftLog().getNextIndex() - 1, division.getRaftLog().getSnapshotIndex());
        for (var known : request.getCommitInfosList()) {
            if (known.getServer().getId().equals(server.getId().toByteString()) && known.getCommitIndex() > last) {
                acknowledged.raise(known.getCommitIndex());
                throw machine.fail(new IOException("its files have been rolled back"));
            }
        }
    }

    /** Appends a change to this leader's log. Returns the encoded {@link Verdict} once it is committed. */
    CompletableFuture<Buffer> propose(Buffer change) throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(ByteString.copyFrom(change.getBytes())))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        return server.submitClientRequestAsync(request)
                .thenApply(reply ->
                        Buffer.buffer(succeeded(reply).getMessage().getContent().toByteArray()));
    }

    /** Adds and removes at most one voter each, in one joint-consensus change. A new voter first catches up. */
    CompletableFuture<Buffer> changeVoters(@Nullable Voter add, @Nullable String removeId) throws IOException {
        List<Voter> current = voters();
        List<Voter> wanted = new ArrayList<>(current);
        wanted.removeIf(voter -> voter.id().equals(removeId));
        if (add != null && wanted.stream().noneMatch(voter -> voter.id().equals(add.id()))) {
            wanted.add(add);
        }
        if (wanted.isEmpty()) {
            throw new ConsensusException("the last voter cannot be removed");
        }
        if (server.getId().toString().equals(removeId) && current.size() > 1) {
            return handOver();
        }
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(peers(current))
                .setServersInNewConf(peers(wanted))
                .build();
        var request =
                new SetConfigurationRequest(clientId, server.getId(), group, callIds.incrementAndGet(), arguments);
        return server.setConfigurationAsync(request)
                .thenApply(RaftReplica::succeeded)
                .thenApply(_ -> Buffer.buffer());
    }

    /**
     * Makes another voter the leader, and then fails, so that the request is sent there. A leader that removes itself closes Ratis while it holds the lock
     * that concurrent requests wait for, which deadlocks.
     */
    private CompletableFuture<Buffer> handOver() throws IOException {
        return transferLeadership(lastToReply()).handle((_, _) -> {
            throw new ConsensusException("it must hand over its leadership first");
        });
    }

    /** Returns the id of the other voter that has replied last to this leader. */
    String lastToReply() {
        return voters().stream()
                .map(Voter::id)
                .filter(id -> !id.equals(server.getId().toString()))
                .min(Comparator.comparingLong(transport::sinceLastReplyMs))
                .orElseThrow(() -> new ConsensusException("there is no other voter"));
    }

    /** Starts an election as if the leader of this term had passed its leadership to this voter. Ratis ignores that in any other term. */
    void campaign(long term) throws IOException {
        RaftPeerId leader = division.getInfo().getLeaderId();
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (leader != null && last != null && last.getTerm() == term) {
            var request = StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(leader.toByteString())
                            .setReplyId(server.getId().toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                    .setLeaderLastEntry(last.toProto());
            var _ = handle(
                    Envelope.Kind.START_ELECTION, Buffer.buffer(request.build().toByteArray()));
        }
    }

    /** Makes another voter the leader, without an election timeout. */
    CompletableFuture<Buffer> transferLeadership(String successor) throws IOException {
        RaftPeerId next = RaftPeerId.valueOf(successor);
        var request = new TransferLeadershipRequest(
                clientId, server.getId(), group, callIds.incrementAndGet(), next, 2 * timeout.millis());
        return server.transferLeadershipAsync(request).thenApply(reply -> {
            succeeded(reply);
            return Buffer.buffer();
        });
    }

    private static RaftClientReply succeeded(RaftClientReply reply) {
        if (reply.isSuccess()) {
            return reply;
        }
        throw new ConsensusException(
                reply.getNotLeaderException() != null
                        ? "it is no longer the leader"
                        : String.valueOf(reply.getException()));
    }

    void close() throws IOException {
        transport.close();
        try (acknowledged) {
            server.close();
        }
    }

    private static List<RaftPeer> peers(List<Voter> voters) {
        return voters.stream()
                .map(voter -> RaftPeer.newBuilder()
                        .setId(voter.id())
                        .setAddress(voter.address())
                        .build())
                .toList();
    }

    static Voter voter(RaftPeer peer) {
        return new Voter(peer.getId().toString(), peer.getAddress());
    }
}

package dev.vedette.consensus;

import static dev.vedette.consensus.TestGroup.addSlot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Disk;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapRules;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.MD5FileUtil;

/** A real voter whose peers are a script. The script makes it write each of its files, without a timer or an election. */
final class ScriptedFollower extends ScriptedVoter {

    private static final long NEVER_MS = 3_600_000;

    private final Path directory;
    private final Founding founding = new Founding(Map.of("a", "a", "b", "b", ID, ID), TestGroup.firstMap("cluster"));
    private boolean votedForA;
    private int acknowledgedVoters = 3;

    ScriptedFollower(Path directory) throws IOException {
        super(directory, NEVER_MS);
        this.directory = directory;
    }

    @Override
    List<Disk.Task> script() {
        return List.of(
                () -> lifecycle.enter(founding, ID),
                () -> {
                    assertTrue(grantsVote("a", 1));
                    votedForA = true;
                },
                () -> append(1, at(0, 0), 0, membership(1, 0, "a", "b"), change(1, 1, 0)),
                () -> append(2, at(1, 1), 1, membership(2, 2, "a", "b", "c"), change(2, 3, 1)),
                this::restart, // takes a snapshot and closes the log segment
                () -> install(at(2, 10), 2, membership(2, 9, "a", "b", "c", "d")),
                () -> send(2, at(2, 10), 10, change(2, 11, 3), change(2, 12, 100)),
                () -> send(3, at(2, 12), 10, change(3, 13, 101)),
                () -> append(4, at(2, 11), 4, change(4, 12, 4))); // truncates a closed segment
    }

    Path file(String name) {
        return directory.resolve(founding.groupId()).resolve(name);
    }

    /** Also asserts that the voter remembers its vote and the memberships that it has acknowledged. */
    @Override
    void assertPromisesKept() throws IOException {
        super.assertPromisesKept();
        if (votedForA) {
            assertFalse(grantsVote("b", 1), "a second vote in term 1");
            assertTrue(replica().status().voters().size() >= acknowledgedVoters, "an older membership");
        }
    }

    boolean grantsVote(String candidate, long term) throws IOException {
        var request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(at(term, 100));
        return RequestVoteReplyProto.parseFrom(send(Envelope.Kind.REQUEST_VOTE, request.build()))
                .getServerReply()
                .getSuccess();
    }

    /** Sends entries that are committed, and waits until they are applied. */
    private void append(long term, TermIndexProto previous, int lastSlot, LogEntryProto... entries) throws IOException {
        send(term, previous, entries[entries.length - 1].getIndex(), entries);
        awaitMap(lastSlot);
    }

    private void send(long term, TermIndexProto previous, long committed, LogEntryProto... entries) throws IOException {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header("a"))
                .setLeaderTerm(term)
                .addAllEntries(List.of(entries))
                .setLeaderCommit(committed);
        if (previous.getTerm() > 0) {
            request.setPreviousLog(previous);
        }
        var reply = AppendEntriesReplyProto.parseFrom(send(Envelope.Kind.APPEND_ENTRIES, request.build()));
        // After a restart, the voter's own snapshot may cover the entries.
        assertEquals(entries[entries.length - 1].getIndex() + 1, reply.getNextIndex(), reply::toString);
        acknowledge(entries[0]);
    }

    private void install(TermIndexProto last, int lastSlot, LogEntryProto membership) throws IOException {
        byte[] map = Payloads.write(map(lastSlot)).getBytes();
        var chunk = InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(last)
                .setDone(true)
                .addFileChunks(FileChunkProto.newBuilder()
                        .setFilename("sm/snapshot." + last.getTerm() + "_" + last.getIndex())
                        .setData(ByteString.copyFrom(map))
                        .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(map)))
                        .setDone(true));
        var request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header("a"))
                .setLeaderTerm(last.getTerm())
                .setSnapshotChunk(chunk)
                .setLastRaftConfigurationLogEntryProto(membership);
        var _ = send(Envelope.Kind.INSTALL_SNAPSHOT, request.build());
        acknowledge(membership);
        awaitMap(lastSlot);
    }

    private void acknowledge(LogEntryProto entry) {
        acknowledgedVoters =
                Math.max(acknowledgedVoters, entry.getConfigurationEntry().getPeersCount());
    }

    private void awaitMap(int lastSlot) throws IOException {
        RaftReplica replica = replica();
        ClusterMap expected = map(lastSlot);
        Eventually.holds(
                "slot " + lastSlot + " is applied",
                () -> assertTrue(!replica.isRunning() || replica.map().equals(expected)));
        if (!replica.isRunning()) {
            throw new IOException(replica.failure());
        }
    }

    private ClusterMap map(int lastSlot) {
        return lastSlot < 0
                ? founding.map()
                : MapRules.apply(map(lastSlot - 1), addSlot(lastSlot)).map();
    }

    private byte[] send(Envelope.Kind kind, MessageLite request) throws IOException {
        return replica().handle(kind, Buffer.buffer(request.toByteArray())).getBytes();
    }

    private RaftRpcRequestProto.Builder header(String from) {
        ByteString group =
                RaftGroupId.valueOf(UUID.fromString(founding.groupId())).toByteString();
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(ID))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group));
    }

    private static TermIndexProto at(long term, long index) {
        return TermIndexProto.newBuilder().setTerm(term).setIndex(index).build();
    }

    private static LogEntryProto membership(long term, long index, String... others) {
        var voters = RaftConfigurationProto.newBuilder();
        Stream.concat(Stream.of(ID), Stream.of(others))
                .forEach(id -> voters.addPeers(RaftPeerProto.newBuilder()
                        .setId(ByteString.copyFromUtf8(id))
                        .setAddress(id)
                        .setStartupRole(RaftPeerRole.FOLLOWER)));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(voters)
                .build();
    }

    private static LogEntryProto change(long term, long index, int slot) {
        var change = StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString())
                .setLogData(ByteString.copyFrom(Payloads.write(addSlot(slot)).getBytes()));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(change)
                .build();
    }
}

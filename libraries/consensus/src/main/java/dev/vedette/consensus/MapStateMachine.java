package dev.vedette.consensus;

import dev.vedette.controller.Verdict;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Applies committed changes to the map with {@link MapRules}, and takes and loads snapshots. Runs on Ratis's threads. */
final class MapStateMachine extends BaseStateMachine {

    /** Receives the index of a committed and fsynced entry before that is applied. */
    interface CommitListener {
        void committed(long index) throws IOException;
    }

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Path groupDirectory;
    private final MembershipFile membershipFile;
    private final CommitListener commits;
    private final Runnable changed;
    private final DirectorySync.Call fsync;
    private final AtomicBoolean truncated = new AtomicBoolean();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile @Nullable DirectorySync directory;
    private volatile ClusterMap map;
    private volatile boolean paused;
    private volatile @Nullable Throwable failure;

    /** @param changed called when the map, the leader or the role may have changed */
    MapStateMachine(
            ClusterMap first,
            Path groupDirectory,
            MembershipFile membershipFile,
            DirectorySync.Call fsync,
            CommitListener commits,
            Runnable changed) {
        this.fsync = fsync;
        this.groupDirectory = groupDirectory;
        this.membershipFile = membershipFile;
        this.map = first;
        this.commits = commits;
        this.changed = changed;
    }

    ClusterMap map() {
        return map;
    }

    /** Returns the error that stops this voter, or null. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Throws if this voter has failed. Ratis may then hold a term, a vote or a membership that is not on disk. */
    void requireWorking() throws IOException {
        if (failure != null) {
            throw new IOException("the voter has failed", failure);
        }
    }

    /** Stops this voter, and returns the cause. */
    <T extends Throwable> T fail(T cause) {
        failure = cause;
        stopped.completeExceptionally(cause);
        changed.run();
        return cause;
    }

    /** Waits for the result of a Ratis operation. After a failed write to the log, Ratis would never complete it. */
    <T> T await(CompletableFuture<T> result) throws IOException {
        IOUtils.getFromFuture(CompletableFuture.anyOf(result, stopped), () -> "Raft log");
        return result.join();
    }

    @Override
    public void close() {
        stopped.completeExceptionally(new IOException("the voter has stopped"));
    }

    /** Ratis only logs a failed write of the membership, which a snapshot would then make impossible to rebuild. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto membership) {
        try {
            membershipFile.confirm(index);
        } catch (IOException unsaved) {
            var _ = fail(unsaved); // An exception would make a concurrent close of Ratis hang.
        }
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        super.initialize(server, groupId, raftStorage);
        VoteFile.install(raftStorage, this::fail);
        storage.init(raftStorage);
        directory = new DirectorySync(raftStorage, this::fsyncOrFail);
        load(storage.getLatestSnapshot());
    }

    private void fsyncOrFail(Path path) throws IOException {
        try {
            fsync.fsync(path);
        } catch (IOException unsaved) {
            // Ratis interrupts the threads of an election that has ended.
            throw unsaved instanceof ClosedByInterruptException ? unsaved : fail(unsaved);
        }
    }

    /** Available once Ratis has started. */
    DirectorySync directory() {
        return Objects.requireNonNull(directory);
    }

    /** Ratis's log writer calls this before it counts entries as fsynced, on leaders and followers alike. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            directory().syncChanges();
            return super.flush(index);
        } catch (IOException unsaved) {
            return CompletableFuture.failedFuture(unsaved);
        }
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        truncated.set(true);
        return super.truncate(index);
    }

    /** Call after an append. If it truncated the log, a new segment may have the name of a deleted one. */
    void syncTruncation() throws IOException {
        if (truncated.getAndSet(false)) {
            directory().sync();
        }
    }

    /** Ratis calls this before it replaces the snapshots with the leader's. Throwing prevents that. */
    @Override
    public void pause() {
        try {
            ReceivedSnapshot.prepare(groupDirectory);
        } catch (IOException unsaved) {
            throw new UncheckedIOException(unsaved);
        }
        paused = true;
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return paused ? LifeCycle.State.PAUSED : LifeCycle.State.RUNNING;
    }

    /** Loads the snapshot that the leader has installed. */
    @Override
    public void reinitialize() throws IOException {
        load(storage.loadLatestSnapshot());
        paused = false;
        changed.run();
    }

    private void load(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
        if (snapshot != null) {
            map = SnapshotFile.read(snapshot.getFile().getPath());
            setLastAppliedTermIndex(snapshot.getTermIndex());
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        try {
            commits.committed(entry.getIndex());
        } catch (IOException unsaved) {
            var _ = fail(unsaved); // An exception would make a concurrent close of Ratis hang.
        }
        Verdict verdict;
        try {
            verdict = apply(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
        } catch (RuntimeException cannotApply) {
            // Skipping the entry would make this voter's map differ from the others'. Throwing stops Ratis.
            failure = new IOException(
                    "cannot apply Raft log entry " + entry.getIndex() + ": " + cannotApply.getMessage(), cannotApply);
            throw new IllegalStateException(cannotApply);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        changed.run();
        return CompletableFuture.completedFuture(
                Message.valueOf(ByteString.copyFrom(Payloads.write(verdict).getBytes())));
    }

    private Verdict apply(String change) {
        Outcome result = MapRules.apply(map, MapJson.read(change, MapChange.class));
        map = result.map();
        return new Verdict(map.version(), result.refusal());
    }

    @Override
    public long takeSnapshot() throws IOException {
        requireWorking();
        TermIndex last = getLastAppliedTermIndex();
        Path file = storage.getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
        try {
            directory().sync(); // a snapshot is unusable without raft-meta.conf
            storage.updateLatestSnapshot(
                    new SingleFileSnapshotInfo(new FileInfo(file, SnapshotFile.write(file, map)), last));
        } catch (IOException unsaved) {
            throw fail(unsaved); // Ratis would only log it
        }
        return last.getIndex();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        // Ratis calls this before a term's first append, under the lock of the vote. The term may not be on disk.
        if (failure != null && !leader.equals(member.getPeerId())) {
            throw new IllegalStateException("the voter has failed", failure);
        }
        changed.run();
    }

    @Override
    public void notifyLeaderReady() {
        changed.run();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        var _ = fail(cause);
    }
}

package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToStore;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/**
 * Applies the replication verticle's reports about replicas, the backlog and the master link. Runs on the store's event
 * loop.
 */
public final class ReplicationReports {

    /** Follows the replicas' links. */
    public interface ReplicaListener {
        default void progressed(ToStore.ReplicaProgress progress) {}

        default void gone(long clientId) {}
    }

    private final System.Logger log;
    private final Dataset dataset;
    private final ClientRegistry registry;
    private final ServerStats stats;
    private final Dispatcher dispatcher;
    private final ReplicationOutbox outbox;
    private final Roles roles;
    private final PlannedFailover failover;
    private final ProcessPauseGuard pauseGuard;
    private final ReplicaLag lag;
    private ReplicaListener listener = new ReplicaListener() {};
    private long toldSaved = -1;

    public ReplicationReports(
            System.Logger log,
            Dataset dataset,
            ClientRegistry registry,
            ServerStats stats,
            Dispatcher dispatcher,
            ReplicationOutbox outbox,
            Roles roles,
            PlannedFailover failover,
            ProcessPauseGuard pauseGuard,
            ReplicaLag lag) {
        this.log = log;
        this.dataset = dataset;
        this.registry = registry;
        this.stats = stats;
        this.dispatcher = dispatcher;
        this.outbox = outbox;
        this.roles = roles;
        this.failover = failover;
        this.pauseGuard = pauseGuard;
        this.lag = lag;
    }

    public void listen(ReplicaListener newListener) {
        listener = newListener;
    }

    /** Handles a report. Requests and snapshot messages are not accepted here. */
    public void take(ToStore report) {
        ReplicationState state = dataset.replication;
        switch (report) {
            case ToStore.MasterLink link -> roles.masterLink(link);
            case ToStore.ReplicaProgress progress -> progressed(progress);
            case ToStore.ReplicaGone gone -> {
                state.removeReplica(gone.clientId());
                Session session = registry.get(gone.clientId());
                if (session != null) {
                    dispatcher.forget(session);
                }
                lag.gone(gone.clientId());
                listener.gone(gone.clientId());
                failover.handover().advance();
            }
            case ToStore.ReplicaSaid said -> replicaSaid(said);
            case ToStore.BacklogState backlog -> state.backlogReported(backlog);
            case ToStore.SyncCounts counts -> state.counted(counts);
            case ToStore.Traffic traffic -> {
                stats.add(Counter.NET_REPLICATION_INPUT_BYTES, traffic.receivedBytes());
                stats.add(Counter.NET_REPLICATION_OUTPUT_BYTES, traffic.sentBytes());
            }
            case ToStore.FailoverPrepared prepared ->
                dispatcher.scripts().afterwards(() -> failover.probed(prepared.target(), prepared.refusal()));
            case ToStore.FailoverAnswered answer -> {
                if (answer.term() == state.term()) {
                    failover.answered(answer.accepted(), answer.answer());
                }
            }
            case ToStore.AppendToStream append -> {
                if (!state.isReplica() && !pauseGuard.holds() && !failover.awaitsMap() && !dataset.changes.markTime()) {
                    dataset.changes.appendSignal(append.bytes().getBytes());
                }
            }
            case ToStore.CloseStream close -> roles.closeStream();
            case ToStore.AdoptReplid adopt -> {
                if (adopt.term() == state.term()) {
                    state.shift(dataset.changes.offset(), adopt.replid());
                    outbox.sendIdentity(true, true);
                }
            }
            case ToStore.LostWrites lost -> state.lost(lost);
            case ToStore.LastCopyFound(String replid) -> roles.emptyMaster.lastCopyFound(replid);
            case ToStore.EmptyCopyFound(String replid, long offset) -> state.recordEmptyHistory(replid, offset);
            case ToStore.Tail tail -> answerTail(tail);
            case ToStore.KeepData request -> throw notAReport(request);
            case ToStore.MayKeepWrites request -> throw notAReport(request);
            case ToStore.CountKeys request -> throw notAReport(request);
            case ToStore.MasterLostData request -> throw notAReport(request);
            case ToStore.OpenStream request -> throw notAReport(request);
            case ToStore.SnapshotRequest request -> throw notAReport(request);
            case ToStore.SnapshotCredit credit -> throw notAReport(credit);
            case ToStore.SnapshotCancel cancel -> throw notAReport(cancel);
            case ToStore.ApplyStream apply -> throw notAReport(apply);
            case ToStore.StopApplying request -> throw notAReport(request);
            case ToStore.Identify request -> throw notAReport(request);
            case ToStore.ApplyMark request -> throw notAReport(request);
            case ToStore.OpenFeed request -> throw notAReport(request);
            case ToStore.SnapshotArrives arrives -> throw notAReport(arrives);
            case ToStore.LoadSnapshot request -> throw notAReport(request);
        }
    }

    private static IllegalArgumentException notAReport(ToStore record) {
        return new IllegalArgumentException("not a report: " + record.getClass().getSimpleName());
    }

    private void progressed(ToStore.ReplicaProgress progress) {
        boolean isNew = dataset.replication.replicas().put(progress.clientId(), progress) == null;
        Session session = registry.get(progress.clientId());
        if (session != null) {
            // Update CLIENT LIST by hand, because the store no longer reads a replica's socket.
            session.touch(Math.max(session.lastInteractionMillis(), progress.ackMillis()));
            if (progress.ackOffset() > 0) {
                session.noteCommand("replconf", 0);
            }
            if (session.replica.identity() != null) {
                lag.progressed(progress, session.replica.identity());
            }
        }
        listener.progressed(progress);
        dataset.gate.acknowledged();
        failover.handover().advance();
        if (isNew) {
            pauseGuard.replicasLookedAt();
            if (!dataset.keyspace.isBySlot()) {
                roles.notifySentinels(); // they discover the replica in this server's INFO
            }
        }
    }

    /** Called when the AOF has fsynced more of the stream, or has been turned off. */
    public void saved() {
        long upTo = dataset.appendOnly.progress.reportedOffset();
        if (!dataset.replication.isReplica()) {
            toldSaved = Long.MIN_VALUE;
        } else if (upTo != toldSaved) {
            toldSaved = upTo;
            outbox.tellSaved(upTo);
        }
    }

    private void answerTail(ToStore.Tail tail) {
        Session session = registry.get(tail.clientId());
        if (session == null || !(session.waiting() instanceof TailWait wait)) {
            return;
        }
        Buffer bytes = tail.bytes();
        if (bytes == null) {
            wait.finish("ERR the backlog does not contain that replication ID and offset");
        } else {
            wait.complete(out -> out.bulk(bytes.getBytes()));
        }
    }

    /**
     * Executes a command sent by a replica. A reply would corrupt the replication stream, so a replica that causes one
     * is disconnected.
     */
    private void replicaSaid(ToStore.ReplicaSaid said) {
        Session session = registry.get(said.clientId());
        if (session == null || session.isClosing()) {
            return;
        }
        Args command = new Args();
        for (String word : said.words()) {
            command.add(word.getBytes(StandardCharsets.ISO_8859_1));
        }
        Replies replies = session.replies();
        long errors = replies.errors();
        dispatcher.dispatch(session, command, null, 0, 0);
        if (replies.length() == 0) {
            return;
        }
        String name = session.lastCommand().equals("NULL") ? "<unknown>" : session.lastCommand();
        log.log(
                Level.WARNING,
                "Replica generated a reply to command '" + name + "', disconnecting it: id=" + session.id() + " addr="
                        + session.connection().remoteAddress());
        if (replies.errors() != errors) {
            log.log(
                    Level.WARNING,
                    "== CRITICAL == This master is sending an error to its replica: '"
                            + Errors.withoutCode(replies.lastError()) + "' after processing the command '" + name
                            + "'");
        }
        replies.clear();
        dispatcher.close(session);
    }
}

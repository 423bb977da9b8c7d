package dev.vedette.store.replication.role;

import dev.vedette.store.command.BlockedClients;
import dev.vedette.store.command.Call;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.gate.ReplyGate.Position;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.session.Session;

/** Blocks WAIT or WAITAOF at the {@link ReplyGate} until enough servers have the client's writes, or until the timeout. */
public final class AckWait implements Session.Wait, ReplyGate.Reader {

    /** The error for waiting on the local AOF while it is off. */
    public static final String NO_FILE = "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

    /** The progress to wait for. */
    public enum Goal {
        APPLIED_BY_REPLICAS,
        FSYNCED_BY_REPLICAS,
        FSYNCED_LOCALLY_AND_BY_REPLICAS
    }

    private final Dataset dataset;
    private final Session client;
    private final BlockedClients blocked;
    private final Position position;
    private final Goal goal;
    private final long replicas;
    private final long deadlineMillis;
    private final Runnable recheck = this::recheck;

    private AckWait(Call call, Dataset dataset, Goal goal, long replicas, long deadlineMillis) {
        this.dataset = dataset;
        this.client = call.session();
        this.blocked = call.dispatcher().blocked();
        this.position = new Position(
                dataset.gate.epoch(), client.writeOffset(), dataset.changes.sequence(), client.changedSequence());
        this.goal = goal;
        this.replicas = replicas;
        this.deadlineMillis = deadlineMillis;
    }

    /**
     * Replies to the call now if the goal is reached or the call may not block, and otherwise later.
     *
     * @param deadlineMillis wall-clock deadline, or {@link Long#MAX_VALUE} for none
     */
    public static void begin(Call call, Dataset dataset, Goal goal, long replicas, long deadlineMillis) {
        AckWait wait = new AckWait(call, dataset, goal, replicas, deadlineMillis);
        if (wait.check(wait.position) == Verdict.PASS || !call.mayBlock()) {
            wait.reply();
        } else {
            dataset.ackRequests.ask();
            dataset.gate.block(wait.recheck);
            call.waitFor(wait);
        }
    }

    @Override
    public Verdict check(Position at) {
        return replicasAt(at) >= replicas && (goal != Goal.FSYNCED_LOCALLY_AND_BY_REPLICAS || isFsynced(at))
                ? Verdict.PASS
                : Verdict.HOLD;
    }

    private int replicasAt(Position at) {
        return goal == Goal.APPLIED_BY_REPLICAS
                ? dataset.replication.replicasAt(at.offset())
                : dataset.replication.replicasSavedAt(at.offset());
    }

    private boolean isFsynced(Position at) {
        return dataset.appendOnly.progress.syncedOffset() >= at.offset();
    }

    private void recheck() {
        Verdict verdict = dataset.gate.check(position, this);
        if (verdict == Verdict.DISCARD) {
            blocked.endWait(client, Roles.UNBLOCKED);
        } else if (goal == Goal.FSYNCED_LOCALLY_AND_BY_REPLICAS && !dataset.appendOnly.isEnabled()) {
            blocked.endWait(client, NO_FILE);
        } else if (verdict == Verdict.PASS) {
            reply();
            blocked.endWait(client);
        }
    }

    private void reply() {
        if (goal != Goal.APPLIED_BY_REPLICAS) {
            client.replies().array(2);
            client.replies().integer(isFsynced(position) ? 1 : 0);
        }
        client.replies().integer(replicasAt(position));
    }

    @Override
    public long deadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public void timedOut(Session session) {
        reply();
    }

    @Override
    public void cancel(Session session) {
        dataset.gate.unblock(recheck);
    }
}

package dev.vedette.store.replication.role;

import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.ReplyGate;
import dev.vedette.store.state.gate.ReplyGate.Position;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import java.util.concurrent.Executor;

/**
 * Delays replies until their changes have been written to the replicas' sockets. An acknowledged write is then in the
 * kernel's buffer for every replica that keeps up, and survives a crash of this process. Runs on the store's event loop.
 */
public final class ReplicasFirst implements ReplyGate.Reader {

    private final Dataset dataset;
    private final ReplicationOutbox outbox;
    private final Executor loop;
    private Runnable beforeSending = () -> {};
    private long takenSequence;
    /** Reads wait for the end of the event-loop iteration, but not for changes that the AOF keeps from replicas. */
    private long readSequence;

    private long writeSequence;

    public ReplicasFirst(Dataset dataset, ReplicationOutbox outbox, Executor loop) {
        this.dataset = dataset;
        this.outbox = outbox;
        this.loop = loop;
    }

    /** Sets the action that may add to the stream at the end of each iteration that has changes or held replies. */
    public void beforeSending(Runnable action) {
        beforeSending = action;
    }

    /** Passes this event-loop iteration's changes to the AOF and the replicas. */
    public void endIteration() {
        beforeSending.run();
        takenSequence = dataset.changes.sequence();
        outbox.sendPersistedChanges();
        afterSending(dataset.gate::advance);
    }

    /** Sends the changes that waited for the AOF, and then the replies. */
    public void diskMoved() {
        outbox.release();
        afterSending(dataset.gate::acknowledged);
    }

    private void afterSending(Runnable notifyGate) {
        long taken = takenSequence;
        long sent = Math.min(taken, outbox.firstHeldSequence());
        Runnable pass = () -> {
            readSequence = Math.max(readSequence, taken);
            writeSequence = Math.max(writeSequence, sent);
            notifyGate.run();
        };
        if (dataset.replication.replicas().isEmpty()) {
            pass.run();
        } else {
            loop.execute(pass); // runs after the replication verticle's task, which writes to the sockets
        }
    }

    @Override
    public Verdict check(Position position) {
        boolean behind = position.sequence() > readSequence || position.writeSequence() > writeSequence;
        return behind && !dataset.replication.replicas().isEmpty() ? Verdict.DELAY : Verdict.PASS;
    }

    @Override
    public boolean spansEpochs() {
        return true;
    }
}

package dev.vedette.store.replication.control;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.controller.agent.CommitGate;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;

/** The {@link CommitGate} on the store's change stream and reply gate. */
final class Commits extends CommitGate {

    private final Instance instance;
    private final Dataset dataset;
    private final Roles roles;
    private final ReplicationOutbox outbox;

    Commits(Instance instance, Dataset dataset, CommitRounds rounds, Roles roles, ReplicationOutbox outbox) {
        super(rounds);
        this.instance = instance;
        this.dataset = dataset;
        this.roles = roles;
        this.outbox = outbox;
    }

    @Override
    protected long offset() {
        return dataset.changes.offset();
    }

    @Override
    protected void keepStream() {
        roles.keepStream();
        dataset.keyOffsets.reset();
    }

    @Override
    protected void requestAcks() {
        dataset.ackRequests.askAgain();
    }

    @Override
    protected void requestConfirmation(long number) {
        outbox.tellAtOnce(new ToReplication.RequestConfirmation(number));
    }

    @Override
    protected void recheckOutput() {
        dataset.gate.advance();
    }

    @Override
    protected void warn(String line) {
        instance.log.log(Level.WARNING, line);
    }

    @Override
    public long timeoutMs() {
        return instance.config.getLong("write-quorum-timeout");
    }
}

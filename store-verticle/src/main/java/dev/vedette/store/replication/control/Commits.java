package dev.vedette.store.replication.control;

import dev.vedette.controller.agent.CommitGate;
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

    Commits(Instance instance, Dataset dataset, CommitRounds rounds, Roles roles) {
        super(rounds);
        this.instance = instance;
        this.dataset = dataset;
        this.roles = roles;
    }

    @Override
    protected long offset() {
        return dataset.changes.offset();
    }

    @Override
    protected void keepStream() {
        roles.keepStream();
    }

    @Override
    protected void requestAcks() {
        dataset.ackRequests.askAgain();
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

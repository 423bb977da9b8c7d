package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.CommitGate;
import dev.vedette.controller.agent.ReplyRounds;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullUnmarked;

/** The production {@link CommitGate} on a simulated stream. Each reply has a connection of its own. */
@NullUnmarked
final class SimulatedGate extends CommitGate {
    private record Output(long round, Runnable send) {}

    /** The number of commands that ran, but whose connection was closed without a reply. */
    long unknownOutcomes;

    /** The {@code write-quorum-timeout}. */
    long timeoutMs = 2000;

    private final SimulatedStore store;
    private final ReplyRounds rounds;
    private final ArrayDeque<Output> held = new ArrayDeque<>();

    SimulatedGate(SimulatedStore store, ReplyRounds rounds) {
        super(rounds);
        this.store = store;
        this.rounds = rounds;
        rounds.onOpened(() -> store.process.after(0, () -> store.betweenScripts(this::endIteration)));
    }

    /** Sends a reply that depends on data, as soon as the gate allows it. */
    void reply(Runnable send) {
        if (areHeld()) {
            held.add(new Output(rounds.join(), send));
        } else {
            send.run();
        }
    }

    private void endIteration() {
        if (rounds.isCloseDue()) {
            closeRound(store.agent.nowMs());
            store.agent.streamAdvanced();
        }
    }

    @Override
    protected long offset() {
        return store.offset();
    }

    @Override
    protected void keepStream() {
        store.positionLost = false;
        store.apply(store.data.next());
    }

    @Override
    protected void requestAcks() {
        store.apply(store.data.next());
        store.replication().send();
    }

    @Override
    protected void recheckOutput() {
        while (store.process.alive && !held.isEmpty() && rounds.state(held.peek().round) != ReplyRounds.State.WAITING) {
            Output output = held.poll();
            if (rounds.state(output.round) == ReplyRounds.State.COMMITTED) {
                output.send.run();
            } else {
                unknownOutcomes++;
            }
        }
    }

    @Override
    protected void warn(String line) {
        store.process.platform.warn(line);
    }

    @Override
    public long timeoutMs() {
        return timeoutMs;
    }
}

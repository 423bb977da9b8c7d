package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.CommitGate;
import dev.vedette.controller.agent.ReplyRounds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** The production {@link CommitGate} on a simulated stream. Each reply has a connection of its own. */
@NullUnmarked
final class SimulatedGate extends CommitGate {
    private static final class Output implements ReplyRounds.Output {
        final Runnable send;
        long round;
        long confirmation;

        Output(Runnable send) {
            this.send = send;
        }

        @Override
        public void awaitRound(long number) {
            round = number;
        }

        @Override
        public void awaitConfirmation(long number) {
            confirmation = number;
        }
    }

    /** The number of commands that ran, but whose connection was closed without a reply. */
    long unknownOutcomes;

    /** The {@code write-quorum-timeout}. */
    long timeoutMs = 2000;

    private final SimulatedStore store;
    private final ReplyRounds rounds;
    private final List<Output> held = new ArrayList<>();
    private long epochStart;

    SimulatedGate(SimulatedStore store, ReplyRounds rounds) {
        super(rounds);
        this.store = store;
        this.rounds = rounds;
        rounds.onOpened(() -> store.process.after(0, () -> store.betweenScripts(this::endIteration)));
    }

    /** Sends the reply to a write, as soon as the gate allows it. */
    void reply(Runnable send) {
        hold(send, output -> output.awaitRound(rounds.join()));
    }

    /** Sends the reply to a read of a slot, as soon as the gate allows it. */
    void replyToRead(int slot, Runnable send) {
        hold(send, output -> rounds.joinRead(output, Math.max(epochStart, store.data.changedAt(slot))));
    }

    private void hold(Runnable send, Consumer<Output> join) {
        if (areHeld()) {
            Output output = new Output(send);
            join.accept(output);
            held.add(output);
            if (rounds.state(output.round, output.confirmation) != ReplyRounds.State.WAITING) {
                recheckOutput();
            }
        } else {
            send.run();
        }
    }

    private void endIteration() {
        if (rounds.isCloseDue()) {
            closeRounds(store.agent.nowMs());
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
        epochStart = store.offset();
    }

    @Override
    protected void requestAcks() {
        store.apply(store.data.next());
        store.replication().send();
    }

    @Override
    protected void requestConfirmation(long number) {
        store.replication().requestConfirmation();
    }

    @Override
    protected void recheckOutput() {
        for (Output output : List.copyOf(held)) {
            ReplyRounds.State state = rounds.state(output.round, output.confirmation);
            if (state == ReplyRounds.State.WAITING || !store.process.alive || !held.remove(output)) {
                continue;
            }
            if (state == ReplyRounds.State.COMMITTED) {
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

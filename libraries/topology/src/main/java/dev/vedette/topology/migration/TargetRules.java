package dev.vedette.topology.migration;

import java.util.List;

/**
 * The target's side of one migration.
 *
 * <pre>
 *   phase      event                   next phase  effects
 *   WAITING    Open                    CLEARING    DeleteLeftovers
 *   CLEARING   Cleared                 RECEIVING   Accept
 *   RECEIVING  Finish                  SYNCING
 *   SYNCING    Durable, at the offset  CONFIRMED   Confirm
 *   all above, and CONFIRMED: Failed   FAILED      Refuse, ProposeAbort
 *   any        Ended                   DONE        Refuse
 * </pre>
 *
 * <p>A failure never deletes imported keys: after a confirmation, Commit may still be applied. {@link SlotCustody} deletes
 * them when the map shows an abort.
 */
public final class TargetRules {

    /** The target's progress. Only RECEIVING accepts data. */
    public enum Phase {
        WAITING,
        CLEARING,
        RECEIVING,
        SYNCING,
        CONFIRMED,
        FAILED,
        DONE
    }

    /** @param offset the replication offset after the last imported change; 0 before SYNCING */
    public record State(Phase phase, long offset) {
        public static final State INITIAL = new State(Phase.WAITING, 0);
    }

    /** An input. */
    public sealed interface Event {}

    /** The source has connected. */
    public record Open() implements Event {}

    /** The slots have no keys. */
    public record Cleared() implements Event {}

    /** The source's last change has been applied, and the target's replication stream is at this offset. */
    public record Finish(long offset) implements Event {}

    /** The AOF and all connected replicas have the replication stream up to this offset. */
    public record Durable(long offset) implements Event {}

    /** A command could not be applied, or the data was flushed. */
    public record Failed() implements Event {}

    /** The map no longer lists the migration. */
    public record Ended() implements Event {}

    /** An output. Effects are performed in order. */
    public sealed interface Effect {}

    public record DeleteLeftovers() implements Effect {}

    /** Notify the source that it may send data. */
    public record Accept() implements Effect {}

    public record Confirm(long offset) implements Effect {}

    /** Reply with an error to the source's pending and future requests. */
    public record Refuse() implements Effect {}

    public record ProposeAbort() implements Effect {}

    /** The result of an event. */
    public record Step(State state, List<Effect> effects) {}

    private TargetRules() {}

    /** Returns the next state and the effects. An event that does not apply in the state is ignored. */
    public static Step step(State state, Event event) {
        Phase phase = state.phase();
        return switch (event) {
            case Open _ when phase == Phase.WAITING -> to(Phase.CLEARING, 0, new DeleteLeftovers());
            case Cleared _ when phase == Phase.CLEARING -> to(Phase.RECEIVING, 0, new Accept());
            case Finish(long offset) when phase == Phase.RECEIVING -> to(Phase.SYNCING, offset);
            case Durable(long offset)
            when phase == Phase.SYNCING && offset >= state.offset() ->
                to(Phase.CONFIRMED, state.offset(), new Confirm(state.offset()));
            case Failed _
            when phase != Phase.FAILED && phase != Phase.DONE ->
                to(Phase.FAILED, state.offset(), new Refuse(), new ProposeAbort());
            case Ended _ when phase != Phase.DONE -> to(Phase.DONE, state.offset(), new Refuse());
            default -> new Step(state, List.of());
        };
    }

    private static Step to(Phase phase, long offset, Effect... effects) {
        return new Step(new State(phase, offset), List.of(effects));
    }
}

package dev.vedette.sentinel.decide;

import java.util.Optional;

/**
 * Filters the effects that follow a failed {@link Effect.Persist}. It removes everything that depends on a vote or
 * configuration that a restart would lose. Monitoring and event reports continue.
 */
public final class FailedSaveFilter {

    private static final String NOT_SAVED = "ERR Failed to save config file. Check server logs.";

    private FailedSaveFilter() {}

    /** Returns the effect unchanged, a safe replacement, or empty if the effect must be dropped. */
    public static Optional<Effect> filter(Effect effect) {
        return switch (effect) {
            case Effect.CastBallot ballot -> Optional.empty();
            case Effect.PublishHello hello -> Optional.empty();
            case Effect.AnnounceSwitch news -> Optional.empty();
            case Effect.Handover order -> Optional.empty();
            case Effect.PauseWrites order -> Optional.empty();
            case Effect.SlaveOf order -> order.master() == null ? Optional.empty() : Optional.of(order);
            case Effect.AskMasterDown question ->
                Optional.of(new Effect.AskMasterDown(
                        question.link(), question.master(), question.address(), question.epoch(), null));
            case Effect.AnswerMasterDown answer ->
                Optional.of(new Effect.AnswerMasterDown(answer.requestId(), answer.down(), null, 0));
            case Effect.Reply reply ->
                Optional.of(new Effect.Reply(reply.requestId(), new Effect.Outcome.Failed(NOT_SAVED)));
            default -> Optional.of(effect);
        };
    }
}

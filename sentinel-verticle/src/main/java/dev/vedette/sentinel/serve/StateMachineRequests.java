package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import org.jspecify.annotations.Nullable;

/** Forwards client commands to the state machine and converts its results into replies. */
final class StateMachineRequests {

    private StateMachineRequests() {}

    /** Submits the request and replies to the call when the result is available. */
    static void ask(SentinelAccess access, SentinelCall call, SentinelAccess.Request request) {
        access.ask(request, outcome -> call.answer(reply(outcome)));
    }

    private static Reply reply(Effect outcome) {
        return switch (outcome) {
            case Effect.Reply reply ->
                switch (reply.outcome()) {
                    case Effect.Outcome.Ok ok -> ReplyValues.OK;
                    case Effect.Outcome.Count count -> new Reply.Int(count.value());
                    case Effect.Outcome.Failed failed -> new Reply.Error(ByteText.decode(failed.text()));
                };
            case Effect.AnswerMasterDown answer ->
                Reply.Array.of(
                        new Reply.Int(answer.down() ? 1 : 0),
                        ReplyValues.text(orStar(answer.leader())),
                        new Reply.Int(answer.leaderEpoch()));
            default -> throw new IllegalArgumentException("not a reply effect: " + outcome);
        };
    }

    private static String orStar(@Nullable String leader) {
        return leader == null ? "*" : leader;
    }
}

package dev.vedette.sentinel.serve;

import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.PUBSUB;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.sentinel.serve.SentinelCommand.command;

import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Implements Pub/Sub. Clients can subscribe to sentinel events, and PUBLISH accepts only hellos. */
final class PubSubFamily {

    private final SentinelAccess access;

    PubSubFamily(SentinelAccess access) {

        this.access = access;
    }

    List<SentinelCommand> commands() {
        return List.of(
                pubsub("publish", "Delivers a hello message from another sentinel.", 3)
                        .flags(FAST)
                        .channels(SentinelCommand.Channels.FIRST)
                        .runs(this::publish),
                pubsub("subscribe", "Subscribes to sentinel events by type.", -2)
                        .flags(NOSCRIPT)
                        .channels(SentinelCommand.Channels.ALL)
                        .runs(call -> subscribe(call, "subscribe", call.client().channels())),
                pubsub("psubscribe", "Subscribes to sentinel events whose type matches a pattern.", -2)
                        .flags(NOSCRIPT)
                        .channels(SentinelCommand.Channels.ALL_PATTERNS)
                        .runs(call ->
                                subscribe(call, "psubscribe", call.client().patterns())),
                pubsub("unsubscribe", "Unsubscribes from event types.", -1)
                        .flags(NOSCRIPT)
                        .runs(call ->
                                unsubscribe(call, "unsubscribe", call.client().channels())),
                pubsub("punsubscribe", "Unsubscribes from patterns.", -1)
                        .flags(NOSCRIPT)
                        .runs(call ->
                                unsubscribe(call, "punsubscribe", call.client().patterns())));
    }

    private static SentinelCommand pubsub(String name, String summary, int arity) {
        return command(name, summary)
                .since("2.0.0")
                .group("pubsub")
                .arity(arity)
                .flags(PUBSUB, LOADING, STALE);
    }

    private void publish(SentinelCall call) {
        if (!call.word(1).equals(Hello.CHANNEL)) {
            call.answer(ReplyValues.error("Only HELLO messages are accepted by Sentinel instances."));
            return;
        }

        access.helloPublished(call.word(2));
        call.answer(new Reply.Int(1));
    }

    private static void subscribe(SentinelCall call, String kind, Set<String> to) {
        List<String> wanted = call.words().subList(1, call.size());

        List<Reply> answers = new ArrayList<>();
        for (String channel : wanted) {
            to.add(channel);
            answers.add(confirmation(call, kind, ReplyValues.text(channel)));
        }
        call.answer(answers);
    }

    private static void unsubscribe(SentinelCall call, String kind, Set<String> from) {
        List<String> ended = call.size() > 1 ? call.words().subList(1, call.size()) : List.copyOf(from);
        List<Reply> answers = new ArrayList<>();
        for (String channel : ended) {
            from.remove(channel);
            answers.add(confirmation(call, kind, ReplyValues.text(channel)));
        }
        if (ended.isEmpty()) {
            answers.add(confirmation(call, kind, ReplyValues.NULL));
        }
        call.answer(answers);
    }

    private static Reply confirmation(SentinelCall call, String kind, Reply channel) {
        return new Reply.Push(List.of(
                ReplyValues.text(kind), channel, new Reply.Int(call.client().subscriptions())));
    }
}

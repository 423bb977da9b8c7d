package dev.vedette.store.family.pubsub;

import static dev.vedette.commands.CommandFlag.ALLOW_SUBSCRIBED;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.MAY_REPLICATE;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.PUBSUB;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.commands.KeySpec.NOT_KEY;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.sharding.MessageRelay;
import dev.vedette.store.state.client.PubSub;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Subscriptions;
import dev.vedette.store.state.session.Subscriptions.Kind;
import dev.vedette.syntax.Glob;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Pub/Sub commands: SUBSCRIBE, PUBLISH, PUBSUB and their pattern and shard variants. */
public final class PubSubCommands {

    private final PubSub pubSub;
    private final @Nullable MessageRelay relay;

    /** @param relay null outside cluster mode, where the change stream carries messages to the replicas */
    public PubSubCommands(PubSub pubSub, @Nullable MessageRelay relay) {
        this.relay = relay;
        this.pubSub = pubSub;
    }

    public List<Command> family() {
        return List.of(
                subscription("psubscribe", "2.0.0", -2, "Subscribes to all channels whose names match a pattern.")
                        .complexity("O(N) for N patterns.")
                        .flags(SENTINEL)
                        .channels(Command.Channels.ALL_PATTERNS)
                        .runs(call -> subscribe(call, Kind.PATTERN)),
                pubsub("publish", "Sends a message to a channel.")
                        .since("2.0.0")
                        .complexity(
                                "O(N+M) for N subscribers of the channel and M patterns subscribed to by any client.")
                        .arity(3)
                        .flags(PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE, SENTINEL)
                        .flagFinder((args, declared) -> isHello(args) ? declared & ~MAY_REPLICATE.bit() : declared)
                        .channels(Command.Channels.FIRST)
                        .runs(this::publish),
                pubsub("pubsub", "Inspects channels and subscriptions. See the subcommands.")
                        .since("2.8.0")
                        .complexity("Depends on the subcommand.")
                        .arity(-2)
                        .sub(
                                list("channels", "2.8.0", Kind.CHANNEL, "Lists the channels that have subscribers.")
                                        .complexity("O(N) for N channels with subscribers."),
                                Help.of(
                                                "pubsub",
                                                "6.2.0",
                                                "CHANNELS [<pattern>]",
                                                "    List the channels that have subscribers, optionally filtered by <pattern>.",
                                                "NUMPAT",
                                                "    Count the distinct patterns that have subscribers.",
                                                "NUMSUB [<channel> ...]",
                                                "    Count the subscribers of each channel, excluding pattern subscribers.",
                                                "SHARDCHANNELS [<pattern>]",
                                                "    List shard channels with subscribers.",
                                                "SHARDNUMSUB [<shardchannel> ...]",
                                                "    Count the subscribers of shard channels.")
                                        .group("pubsub"),
                                pubsub("numpat", "Counts the distinct patterns that have subscribers.")
                                        .since("2.8.0")
                                        .arity(2)
                                        .flags(PUBSUB, LOADING, STALE)
                                        .runs(this::countPatterns),
                                count("numsub", "2.8.0", Kind.CHANNEL, "Counts the subscribers of channels.")
                                        .complexity("O(N) for N channels given."),
                                list(
                                                "shardchannels",
                                                "7.0.0",
                                                Kind.SHARD,
                                                "Lists the shard channels that have subscribers.")
                                        .complexity("O(N) for N shard channels with subscribers."),
                                count("shardnumsub", "7.0.0", Kind.SHARD, "Counts the subscribers of shard channels.")
                                        .complexity("O(N) for N shard channels given.")),
                subscription("punsubscribe", "2.0.0", -1, "Unsubscribes from patterns.")
                        .complexity("O(N) for N patterns.")
                        .flags(SENTINEL)
                        .runs(call -> unsubscribe(call, Kind.PATTERN)),
                pubsub("spublish", "Sends a message to a shard channel.")
                        .since("7.0.0")
                        .complexity("O(N) for N subscribers of the shard channel.")
                        .arity(3)
                        .flags(PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE)
                        .keys(at(1, NOT_KEY))
                        .channels(Command.Channels.FIRST)
                        .runs(this::publishShard),
                subscription("ssubscribe", "7.0.0", -2, "Subscribes to shard channels.")
                        .complexity("O(N) for N shard channels.")
                        .keys(range(1, -1, 1, NOT_KEY))
                        .channels(Command.Channels.ALL)
                        .runs(this::subscribeShard),
                subscription("subscribe", "2.0.0", -2, "Subscribes to channels.")
                        .complexity("O(N) for N channels.")
                        .flags(SENTINEL)
                        .channels(Command.Channels.ALL)
                        .runs(call -> subscribe(call, Kind.CHANNEL)),
                subscription("sunsubscribe", "7.0.0", -1, "Unsubscribes from shard channels.")
                        .complexity("O(N) for N shard channels.")
                        .keys(range(1, -1, 1, NOT_KEY))
                        .runs(call -> unsubscribe(call, Kind.SHARD)),
                subscription("unsubscribe", "2.0.0", -1, "Unsubscribes from channels.")
                        .complexity("O(N) for N channels.")
                        .flags(SENTINEL)
                        .runs(call -> unsubscribe(call, Kind.CHANNEL)));
    }

    private static Command pubsub(String name, String summary) {
        return command(name, summary).group("pubsub");
    }

    private static Command subscription(String name, String since, int arity, String summary) {
        return pubsub(name, summary)
                .since(since)
                .arity(arity)
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, ALLOW_SUBSCRIBED);
    }

    private Command list(String name, String since, Kind kind, String summary) {
        return pubsub(name, summary)
                .since(since)
                .arity(-2)
                .flags(PUBSUB, LOADING, STALE)
                .runs(call -> listChannels(call, kind));
    }

    private Command count(String name, String since, Kind kind, String summary) {
        return pubsub(name, summary)
                .since(since)
                .arity(-2)
                .flags(PUBSUB, LOADING, STALE)
                .runs(call -> countSubscribers(call, kind));
    }

    private void subscribe(Call call, Kind kind) {
        if (!call.admitsEntries("subscriptions", Subscriptions.ENTRY_BYTES)) {
            return;
        }
        for (int i = 1; i < call.argc(); i++) {
            pubSub.subscribe(call.session(), kind, call.bytes(i));
        }
    }

    private void subscribeShard(Call call) {
        if (call.inTransaction()) {
            call.fail("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
            return;
        }
        subscribe(call, Kind.SHARD);
    }

    private void unsubscribe(Call call, Kind kind) {
        if (call.argc() == 1) {
            pubSub.unsubscribeAll(call.session(), kind);
        }
        for (int i = 1; i < call.argc(); i++) {
            pubSub.unsubscribe(call.session(), kind, call.bytes(i));
        }
    }

    /**
     * Returns true for a Sentinel hello message. Hellos are not propagated: sentinels publish them to every node
     * directly, and they would advance a restarted master's offset past the replication history it shares with its
     * replicas. They are also exempt from write pauses, because the sentinel's next command may be the one that ends
     * the pause.
     */
    private static boolean isHello(Args args) {
        return args.count() > 1 && args.is(1, "__sentinel__:hello");
    }

    private void publish(Call call) {
        if (!isHello(call.args())) {
            sendToOtherServers(call, false);
        }
        call.out().integer(pubSub.publish(call.bytes(1), call.bytes(2)));
    }

    private void publishShard(Call call) {
        sendToOtherServers(call, true);
        call.out().integer(pubSub.publishShard(call.bytes(1), call.bytes(2)));
    }

    private void sendToOtherServers(Call call, boolean sharded) {
        if (relay == null) {
            call.propagation().force();
        } else if (!call.fromMaster()) {
            relay.publish(call.session().client(), sharded, call.bytes(1), call.bytes(2));
        }
    }

    private void listChannels(Call call, Kind kind) {
        if (call.argc() > 3) {
            call.fail(Errors.subcommandSyntax("PUBSUB", call.args().text(1)));
            return;
        }
        byte[] pattern = call.argc() == 3 ? call.bytes(2) : null;
        Replies out = call.out();
        int mark = out.open();
        int count = 0;
        for (ByteKey channel : pubSub.all(kind).keySet()) {
            if (pattern == null || Glob.matches(pattern, channel.bytes(), false)) {
                out.bulk(channel.bytes());
                count++;
            }
        }
        out.closeArray(mark, count);
    }

    private void countSubscribers(Call call, Kind kind) {
        Replies out = call.out();
        out.array(2L * (call.argc() - 2));
        for (int i = 2; i < call.argc(); i++) {
            byte[] channel = call.bytes(i);
            Set<Session> subscribers = pubSub.all(kind).get(new ByteKey(channel));
            out.bulk(channel);
            out.integer(subscribers == null ? 0 : subscribers.size());
        }
    }

    private void countPatterns(Call call) {
        call.out().integer(pubSub.all(Kind.PATTERN).size());
    }
}

package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.state.reply.Replies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** XINFO: reports on a stream, its groups and their consumers. */
final class StreamInfo {

    private static final long SHOWN_COUNT = 10;

    public static final List<Command> FAMILY = List.of(Command.command(
                    "xinfo", "Inspects streams, groups and consumers. See the subcommands.")
            .since("5.0.0")
            .complexity("Depends on the subcommand.")
            .group("stream")
            .arity(-2)
            .sub(
                    sub("stream", "Describes a stream; FULL adds its entries and groups.", -3)
                            .runs(StreamInfo::stream),
                    sub("groups", "Lists the consumer groups of a stream.", 3).runs(StreamInfo::groups),
                    sub("consumers", "Lists the consumers of a group.", 4)
                            .tips("nondeterministic_output")
                            .runs(StreamInfo::consumers),
                    Help.of(
                                    "xinfo",
                                    "5.0.0",
                                    "CONSUMERS <key> <groupname>",
                                    "    List the consumers of a group.",
                                    "GROUPS <key>",
                                    "    List the stream's consumer groups.",
                                    "STREAM <key> [FULL [COUNT <count>]]",
                                    "    Describe the stream.")
                            .group("stream")
                            .acl(AclCategory.STREAM)));

    private StreamInfo() {}

    private static Command sub(String name, String summary, int arity) {
        return StreamCommands.stream(name, summary)
                .arity(arity)
                .flags(CommandFlag.READONLY)
                .keys(at(2, READ));
    }

    private static @Nullable StreamValue present(Call call) {
        StreamValue stream = call.read(2, StreamValue.class);
        if (stream == null && !call.failed()) {
            call.fail(Errors.NO_SUCH_KEY);
        }
        return stream;
    }

    private static void named(Replies out, String name, StreamId id) {
        out.bulk(name);
        EntryReplies.id(out, id);
    }

    private static void namedOrNil(Replies out, String name, long number, long unknown) {
        out.bulk(name);
        if (number == unknown) {
            out.nil();
        } else {
            out.integer(number);
        }
    }

    // ------------------------------------------------------------------ STREAM

    private static void stream(Call call) {
        StreamValue stream = present(call);
        if (stream == null) {
            return;
        }
        Args args = call.args();
        int argc = call.argc();
        if (argc == 3) {
            replyShort(call, stream);
            return;
        }
        if (argc != 4 && argc != 6 || !args.is(3, "full") || argc == 6 && !args.is(4, "count")) {
            StreamGroupCommands.failSubcommand(call);
            return;
        }
        long count = argc == 6 ? call.integerArg(5) : SHOWN_COUNT;
        if (!call.failed()) {
            replyFull(call, stream, count < 0 ? SHOWN_COUNT : count);
        }
    }

    private static void replyHead(Call call, StreamValue stream) {
        Replies out = call.out();
        out.field("length", stream.size());
        out.field("radix-tree-keys", stream.blockCount());
        out.field("radix-tree-nodes", stream.radixTreeNodes());
        named(out, "last-generated-id", stream.lastId());
        named(out, "max-deleted-entry-id", stream.maxDeletedId());
        out.field("entries-added", stream.entriesAdded());
        named(out, "recorded-first-entry-id", stream.firstId());
    }

    private static void replyIdempotency(Call call, StreamValue stream) {
        Replies out = call.out();
        StreamIdempotency state = stream.idempotency();
        boolean unset = state.durationSeconds() == 0;
        out.field("idmp-duration", unset ? call.settings().streamIdmpDurationSeconds : state.durationSeconds());
        out.field("idmp-maxsize", unset ? call.settings().streamIdmpMaxSize : state.maxSize());
        out.field("pids-tracked", state.liveProducers(call.nowMillis()));
        out.field("iids-tracked", state.liveRecords(call.nowMillis()));
        out.field("iids-added", state.added());
        out.field("iids-duplicates", state.duplicates());
    }

    private static void replyShort(Call call, StreamValue stream) {
        Replies out = call.out();
        out.map(16);
        replyHead(call, stream);
        replyIdempotency(call, stream);
        out.field("groups", stream.groups().size());
        out.bulk("first-entry");
        replyOne(out, stream.cursor(StreamId.MIN, StreamId.MAX, false));
        out.bulk("last-entry");
        replyOne(out, stream.cursor(StreamId.MIN, StreamId.MAX, true));
    }

    private static void replyOne(Replies out, StreamCursor cursor) {
        if (cursor.next()) {
            EntryReplies.entry(out, cursor);
        } else {
            out.nil();
        }
    }

    private static void replyFull(Call call, StreamValue stream, long count) {
        Replies out = call.out();
        // Redis 7.4 and Valkey have exactly nine fields here, so a stream that never used IDMP keeps that shape.
        boolean idempotent =
                stream.idempotency().added() > 0 || !stream.idempotency().isPlain();
        out.map(idempotent ? 15 : 9);
        replyHead(call, stream);
        if (idempotent) {
            replyIdempotency(call, stream);
        }
        out.bulk("entries");
        EntryReplies.entries(out, stream.cursor(StreamId.MIN, StreamId.MAX, false), count);
        out.bulk("groups");
        out.array(stream.groups().size());
        for (StreamGroup group : stream.groups()) {
            replyGroup(out, stream, group, count);
        }
    }

    private static void replyGroup(Replies out, StreamValue stream, StreamGroup group, long count) {
        out.map(8);
        out.field("name", group.name());
        replyProgress(out, stream, group);
        out.field("pel-count", group.pending());
        out.field("nacked-count", group.released());
        out.bulk("pending");
        int mark = out.open();
        int shown = 0;
        for (long place = group.firstPending();
                place >= 0 && (count == 0 || shown < count);
                place = group.nextPending(place)) {
            out.array(4);
            EntryReplies.id(out, group.pendingId(place));
            out.bulk(StreamClaims.ownerName(group, place));
            out.integer(group.deliveredAtMillis(place));
            out.integer(group.deliveries(place));
            shown++;
        }
        out.closeArray(mark, shown);
        out.bulk("consumers");
        out.array(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            replyConsumer(out, group, consumer, count);
        }
    }

    private static void replyProgress(Replies out, StreamValue stream, StreamGroup group) {
        named(out, "last-delivered-id", group.lastId());
        namedOrNil(out, "entries-read", group.entriesRead(), StreamGroup.UNKNOWN);
        namedOrNil(out, "lag", stream.lag(group), StreamValue.UNKNOWN_LAG);
    }

    private static void replyConsumer(Replies out, StreamGroup group, StreamConsumer consumer, long count) {
        out.map(5);
        out.field("name", consumer.name());
        out.field("seen-time", consumer.seenAtMillis());
        out.field("active-time", consumer.activeAtMillis());
        out.field("pel-count", consumer.pending());
        out.bulk("pending");
        int mark = out.open();
        int shown = 0;
        for (long place = group.pendingFrom(consumer, StreamId.MIN);
                place >= 0 && (count == 0 || shown < count);
                place = group.nextPending(consumer, place)) {
            out.array(3);
            EntryReplies.id(out, group.pendingId(place));
            out.integer(group.deliveredAtMillis(place));
            out.integer(group.deliveries(place));
            shown++;
        }
        out.closeArray(mark, shown);
    }

    // ------------------------------------------------------------------ GROUPS, CONSUMERS

    private static void groups(Call call) {
        StreamValue stream = present(call);
        if (stream == null) {
            return;
        }
        Replies out = call.out();
        out.array(stream.groups().size());
        for (StreamGroup group : stream.groups()) {
            out.map(6);
            out.field("name", group.name());
            out.field("consumers", group.consumers().size());
            out.field("pending", group.pending());
            replyProgress(out, stream, group);
        }
    }

    private static void consumers(Call call) {
        StreamGroup group = StreamGroupCommands.group(call, present(call));
        if (group == null) {
            return;
        }
        Replies out = call.out();
        out.array(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            out.map(4);
            out.field("name", consumer.name());
            out.field("pending", consumer.pending());
            out.field("idle", Math.max(0, call.nowMillis() - consumer.seenAtMillis()));
            long activeAt = consumer.activeAtMillis();
            out.field("inactive", activeAt == StreamConsumer.NEVER ? -1 : Math.max(0, call.nowMillis() - activeAt));
        }
    }
}

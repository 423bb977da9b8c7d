package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.instance.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that add, read and remove stream entries. */
public final class StreamCommands {

    private static final byte[] EQUALS = {'='};
    private static final byte[] XADD = EntryReplies.word("XADD");
    private static final String PER_ENTRY_RETURNED = "O(N) for N entries returned.";

    public static final List<Command> FAMILY = List.of(
            stream("xadd", "Appends an entry to a stream, creating the stream if needed, and optionally trims it.")
                    .complexity("O(1), plus O(N) for N entries trimmed.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .tips("nondeterministic_output")
                    .runs(StreamCommands::xadd),
            stream("xlen", "Counts a stream's entries.")
                    .arity(2)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(StreamCommands::xlen),
            stream("xrange", "Reads the stream entries between two IDs, inclusive.")
                    .complexity(PER_ENTRY_RETURNED)
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> range(call, false)),
            stream("xrevrange", "Reads the stream entries between two IDs, newest first.")
                    .complexity(PER_ENTRY_RETURNED)
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> range(call, true)),
            stream("xdel", "Deletes stream entries by ID and returns the number deleted.")
                    .complexity("O(log(N)) per entry, for a stream of N entries.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .runs(StreamCommands::xdel),
            stream("xtrim", "Trims a stream to a maximum length or a minimum ID.")
                    .complexity("O(N) for N entries removed; whole blocks are removed at once.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .tips("nondeterministic_output")
                    .runs(StreamCommands::xtrim),
            stream("xsetid", "Sets a stream's last ID and related counters.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(StreamCommands::xsetid));

    private StreamCommands() {}

    /** Starts the declaration of a stream command. */
    static Command stream(String name, String summary) {
        return Command.command(name, summary).since("5.0.0").group("stream").acl(AclCategory.STREAM);
    }

    // ------------------------------------------------------------------ XADD

    private static void xadd(Call call) {
        Trimming trimming = Trimming.of(call, true);
        if (trimming == null) {
            return;
        }
        int first = trimming.end() + 1;
        int words = call.argc() - first;
        if (words < 2 || words % 2 == 1) {
            call.fail(Errors.arity(call.command().fullName()));
            return;
        }
        IdArgs.RequestedId wanted = trimming.wanted();
        if (wanted != null && wanted.isSequenceGiven() && wanted.id().isZero()) {
            call.fail("ERR The ID specified in XADD must be greater than 0-0");
            return;
        }
        StreamValue present = call.write(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (present == null && trimming.isKeyNeeded()) {
            call.out().nil();
            return;
        }
        StreamValue stream = present == null ? IdempotencyCommands.newStream(call) : present;
        int idempotencyArg = trimming.idempotencyArg();
        IdempotentMessage message = idempotencyArg == 0 ? null : new IdempotentMessage(call, idempotencyArg, first);
        if (message != null && message.replyIfDuplicate(stream, wanted != null)) {
            return;
        }
        StreamId id = idFor(call, stream, wanted);
        if (id == null) {
            return;
        }
        if (bytes(call.args(), first) > StreamValue.BYTES_MAX) {
            call.fail("ERR Elements are too large to be stored");
            return;
        }
        Settings settings = call.settings();
        if (present == null) {
            call.put(1, stream);
        }
        stream.add(id, call.args(), first, words / 2, settings.streamNodeMaxBytes, settings.streamNodeMaxEntries);
        if (message != null) {
            message.record(stream, id);
            noteFeature(call, ValueFeature.STREAM_IDEMPOTENCE);
        }
        EntryReplies.id(call.out(), id);
        call.modified(1, NotifyClass.STREAM, "xadd");
        if (trimming.apply(stream) > 0) {
            call.notifyOnly(1, NotifyClass.STREAM, "xtrim");
        }
        if (trimming.hasNewerOptions()) {
            propagateInSteps(call, trimming, id, message);
        } else {
            propagate(call, trimming, stream, wanted == null || !wanted.isSequenceGiven() ? id : null);
        }
        call.wake(1);
    }

    /** Propagates XADD without options, then the idempotency record, then the trimming, which may remove the entry. */
    private static void propagateInSteps(
            Call call, Trimming trimming, StreamId id, @Nullable IdempotentMessage message) {
        call.propagation().begin(2 + call.argc() - trimming.end(), XADD, 1);
        call.propagation().arg(EntryReplies.word(id));
        for (int i = trimming.end() + 1; i < call.argc(); i++) {
            call.propagation().copyArg(i);
        }
        if (message != null) {
            message.propagate(id);
        }
        trimming.propagateEffect();
    }

    private static @Nullable StreamId idFor(Call call, StreamValue stream, IdArgs.@Nullable RequestedId wanted) {
        StreamId last = stream.lastId();
        if (last.equals(StreamId.MAX)) {
            call.fail("ERR The stream has exhausted the last possible ID, unable to add more items");
            return null;
        }
        StreamId id;
        if (wanted == null) {
            id = stream.nextId(call.nowMillis());
        } else if (!wanted.isSequenceGiven() && wanted.id().millis() == last.millis()) {
            id = last.sequence() == -1 ? last : last.next();
        } else {
            id = wanted.id();
        }
        if (id.compareTo(last) <= 0) {
            call.fail("ERR The ID specified in XADD is equal or smaller than the target stream top item");
            return null;
        }
        return id;
    }

    private static long bytes(Args args, int first) {
        long sum = 0;
        for (int i = first; i < args.count(); i++) {
            sum += args.length(i);
        }
        return sum;
    }

    /** Propagates a deterministic form of the command, with the generated ID and an exact trimming threshold. */
    private static void propagate(Call call, Trimming trimming, StreamValue stream, @Nullable StreamId given) {
        if (given == null && !trimming.isApproximate() || !call.propagation().propagates()) {
            return;
        }
        call.propagation().begin(call.argc());
        for (int i = 0; i < call.argc(); i++) {
            if (given != null && i == trimming.end()) {
                call.propagation().arg(EntryReplies.word(given));
            } else if (trimming.isApproximate() && i == trimming.boundArg() - 1) {
                call.propagation().arg(EQUALS);
            } else if (trimming.isApproximate() && i == trimming.boundArg()) {
                call.propagation().arg(trimming.bound(stream));
            } else {
                call.propagation().copyArg(i);
            }
        }
    }

    // ------------------------------------------------------------------ reading

    private static void xlen(Call call) {
        StreamValue stream = call.read(1, StreamValue.class);
        if (!call.failed()) {
            call.out().integer(stream == null ? 0 : stream.size());
        }
    }

    private static void range(Call call, boolean backwards) {
        StreamId start = IdArgs.start(call, backwards ? 3 : 2);
        StreamId end = start == null ? null : IdArgs.end(call, backwards ? 2 : 3);
        if (start == null || end == null) {
            return;
        }
        long count = -1;
        for (int i = 4; i < call.argc(); i += 2) {
            if (!call.args().is(i, "count") || i + 1 == call.argc()) {
                call.fail(Errors.SYNTAX);
                return;
            }
            count = Math.max(0, call.integerArg(i + 1));
            if (call.failed()) {
                return;
            }
        }
        StreamValue stream = call.read(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null) {
            call.out().array(0);
        } else if (count == 0) {
            call.out().nilArray();
        } else {
            StreamCursor cursor = stream.cursor(start, end, backwards);
            EntryReplies.entries(call.out(), cursor, Math.max(0, count));
        }
    }

    // ------------------------------------------------------------------ removing

    private static void xdel(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null) {
            call.out().integer(0);
            return;
        }
        StreamId[] ids = ids(call, 2, call.argc());
        if (ids == null) {
            return;
        }
        int deleted = 0;
        for (StreamId id : ids) {
            if (stream.delete(id)) {
                deleted++;
            }
        }
        if (deleted > 0) {
            call.modified(1, NotifyClass.STREAM, "xdel");
            call.addChanges(deleted - 1);
        }
        call.out().integer(deleted);
    }

    /** Parses the arguments in {@code [first, end)} as IDs. Replies with an error and returns null if one is invalid. */
    static StreamId @Nullable [] ids(Call call, int first, int end) {
        StreamId[] ids = new StreamId[end - first];
        for (int i = 0; i < ids.length; i++) {
            StreamId id = IdArgs.exact(call, first + i);
            if (id == null) {
                return null;
            }
            ids[i] = id;
        }
        return ids;
    }

    private static void xtrim(Call call) {
        Trimming trimming = Trimming.of(call, false);
        if (trimming == null) {
            return;
        }
        StreamValue stream = call.write(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        long removed = stream == null ? 0 : trimming.apply(stream);
        if (stream != null && removed > 0) {
            call.modified(1, NotifyClass.STREAM, "xtrim");
            call.addChanges(removed - 1);
            if (trimming.hasNewerOptions()) {
                trimming.propagateEffect();
            } else {
                propagate(call, trimming, stream, null);
            }
        }
        call.out().integer(removed);
    }

    // ------------------------------------------------------------------ XSETID

    private static void xsetid(Call call) {
        StreamId id = IdArgs.exact(call, 2);
        if (id == null) {
            return;
        }
        long entriesAdded = -1;
        StreamId maxDeleted = StreamId.MIN;
        for (int i = 3; i < call.argc(); i += 2) {
            boolean more = i + 1 < call.argc();
            if (more && call.args().is(i, "entriesadded")) {
                entriesAdded = call.integerArg(i + 1);
                if (!call.failed() && entriesAdded < 0) {
                    call.fail("ERR entries_added must be positive");
                }
            } else if (more && call.args().is(i, "maxdeletedid")) {
                StreamId given = IdArgs.exact(call, i + 1);
                if (given != null && id.compareTo(given) < 0) {
                    call.fail("ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
                } else if (given != null) {
                    maxDeleted = given;
                }
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return;
            }
        }
        StreamValue stream = call.write(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null) {
            call.fail(Errors.NO_SUCH_KEY);
            return;
        }
        setId(call, stream, id, entriesAdded, maxDeleted);
    }

    private static void setId(Call call, StreamValue stream, StreamId id, long entriesAdded, StreamId maxDeleted) {
        // A Redis 7.0 master allows this.
        if (id.compareTo(stream.maxDeletedId()) < 0 && !call.fromMaster()) {
            call.fail("ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
            return;
        }
        if (stream.size() > 0 && id.compareTo(stream.lastEntryId()) < 0) {
            call.fail("ERR The ID specified in XSETID is smaller than the target stream top item");
            return;
        }
        if (entriesAdded != -1 && stream.size() > entriesAdded) {
            call.fail("ERR The entries_added specified in XSETID is smaller than the target stream length");
            return;
        }
        stream.setLastId(id);
        if (entriesAdded != -1) {
            stream.setEntriesAdded(entriesAdded);
            capEntriesRead(call, stream);
        }
        if (!maxDeleted.isZero()) {
            stream.setMaxDeletedId(maxDeleted);
        }
        call.out().ok();
        call.addChanges(1);
        call.notifyOnly(1, NotifyClass.STREAM, "xsetid");
    }

    /**
     * Keeps the groups' lag from becoming negative. Each new count is propagated explicitly, because not every server caps it; a
     * master's counts are therefore left as they are.
     */
    private static void capEntriesRead(Call call, StreamValue stream) {
        List<StreamGroup> ahead = stream.groups().stream()
                .filter(group -> group.entriesRead() > stream.entriesAdded())
                .toList();
        if (ahead.isEmpty() || call.fromMaster()) {
            return;
        }
        call.propagation().command(call.args().toArrays());
        for (StreamGroup group : ahead) {
            group.setLast(group.lastId(), stream.entriesAdded());
            new ClaimPropagator(call, call.bytes(1), group).lastId();
        }
    }

    /** Records that the stream at argument 1 now needs a newer RDB version. */
    static void noteFeature(Call call, ValueFeature feature) {
        Args args = call.args();
        call.db().noteFeature(args.array(1), args.offset(1), args.length(1), feature);
    }
}

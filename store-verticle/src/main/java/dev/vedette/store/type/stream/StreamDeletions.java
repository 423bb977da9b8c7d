package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.stream.StreamCommands.stream;

import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * XDELEX and XACKDEL: delete stream entries under a {@link ReferencePolicy}. Both are propagated as XACK and XDEL, which
 * every replica can apply.
 */
final class StreamDeletions {

    static final byte[] XDEL = EntryReplies.word("XDEL");

    /** The replies for one ID. */
    private static final int MISSING = -1;

    private static final int DELETED = 1;
    private static final int AWAITED = 2;

    public static final List<Command> FAMILY = List.of(
            stream(
                            "xdelex",
                            "Deletes stream entries, with a choice of how to treat consumer groups that refer to them.")
                    .since("8.2.0")
                    .complexity("O(G) per ID, for G consumer groups.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .runs(call -> run(call, false)),
            stream("xackdel", "Acknowledges entries in a consumer group and deletes them from the stream.")
                    .since("8.2.0")
                    .complexity("O(G) per ID, for G consumer groups.")
                    .arity(-6)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, List.of("RW", "update", "delete")))
                    .runs(call -> run(call, true)));

    private final Call call;
    private final Acknowledgements acknowledged = new Acknowledgements();
    private final List<StreamId> deleted = new ArrayList<>();
    private @Nullable ReferencePolicy policy;
    private int firstId;
    private int idCount;

    private StreamDeletions(Call call) {
        this.call = call;
    }

    private static void run(Call call, boolean acknowledges) {
        StreamValue stream = call.write(1, StreamValue.class);
        StreamDeletions deletion = new StreamDeletions(call);
        deletion.parse(acknowledges ? 3 : 2);
        if (call.failed()) {
            return;
        }
        StreamGroup group = stream != null && acknowledges ? stream.group(call.bytes(2)) : null;
        if (stream != null && (group != null || !acknowledges)) {
            deletion.delete(stream, group);
            return;
        }
        call.out().array(deletion.idCount);
        for (int i = 0; i < deletion.idCount; i++) {
            call.out().integer(MISSING);
        }
    }

    private void parse(int from) {
        int i = from;
        while (i < call.argc() && !call.failed()) {
            ReferencePolicy named = ReferencePolicy.of(call.args(), i);
            if (named != null && policy == null) {
                policy = named;
                i++;
            } else if (i + 1 < call.argc() && call.args().is(i, "ids")) {
                long count = call.integerArg(i + 1, 1, Long.MAX_VALUE, "ERR Number of IDs must be a positive integer");
                firstId = i + 2;
                if (!call.failed() && count > call.argc() - firstId) {
                    call.fail("ERR The `numids` parameter must match the number of arguments");
                }
                idCount = (int) count;
                i = firstId + idCount;
            } else {
                call.fail(Errors.SYNTAX);
            }
        }
        if (!call.failed() && firstId == 0) {
            call.fail("ERR IDS option is required");
        }
    }

    /** Deletes the entries. With a group, only those that are pending in it are acknowledged and deleted. */
    private void delete(StreamValue stream, @Nullable StreamGroup group) {
        StreamId[] ids = StreamCommands.ids(call, firstId, firstId + idCount);
        if (ids == null) {
            return;
        }
        call.out().array(ids.length);
        for (StreamId id : ids) {
            call.out().integer(delete(stream, group, id));
        }
        call.addChanges(acknowledged.count());
        acknowledged.propagate(call);
        if (!deleted.isEmpty()) {
            call.modified(1, NotifyClass.STREAM, "xdel");
            call.addChanges(deleted.size() - 1L);
            EntryReplies.propagate(call, deleted, XDEL, call.bytes(1));
        }
    }

    private int delete(StreamValue stream, @Nullable StreamGroup group, StreamId id) {
        if (group != null && !acknowledged.add(group, id)) {
            return MISSING;
        }
        if (policy == ReferencePolicy.ACKED && Acknowledgements.isAwaited(stream, id)) {
            return AWAITED;
        }
        if (policy == ReferencePolicy.DELREF) {
            acknowledged.addAll(stream, id);
        }
        boolean existed = stream.delete(id);
        if (existed) {
            deleted.add(id);
        }
        return existed || group != null ? DELETED : MISSING;
    }
}

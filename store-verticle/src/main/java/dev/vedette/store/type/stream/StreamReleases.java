package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** XNACK: returns pending entries to their group unacknowledged, so that any consumer can claim them at once. */
final class StreamReleases {

    public static final List<Command> FAMILY = List.of(StreamCommands.stream(
                    "xnack", "Releases pending entries without acknowledging them, for immediate redelivery.")
            .since("8.8.0")
            .complexity("O(log(N)) per ID, for N pending entries in the group.")
            .arity(-7)
            .flags(CommandFlag.WRITE, CommandFlag.FAST)
            .keys(at(1, UPDATE))
            .runs(StreamReleases::xnack));

    /** The reason for the release, which determines the new delivery count. */
    private enum Mode {
        /** The delivery does not count. */
        SILENT,
        /** The delivery counts as a failed attempt. */
        FAIL,
        /** The entry cannot be processed; the count becomes the maximum. */
        FATAL;

        static @Nullable Mode of(Args args, int arg) {
            if (args.is(arg, "silent")) {
                return SILENT;
            } else if (args.is(arg, "fail")) {
                return FAIL;
            }
            return args.is(arg, "fatal") ? FATAL : null;
        }

        long deliveries(long before) {
            return switch (this) {
                case SILENT -> Math.max(0, before - 1);
                case FAIL -> before;
                case FATAL -> Long.MAX_VALUE;
            };
        }
    }

    private boolean force;
    /** The delivery count to set, or -1 if RETRYCOUNT was not given. */
    private long deliveries = -1;

    private int firstId;
    private int endOfIds;

    private StreamReleases() {}

    private static void xnack(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        StreamGroup group = stream == null ? null : stream.group(call.bytes(2));
        Mode mode = Mode.of(call.args(), 3);
        if (stream == null || group == null) {
            StreamClaims.failNoGroup(call);
        } else if (mode == null) {
            call.fail("ERR mode must be SILENT, FAIL, or FATAL");
        } else {
            new StreamReleases().release(call, stream, group, mode);
        }
    }

    private void release(Call call, StreamValue stream, StreamGroup group, Mode mode) {
        int arg = 4;
        while (arg < call.argc() && !call.failed()) {
            arg = option(call, arg);
        }
        if (!call.failed() && firstId == 0) {
            call.fail("ERR syntax error, expected IDS keyword");
        }
        StreamId[] ids = call.failed() ? null : StreamCommands.ids(call, firstId, endOfIds);
        if (ids == null) {
            return;
        }
        int released = 0;
        for (StreamId id : ids) {
            long position = group.findPending(id);
            if (position < 0 && force && stream.contains(id)) {
                position = group.addPending(id, 0, 0);
            }
            if (position >= 0) {
                group.release(position, deliveries >= 0 ? deliveries : mode.deliveries(group.deliveries(position)));
                released++;
            }
        }
        call.out().integer(released);
        call.addChanges(released);
        if (released > 0) {
            StreamCommands.noteFeature(call, ValueFeature.STREAM_NACK);
            call.wake(1);
        }
    }

    /** Parses one option and returns the index of the next argument. */
    private int option(Call call, int arg) {
        Args args = call.args();
        boolean more = arg + 1 < args.count();
        if (more && args.is(arg, "ids")) {
            long count = call.integerArg(arg + 1, 1, Integer.MAX_VALUE, "ERR numids must be a positive integer");
            firstId = arg + 2;
            if (!call.failed() && count > args.count() - firstId) {
                call.fail("ERR number of IDs doesn't match numids");
            }
            endOfIds = firstId + (int) count;
            return endOfIds;
        } else if (more && args.is(arg, "retrycount")) {
            deliveries = call.integerArg(arg + 1);
            if (deliveries < 0) {
                call.fail("ERR Invalid RETRYCOUNT value, must be >= 0");
            }
            return arg + 2;
        } else if (args.is(arg, "force")) {
            force = true;
        } else {
            call.fail("ERR Unrecognized XNACK option '" + args.latin(arg) + "'");
        }
        return arg + 1;
    }
}

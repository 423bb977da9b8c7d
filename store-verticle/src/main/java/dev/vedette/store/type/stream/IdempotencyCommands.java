package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.stream.StreamCommands.stream;

import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.util.List;

/** XCFGSET and XIDMPRECORD: change the state with which XADD detects duplicate messages. */
final class IdempotencyCommands {

    private static final int DURATION_MAX_SECONDS = 86_400;
    private static final int SIZE_MAX = 10_000;

    public static final List<Command> FAMILY = List.of(
            stream("xcfgset", "Sets how long and how many idempotent IDs a stream keeps per producer.")
                    .since("8.6.0")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(IdempotencyCommands::xcfgset),
            stream("xidmprecord", "Records a producer's idempotent ID for an existing entry. Used in replication.")
                    .since("8.6.2")
                    .arity(5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(IdempotencyCommands::xidmprecord));

    private IdempotencyCommands() {}

    /** Returns the state of a stream that may be modified, with the directives' limits if it has none yet. */
    static StreamIdempotency state(Call call, StreamValue stream) {
        StreamIdempotency state = stream.writableIdempotency();
        state.inherit(call.settings().streamIdmpDurationSeconds, call.settings().streamIdmpMaxSize);
        return state;
    }

    /** Creates an empty stream with the current limits. */
    static StreamValue newStream(Call call) {
        StreamValue stream = new StreamValue();
        // A small stream grows in many steps, each of which would leave garbage on the heap.
        call.keyspace().attach(stream);
        stream.initIdempotency(call.settings().streamIdmpDurationSeconds, call.settings().streamIdmpMaxSize);
        return stream;
    }

    private static void xcfgset(Call call) {
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            failIfMissing(call);
            return;
        }
        int duration = 0;
        int size = 0;
        for (int i = 2; i < call.argc() && !call.failed(); i += 2) {
            boolean more = i + 1 < call.argc();
            if (more && call.args().is(i, "idmp-duration")) {
                duration = limitArg(call, i + 1, duration, "IDMP-DURATION", DURATION_MAX_SECONDS, "seconds");
            } else if (more && call.args().is(i, "idmp-maxsize")) {
                size = limitArg(call, i + 1, size, "IDMP-MAXSIZE", SIZE_MAX, "entries");
            } else {
                call.fail(Errors.SYNTAX);
            }
        }
        if (call.argc() == 2) {
            call.fail("ERR At least one parameter must be specified");
        }
        if (call.failed()) {
            return;
        }
        StreamIdempotency state = state(call, stream);
        duration = duration == 0 ? state.durationSeconds() : duration;
        size = size == 0 ? state.maxSize() : size;
        if (duration != state.durationSeconds() || size != state.maxSize()) {
            state.configure(duration, size);
            StreamCommands.noteFeature(call, ValueFeature.STREAM_IDEMPOTENCE);
            call.modifiedSilently(1);
        }
        call.out().ok();
    }

    /** Parses a limit from 1 to {@code max}. {@code earlier} is its value so far, or 0 if it has not been given. */
    private static int limitArg(Call call, int arg, int earlier, String option, int max, String unit) {
        if (earlier != 0) {
            call.fail("ERR " + option + " specified multiple times");
            return 0;
        }
        long value = call.integerArg(arg);
        if (!call.failed() && (value < 1 || value > max)) {
            call.fail("ERR " + option + " must be between 1 and " + max + " " + unit);
        }
        return (int) value;
    }

    private static void failIfMissing(Call call) {
        if (!call.failed()) {
            call.fail(Errors.NO_SUCH_KEY);
        }
    }

    private static void xidmprecord(Call call) {
        StreamId id = IdArgs.exact(call, 4);
        if (id == null) {
            return;
        }
        if (call.args().length(2) == 0 || call.args().length(3) == 0) {
            call.fail("ERR " + (call.args().length(2) == 0 ? "producer" : "idempotent") + " ID must be non-empty");
            return;
        }
        StreamValue stream = call.write(1, StreamValue.class);
        if (stream == null) {
            failIfMissing(call);
            return;
        }
        // A rewritten AOF can hold records of entries that have been trimmed.
        if (!stream.contains(id) && !call.fromMaster()) {
            call.fail("ERR No such message in stream");
            return;
        }
        StreamIdempotency state = state(call, stream);
        StreamId known = state.find(call.bytes(2), call.bytes(3), call.nowMillis());
        // The master's clock decides whether an earlier record has expired.
        if (known != null && !known.equals(id) && !call.fromMaster()) {
            call.fail("ERR IID already exists for this producer with a different stream ID");
            return;
        }
        if (!id.equals(known)) {
            state.expire(call.nowMillis());
            state.record(call.bytes(2), call.bytes(3), id);
            StreamCommands.noteFeature(call, ValueFeature.STREAM_IDEMPOTENCE);
            call.modifiedSilently(1);
        }
        call.out().ok();
    }
}

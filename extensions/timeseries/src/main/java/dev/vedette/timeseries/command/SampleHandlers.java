package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;
import dev.vedette.timeseries.aggregate.Buckets;
import dev.vedette.timeseries.series.Compaction;
import dev.vedette.timeseries.series.DuplicatePolicy;
import dev.vedette.timeseries.series.SeriesValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that add and delete samples. Replicas receive only the accepted samples, each with its timestamp. */
final class SampleHandlers {

    private static final String NOT_A_SERIES = "the key is not a TSDB key";
    private static final byte[] ADD = ByteText.bytes("TS.ADD");
    private static final byte[] ON_DUPLICATE = ByteText.bytes("ON_DUPLICATE");

    private SampleHandlers() {}

    static void add(ModuleCall call) {
        Args args = call.args();
        double value = SampleText.parse(args, 3);
        long time = timestamp(call, 1);
        Options options = new Options(args, 4);
        Object entry = call.lookupForWrite(1);
        DuplicatePolicy override = entry == null ? null : SeriesArguments.policy(options, "on_duplicate");
        SeriesValue series = entry == null ? create(call, options) : series(call, entry);
        DuplicatePolicy policy = override == null ? policy(call, series) : override;
        if (store(call, series, time, value, policy)) {
            if (entry == null || args.is(2, "*") || series.options().policy() == null) {
                propagateAdd(call, 1, time, policy);
            }
            call.modified(1, NotifyClass.MODULE, "ts.add");
        }
    }

    private static void propagateAdd(ModuleCall call, int keyArg, long time, DuplicatePolicy policy) {
        call.propagate(
                ADD,
                call.args().bytes(keyArg),
                digits(time),
                call.args().bytes(keyArg + 2),
                ON_DUPLICATE,
                ByteText.bytes(policy.name()));
    }

    private record Accepted(int keyArg, long time, DuplicatePolicy policy) {}

    static void addMany(ModuleCall call) {
        Args args = call.args();
        if (args.count() % 3 != 1) {
            throw Refusal.arity(args);
        }
        call.out().array(args.count() / 3);
        List<Accepted> accepted = new ArrayList<>();
        boolean usesDirective = false;
        boolean verbatim = true;
        for (int arg = 1; arg < args.count(); arg += 3) {
            try {
                double value = SampleText.parse(args, arg + 2);
                long time = timestamp(call, arg);
                SeriesValue series = series(call, call.lookupForWrite(arg));
                DuplicatePolicy policy = policy(call, series);
                if (store(call, series, time, value, policy)) {
                    call.modified(arg, NotifyClass.MODULE, "ts.add");
                    accepted.add(new Accepted(arg, time, policy));
                    usesDirective |= series.options().policy() == null;
                    verbatim &= !args.is(arg + 1, "*");
                }
            } catch (Refusal refusal) {
                call.out().error(refusal.reply());
            }
        }
        if (usesDirective) {
            accepted.forEach(sample -> propagateAdd(call, sample.keyArg, sample.time, sample.policy));
        } else if (!accepted.isEmpty() && (!verbatim || accepted.size() < args.count() / 3)) {
            List<byte[]> words = new ArrayList<>(List.of(args.bytes(0)));
            accepted.forEach(sample -> Collections.addAll(
                    words, args.bytes(sample.keyArg), digits(sample.time), args.bytes(sample.keyArg + 2)));
            call.propagate(words.toArray(byte[][]::new));
        }
    }

    static void increment(ModuleCall call, int sign) {
        Options options = new Options(call.args(), 3);
        Object entry = call.lookupForWrite(1);
        SeriesValue existing = entry == null ? null : SeriesKeys.require(call, entry);
        double amount = options.number(2, "invalid increase/decrease value");
        int at = options.find("timestamp");
        long time = at < 0 || options.text(at + 1).equals("*")
                ? now(call, 1)
                : options.timestamp(at + 1, "invalid timestamp");
        SeriesValue series = existing == null ? create(call, options) : existing;
        if (time < series.samples().lastTime()) {
            throw new Refusal("TSDB: timestamp must be equal to or higher than the maximum existing timestamp");
        }
        if (Double.isNaN(series.samples().lastValue())) {
            throw Refusal.of("cannot increment/decrement NaN value");
        }
        if (store(call, series, time, series.samples().lastValue() + sign * amount, DuplicatePolicy.LAST)) {
            call.propagate(ByteText.bytes(List.of(
                    call.args().latin(0), series.key(), Doubles.text(amount), "TIMESTAMP", Long.toString(time))));
            call.modified(1, NotifyClass.GENERIC, call.commandName());
        }
    }

    static void delete(ModuleCall call) {
        Options options = new Options(call.args(), 4);
        long from = RangeArguments.from(options, 2);
        long to = RangeArguments.to(options, 3);
        SeriesValue series = SeriesKeys.write(call, 1);
        // Emptying the open bucket reopens an earlier one, so every removal may change the destinations.
        Compaction compaction = compaction(call, series, Long.MAX_VALUE);
        if (!compaction.canRemoveFrom(series, from)) {
            throw Refusal.of(
                    "When a series has compactions, deleting samples or compaction buckets beyond the series retention period is not possible");
        }
        long removed = compaction.remove(series, from, to);
        if (removed > 0) {
            call.modified(1, NotifyClass.MODULE, "ts.del");
        }
        call.out().integer(removed);
    }

    /** Adds a sample and replies with a timestamp. Returns false if IGNORE has dropped the sample. */
    private static boolean store(ModuleCall call, SeriesValue series, long time, double value, DuplicatePolicy policy) {
        boolean stored = switch (compaction(call, series, time).add(series, time, value, policy)) {
            case APPENDED, INSERTED -> true;
            case IGNORED -> false;
            case TOO_OLD -> throw Refusal.of("Timestamp is older than retention");
            case DUPLICATE ->
                throw Refusal.of("Error at upsert, update is not supported when DUPLICATE_POLICY is set to BLOCK mode,"
                        + " or either current or new value is NaN and DUPLICATE_POLICY is MAX/MIN/SUM");
        };
        call.out().integer(stored ? time : series.samples().lastTime());
        return stored;
    }

    private static Compaction compaction(ModuleCall call, SeriesValue series, long changedTime) {
        Compaction compaction = new Compaction(SeriesKeys.links(call));
        if (compaction.needsMovedDestination(series, changedTime)) {
            throw new Refusal("TRYAGAIN The keys of a compaction rule are moving to another shard");
        }
        return compaction;
    }

    private static SeriesValue create(ModuleCall call, Options options) {
        SeriesValue series =
                DefinitionHandlers.store(call, SeriesArguments.parse(options, SeriesArguments.defaults(call)));
        DefaultRules.apply(call, series);
        return series;
    }

    private static SeriesValue series(ModuleCall call, @Nullable Object entry) {
        if (call.valueOf(entry) instanceof SeriesValue series) {
            return series;
        }
        throw Refusal.of(NOT_A_SERIES);
    }

    private static DuplicatePolicy policy(ModuleCall call, SeriesValue series) {
        DuplicatePolicy own = series.options().policy();
        return own == null ? SeriesArguments.defaultPolicy(call) : own;
    }

    /** If an AOF lacks the time, every replay must still choose the same one, and no later than that of the commands which follow. */
    private static long now(ModuleCall call, int keyArg) {
        long time = call.writeTimeMillis();
        if (time >= 0) {
            return time;
        }
        return call.valueOf(call.peek(keyArg)) instanceof SeriesValue series
                ? Buckets.saturatedSum(series.samples().lastTime(), 1)
                : 0;
    }

    private static long timestamp(ModuleCall call, int keyArg) {
        int arg = keyArg + 1;
        long time = call.args().is(arg, "*")
                ? now(call, keyArg)
                : new Options(call.args(), arg).integer(arg, "invalid timestamp");
        if (time < 0) {
            throw Refusal.of("invalid timestamp, must be a nonnegative integer");
        }
        return time;
    }

    private static byte[] digits(long number) {
        return ByteText.bytes(Long.toString(number));
    }
}

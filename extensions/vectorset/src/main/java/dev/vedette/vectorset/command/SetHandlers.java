package dev.vedette.vectorset.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.vectorset.set.VectorSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.ThreadLocalRandom;

/** The commands that read a whole set. */
final class SetHandlers {

    private static final int INFO_FIELDS = 9;

    private SetHandlers() {}

    static void count(ModuleCall call) {
        VectorSet set = Handlers.read(call);
        call.out().integer(set == null ? 0 : set.count());
    }

    static void dimensions(ModuleCall call) {
        VectorSet set = Handlers.read(call);
        if (set == null) {
            throw new Refusal("ERR key does not exist");
        }
        call.out().integer(set.shape().dimensions());
    }

    static void info(ModuleCall call) {
        VectorSet set = Handlers.read(call);
        ReplyWriter out = call.out();
        if (set == null) {
            out.nilArray();
            return;
        }
        out.map(INFO_FIELDS);
        out.simple("quant-type");
        out.simple(set.shape().quantization().word());
        field(out, "hnsw-m", set.shape().m());
        field(out, "vector-dim", set.shape().dimensions());
        field(out, "projection-input-dim", set.shape().inputDimensions());
        field(out, "size", set.count());
        field(out, "max-level", set.topLevel());
        field(out, "attributes-count", set.attributeCount());
        field(out, "vset-uid", set.serial());
        field(out, "hnsw-max-node-uid", set.lastId());
    }

    private static void field(ReplyWriter out, String name, long value) {
        out.simple(name);
        out.integer(value);
    }

    static void range(ModuleCall call) {
        if (call.argc() > 5) {
            throw Refusal.arity(call);
        }
        long count = call.argc() == 5
                ? new Arguments(call.args(), 4).integer(Long.MIN_VALUE, Long.MAX_VALUE, "ERR invalid COUNT value")
                : -1;
        byte[] start = bound(call.args().bytes(2), "start");
        byte[] end = bound(call.args().bytes(3), "end");
        if (start[0] == '+' || end[0] == '-') {
            throw new Refusal("ERR '-' can only be used as first argument, '+' only as second");
        }
        VectorSet set = Handlers.read(call);
        ReplyWriter out = call.out();
        int mark = out.open();
        int[] written = {0};
        if (set != null) {
            // The name that follows another one has an additional zero byte.
            set.visitNamesFrom(Arrays.copyOfRange(start, 1, start.length + (start[0] == '(' ? 1 : 0)), name -> {
                int order = end[0] == '+' ? -1 : Arrays.compareUnsigned(name, 0, name.length, end, 1, end.length);
                boolean wanted = written[0] != count && order < (end[0] == '[' ? 1 : 0);
                if (wanted) {
                    out.bulk(name);
                    written[0]++;
                }
                return wanted;
            });
        }
        out.closeArray(mark, written[0]);
    }

    private static byte[] bound(byte[] bound, String side) {
        if (bound.length == 0 || (bound.length == 1 ? "-+" : "[(").indexOf(bound[0]) < 0) {
            throw new Refusal("ERR invalid " + side + " range format");
        }
        return bound;
    }

    static void random(ModuleCall call) {
        if (call.argc() > 3) {
            throw Refusal.arity(call);
        }
        ReplyWriter out = call.out();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        if (call.argc() == 2) {
            VectorSet set = Handlers.read(call);
            ElementHandlers.bulkOrNil(out, set == null ? null : set.name(random.nextInt(set.count())));
            return;
        }
        long count = new Arguments(call.args(), 2)
                .integer(Long.MIN_VALUE, Long.MAX_VALUE, "ERR COUNT value is not an integer");
        if (count < -Integer.MAX_VALUE) {
            throw new Refusal(Errors.OUT_OF_RANGE);
        }
        VectorSet set = count == 0 ? null : Handlers.read(call);
        if (set == null) {
            out.array(0);
        } else if (count < 0) {
            out.array(-count);
            for (long i = count; i < 0 && !out.isMuted(); i++) {
                out.bulk(set.name(random.nextInt(set.count())));
            }
        } else {
            distinct(out, set, (int) Math.min(count, set.count()));
        }
    }

    /** Uses Floyd's sampling algorithm. */
    private static void distinct(ReplyWriter out, VectorSet set, int count) {
        BitSet chosen = new BitSet();
        out.array(count);
        for (int last = set.count() - count; last < set.count(); last++) {
            int drawn = ThreadLocalRandom.current().nextInt(last + 1);
            int element = chosen.get(drawn) ? last : drawn;
            chosen.set(element);
            out.bulk(set.name(element));
        }
    }
}

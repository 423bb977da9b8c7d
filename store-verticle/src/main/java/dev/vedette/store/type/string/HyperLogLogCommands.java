package dev.vedette.store.type.string;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.MAY_REPLICATE;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS;
import static dev.vedette.commands.KeySpec.ACCESS_INSERT;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.type.string.HyperLogLog.CorruptException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HyperLogLog commands: PFADD, PFCOUNT and PFMERGE. Sketches are stored as strings. */
final class HyperLogLogCommands {

    private static final String NOT_A_SKETCH = "WRONGTYPE Key is not a valid HyperLogLog string value.";
    private static final String CORRUPT = "INVALIDOBJ Corrupted HLL object detected";

    public static final List<Command> FAMILY = List.of(
            hll("pfadd", "Adds elements to a HyperLogLog and returns 1 if its estimate may have changed.")
                    .since("2.8.9")
                    .complexity("O(1) per element.")
                    .arity(-2)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, INSERT))
                    .runs(HyperLogLogCommands::pfadd),
            hll("pfcount", "Estimates the number of distinct elements in the union of HyperLogLogs.")
                    .since("2.8.9")
                    .complexity(
                            "O(1) for one key, because the estimate is cached; O(N) for N keys, with a large constant.")
                    .arity(-2)
                    .flags(READONLY, MAY_REPLICATE)
                    .keys(range(1, -1, 1, ACCESS))
                    .runs(HyperLogLogCommands::pfcount),
            hll("pfmerge", "Merges several HyperLogLogs into one.")
                    .since("2.8.9")
                    .complexity("O(N) for N keys, with a large constant.")
                    .arity(-2)
                    .flags(WRITE, DENYOOM)
                    .keys(at(1, ACCESS_INSERT), range(2, -1, 1, READ))
                    .runs(HyperLogLogCommands::pfmerge),
            hll("pfdebug", "Inspects the encoding of a HyperLogLog. For tests.")
                    .since("2.8.9")
                    .complexity("")
                    .arity(3)
                    .flags(WRITE, DENYOOM, ADMIN)
                    .keys(at(2, ACCESS))
                    .runs(HyperLogLogCommands::pfdebug),
            hll("pfselftest", "Checks the accuracy of HyperLogLog estimates. For tests; can take seconds.")
                    .since("2.8.9")
                    .complexity("")
                    .arity(1)
                    .flags(ADMIN)
                    .runs(HyperLogLogCommands::pfselftest));

    private HyperLogLogCommands() {}

    private static Command hll(String name, String summary) {
        return command(name, summary).group("hyperloglog").acl(AclCategory.HYPERLOGLOG);
    }

    // ------------------------------------------------------------------ keys and sketches

    /** Returns the entry's sketch. Replies with an error and returns null if the value is not a HyperLogLog. */
    private static @Nullable HyperLogLog sketch(Call call, Object entry) {
        return header(call, entry) == null ? null : StoredSketch.read(entry);
    }

    /** Like {@link #sketch}, for {@link StoredSketch#header}. */
    private static @Nullable HyperLogLog header(Call call, Object entry) {
        HyperLogLog header = StoredSketch.header(entry);
        if (header == null) {
            call.fail(NOT_A_SKETCH);
        }
        return header;
    }

    /** Stores the sketch at the key. Keeps the TTL. */
    private static void store(Call call, int arg, HyperLogLog sketch) {
        Object present = call.peek(arg);
        long expireAt = present == null ? -1 : Entries.expireAt(present);
        Args args = call.args();
        call.db().setRawString(args.array(arg), args.offset(arg), args.length(arg), sketch.toBytes(), expireAt);
    }

    private static int sparseBytesMax(Call call) {
        return call.settings().hllSparseMaxBytes;
    }

    // ------------------------------------------------------------------ commands

    private static void pfadd(Call call) {
        Object entry = call.writeString(1);
        HyperLogLog header = entry == null ? null : header(call, entry);
        if (call.failed()) {
            return;
        }
        if (header != null && header.isDense()) {
            addDense(call, header);
            return;
        }
        HyperLogLog sketch = entry == null ? HyperLogLog.empty() : StoredSketch.read(call.stringForChange(1, 0));
        int updates = entry == null ? 1 : 0;
        Args args = call.args();
        int sparseBytesMax = sparseBytesMax(call);
        try {
            for (int i = 2; i < args.count(); i++) {
                if (sketch.add(args.array(i), args.offset(i), args.length(i), sparseBytesMax)) {
                    updates++;
                }
            }
        } catch (CorruptException corrupt) {
            call.fail(CORRUPT);
            return;
        }
        if (updates > 0) {
            sketch.invalidateCache();
            store(call, 1, sketch);
        }
        replyAdded(call, updates);
    }

    private static void addDense(Call call, HyperLogLog header) {
        Object entry = call.stringForChange(1, 0);
        Args args = call.args();
        int updates = 0;
        for (int i = 2; i < args.count(); i++) {
            if (StoredSketch.addDense(entry, args.array(i), args.offset(i), args.length(i))) {
                updates++;
            }
        }
        if (updates > 0) {
            header.invalidateCache();
            StoredSketch.writeHeader(entry, header);
        }
        replyAdded(call, updates);
    }

    private static void replyAdded(Call call, int updates) {
        if (updates > 0) {
            call.modified(1, NotifyClass.STRING, "pfadd");
            call.addChanges(updates - 1L);
        }
        call.out().integer(updates > 0 ? 1 : 0);
    }

    private static void pfcount(Call call) {
        if (call.argc() > 2) {
            Registers registers = merged(call);
            if (registers != null) {
                call.out().integer(HyperLogLog.cardinality(registers.histogram()));
            }
            return;
        }
        Object entry = call.readString(1);
        HyperLogLog header = entry == null ? null : header(call, entry);
        if (call.failed()) {
            return;
        }
        if (entry == null || header == null) {
            call.out().integer(0);
        } else if (header.isCacheValid()) {
            call.out().integer(header.cachedCardinality());
        } else {
            count(call, entry, header);
        }
    }

    /** Computes, caches and replies with the estimate. Caching modifies the string, so the command is propagated. */
    private static void count(Call call, Object entry, HyperLogLog header) {
        try {
            long cardinality = StoredSketch.read(entry).cardinality();
            // A replica keeps its master's bytes.
            if (!call.onReplica() || call.fromMaster()) {
                header.cacheCardinality(cardinality);
                StoredSketch.writeHeader(call.stringForChange(1, 0), header);
                call.modifiedSilently(1);
            }
            call.out().integer(cardinality);
        } catch (CorruptException corrupt) {
            call.fail(CORRUPT);
        }
    }

    /**
     * Returns the merged registers of all keys. Replies with an error and returns null if a value is not a valid
     * HyperLogLog.
     */
    private static @Nullable Registers merged(Call call) {
        Registers registers = new Registers();
        for (int i = 1; i < call.argc(); i++) {
            Object entry = call.readString(i);
            HyperLogLog sketch = entry == null ? null : sketch(call, entry);
            if (call.failed()) {
                return null;
            }
            try {
                if (sketch != null) {
                    sketch.mergeInto(registers);
                }
            } catch (CorruptException corrupt) {
                call.fail(CORRUPT);
                return null;
            }
        }
        return registers;
    }

    private static void pfmerge(Call call) {
        Registers registers = merged(call);
        if (registers == null) {
            return;
        }
        boolean dense = false;
        for (int i = 1; i < call.argc(); i++) {
            Object source = call.peek(i);
            HyperLogLog header = source == null ? null : header(call, source);
            dense |= header != null && header.isDense();
        }
        Object entry = call.lookupForWrite(1);
        HyperLogLog target = entry == null ? HyperLogLog.empty() : StoredSketch.read(entry);
        try {
            if (dense) {
                target.setDense(registers);
            } else {
                target.raiseAll(registers, sparseBytesMax(call));
            }
        } catch (CorruptException corrupt) {
            call.fail(CORRUPT);
            return;
        }
        target.invalidateCache();
        store(call, 1, target);
        call.modified(1, NotifyClass.STRING, "pfadd");
        call.out().ok();
    }

    // ------------------------------------------------------------------ for tests

    private static void pfdebug(Call call) {
        Object entry = call.lookupForWrite(2);
        if (entry == null) {
            call.fail("ERR The specified key does not exist");
            return;
        }
        if (!Entries.isString(entry)) {
            call.fail(dev.vedette.commands.Errors.WRONGTYPE);
            return;
        }
        HyperLogLog sketch = sketch(call, entry);
        if (sketch == null) {
            return;
        }
        try {
            pfdebug(call, sketch);
        } catch (CorruptException corrupt) {
            call.fail(CORRUPT);
        }
    }

    private static void pfdebug(Call call, HyperLogLog sketch) throws CorruptException {
        Args args = call.args();
        if (args.is(1, "getreg")) {
            makeDense(call, sketch);
            Registers registers = sketch.registers();
            call.out().array(HyperLogLog.REGISTERS);
            for (int register = 0; register < HyperLogLog.REGISTERS; register++) {
                call.out().integer(registers.get(register));
            }
        } else if (args.is(1, "decode")) {
            if (sketch.isDense()) {
                call.fail("ERR HLL encoding is not sparse");
            } else {
                call.out().bulk(sketch.runs());
            }
        } else if (args.is(1, "encoding")) {
            call.out().simple(sketch.isDense() ? "dense" : "sparse");
        } else if (args.is(1, "todense")) {
            call.out().integer(makeDense(call, sketch) ? 1 : 0);
        } else {
            call.fail("ERR Unknown PFDEBUG subcommand '" + args.latin(1) + "'");
        }
    }

    private static boolean makeDense(Call call, HyperLogLog sketch) throws CorruptException {
        if (sketch.isDense()) {
            return false;
        }
        sketch.makeDense();
        store(call, 2, sketch);
        call.addChanges(1);
        return true;
    }

    private static void pfselftest(Call call) {
        try {
            String failure = HyperLogLogCheck.run(sparseBytesMax(call));
            if (failure == null) {
                call.out().ok();
            } else {
                call.fail("ERR TESTFAILED " + failure);
            }
        } catch (CorruptException corrupt) {
            call.fail(CORRUPT);
        }
    }
}

package dev.vedette.store.type.string;

import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.VARIABLE_UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.StringValue;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.syntax.Decimals;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Bitmap commands: SETBIT, GETBIT, BITCOUNT, BITPOS, BITOP and BITFIELD. */
final class BitCommands {

    private static final String OFFSET_ERROR = "ERR bit offset is not an integer or out of range";
    private static final String BIT_ERROR = "ERR bit is not an integer or out of range";
    private static final String LINEAR = "O(N) for N bytes scanned.";
    private static final String PER_OPERATION = "O(1) per operation.";

    public static final List<Command> FAMILY = List.of(
            bitmap("setbit", "Sets or clears one bit of a string and returns its previous value.")
                    .since("2.2.0")
                    .arity(4)
                    .flags(WRITE, DENYOOM)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(BitCommands::setbit),
            bitmap("getbit", "Reads a bit of a string.")
                    .since("2.2.0")
                    .arity(3)
                    .flags(READONLY, FAST)
                    .keys(at(1, READ))
                    .runs(BitCommands::getbit),
            bitmap("bitcount", "Counts the 1 bits in a string or in a range of it.")
                    .since("2.6.0")
                    .complexity(LINEAR)
                    .arity(-2)
                    .flags(READONLY)
                    .keys(at(1, READ))
                    .runs(BitCommands::bitcount),
            bitmap("bitpos", "Finds the first 1 or 0 bit in a string or in a range of it.")
                    .since("2.8.7")
                    .complexity(LINEAR)
                    .arity(-3)
                    .flags(READONLY)
                    .keys(at(1, READ))
                    .runs(BitCommands::bitpos),
            bitmap("bitop", "Combines strings with a bitwise operator and stores the result.")
                    .since("2.6.0")
                    .complexity("O(N) for N bytes in all source strings.")
                    .arity(-4)
                    .flags(WRITE, DENYOOM)
                    .keys(at(2, OVERWRITE), range(3, -1, 1, READ))
                    .runs(BitCommands::bitop),
            bitmap("bitfield", "Reads, sets and increments integers of up to 64 bits within a string.")
                    .since("3.2.0")
                    .complexity(PER_OPERATION)
                    .arity(-2)
                    .flags(WRITE, DENYOOM)
                    .keys(at(1, VARIABLE_UPDATE))
                    .keyFlags(args -> Bitfield.onlyReads(args) ? READ : ACCESS_UPDATE)
                    .runs(call -> Bitfield.run(call, false)),
            bitmap("bitfield_ro", "Reads integers of up to 64 bits within a string.")
                    .since("6.0.0")
                    .complexity(PER_OPERATION)
                    .arity(-2)
                    .flags(READONLY, FAST)
                    .keys(at(1, READ))
                    .runs(call -> Bitfield.run(call, true)));

    private static final byte[] APPEND = "APPEND".getBytes(StandardCharsets.US_ASCII);

    private BitCommands() {}

    private static Command bitmap(String name, String summary) {
        return command(name, summary).group("bitmap").acl(AclCategory.BITMAP);
    }

    // ------------------------------------------------------------------ arguments

    /**
     * Parses a bit offset. If {@code width} is not 0, also accepts {@code #n}, the offset of the n-th field of that
     * width. Replies with an error if the offset is invalid.
     */
    static long bitArg(Call call, int arg, int width) {
        Args args = call.args();
        byte[] array = args.array(arg);
        int offset = args.offset(arg);
        int length = args.length(arg);
        boolean counted = width > 0 && length > 0 && array[offset] == '#';
        if (counted) {
            offset++;
            length--;
        }
        if (!Decimals.isInteger(array, offset, length)) {
            call.fail(OFFSET_ERROR);
            return 0;
        }
        long number = Decimals.parse(array, offset, length);
        long bit = counted ? number * width : number;
        if (bit < 0 || !StringCommands.holds(call, (bit >>> 3) + 1)) {
            call.fail(OFFSET_ERROR);
        }
        return bit;
    }

    // ------------------------------------------------------------------ single bits

    private static void setbit(Call call) {
        long bit = bitArg(call, 2, 0);
        if (call.failed()) {
            return;
        }
        long value = call.integerArg(3, 0, 1, BIT_ERROR);
        if (call.failed()) {
            return;
        }
        Object present = call.writeString(1);
        if (call.failed()) {
            return;
        }
        int lengthBefore = present == null ? -1 : Entries.stringLength(present);
        if (!StringCommands.hasMemory(call, (bit >>> 3) - lengthBefore)) {
            return;
        }
        Object entry = call.stringForChange(1, (int) (bit >>> 3) + 1);
        boolean before = isSet(entry, bit);
        boolean flips = before != (value == 1);
        if (flips) {
            int at = (int) (bit >>> 3);
            Entries.setStringByte(entry, at, (byte) (Entries.stringByte(entry, at) ^ Bits.mask(bit)));
        }
        if (flips || Entries.stringLength(entry) != lengthBefore) {
            call.modified(1, NotifyClass.STRING, "setbit");
        }
        call.out().integer(before ? 1 : 0);
    }

    private static boolean isSet(Object entry, long bit) {
        return bit >>> 3 < Entries.stringLength(entry)
                && (Entries.stringByte(entry, (int) (bit >>> 3)) & Bits.mask(bit)) != 0;
    }

    private static void getbit(Call call) {
        long bit = bitArg(call, 2, 0);
        if (call.failed()) {
            return;
        }
        Object entry = call.readString(1);
        if (call.failed()) {
            return;
        }
        boolean one = entry != null && isSet(entry, bit);
        call.out().integer(one ? 1 : 0);
    }

    // ------------------------------------------------------------------ ranges

    private static void bitcount(Call call) {
        int argc = call.argc();
        if (argc > 5) {
            call.fail(Errors.SYNTAX);
            return;
        }
        long start = argc > 2 ? call.integerArg(2) : 0;
        long last = argc > 3 && !call.failed() ? call.integerArg(3) : -1;
        int unit = argc > 4 && !call.failed() ? unitArg(call, 4) : 8;
        Object entry = call.failed() ? null : call.readString(1);
        if (call.failed()) {
            return;
        }
        if (entry == null || start < 0 && last < 0 && start > last) {
            call.out().integer(0);
            return;
        }
        long bits = 8L * Entries.stringLength(entry);
        long first = firstBit(start, bits, unit);
        call.out().integer(count(entry, first, endBit(last, bits, unit)));
    }

    private static long count(Object entry, long first, long end) {
        long ones = 0;
        for (StringPieces piece = pieces(entry, first, end); piece.next(); ) {
            long base = 8L * piece.position();
            ones += Bits.count(piece.array(), 0, Math.max(0, first - base), Math.min(end - base, 8L * piece.length()));
        }
        return ones;
    }

    private static long find(Object entry, long first, long end, boolean one) {
        for (StringPieces piece = pieces(entry, first, end); piece.next(); ) {
            long base = 8L * piece.position();
            long found = Bits.find(
                    piece.array(), 0, Math.max(0, first - base), Math.min(end - base, 8L * piece.length()), one);
            if (found >= 0) {
                return base + found;
            }
        }
        return -1;
    }

    private static StringPieces pieces(Object entry, long firstBit, long endBit) {
        return new StringPieces(entry, (int) (firstBit / 8), (int) Math.ceilDiv(endBit, 8));
    }

    /** Parses BIT or BYTE and returns the size of that unit in bits. */
    private static int unitArg(Call call, int arg) {
        if (call.args().is(arg, "bit")) {
            return 1;
        }
        if (!call.args().is(arg, "byte")) {
            call.fail(Errors.SYNTAX);
        }
        return 8;
    }

    private static long firstBit(long start, long bits, int unit) {
        long units = bits / unit;
        long first = Math.max(0, start < 0 ? units + start : start);
        return first >= units ? bits : first * unit;
    }

    /** Returns the exclusive end of the range as a bit offset. */
    private static long endBit(long last, long bits, int unit) {
        long units = bits / unit;
        long at = Math.max(0, last < 0 ? units + last : last);
        return (Math.min(at, units - 1) + 1) * unit;
    }

    private static void bitpos(Call call) {
        long value = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (value != 0 && value != 1) {
            call.fail("ERR The bit argument must be 1 or 0.");
            return;
        }
        if (call.argc() > 6) {
            call.fail(Errors.SYNTAX);
            return;
        }
        bitpos(call, value == 1);
    }

    private static void bitpos(Call call, boolean one) {
        int argc = call.argc();
        long start = argc > 3 ? call.integerArg(3) : 0;
        int unit = argc == 6 && !call.failed() ? unitArg(call, 5) : 8;
        boolean endGiven = argc > 4;
        long last = endGiven && !call.failed() ? call.integerArg(4) : -1;
        Object entry = call.failed() ? null : call.readString(1);
        if (call.failed()) {
            return;
        }
        if (entry == null) {
            call.out().integer(one ? -1 : 0);
            return;
        }
        long bits = 8L * Entries.stringLength(entry);
        long first = firstBit(start, bits, unit);
        long end = bits == 0 ? 0 : endBit(last, bits, unit);
        long found = find(entry, first, end, one);
        // If no end was given, the string is treated as padded with zeros.
        boolean beyond = found < 0 && !one && !endGiven && first < end;
        call.out().integer(beyond ? bits : found);
    }

    // ------------------------------------------------------------------ BITOP

    private static void bitop(Call call) {
        BitOperator operator = BitOperator.of(call.args(), 1);
        if (operator == null) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (operator == BitOperator.NOT && call.argc() != 4) {
            call.fail("ERR BITOP NOT must be called with a single source key.");
            return;
        }
        if (operator.needsTwoSources() && call.argc() == 4) {
            call.fail("ERR BITOP " + operator + " must be called with at least two source keys.");
            return;
        }
        int count = call.argc() - 3;
        StringValue[] sources = new StringValue[count];
        int length = 0;
        for (int i = 0; i < count; i++) {
            Object entry = call.readString(3 + i);
            if (call.failed()) {
                return;
            }
            sources[i] = source(entry);
            length = Math.max(length, sources[i].length());
        }
        if (!StringCommands.hasMemory(call, length)) {
            return;
        }
        if (length > 0) {
            storeResult(call, operator, sources, length);
        } else if (call.remove(2)) {
            call.modified(2, NotifyClass.GENERIC, "del");
            if (!operator.isPortable()) {
                call.propagation().command(StringCommands.DEL, call.bytes(2));
            }
        }
        call.out().integer(length);
    }

    /** Copies a packed string, because its entry is valid only for a few more lookups. */
    private static StringValue source(@Nullable Object entry) {
        if (entry == null) {
            return new StringValue();
        }
        return Entries.value(entry) instanceof StringValue string
                ? string
                : new StringValue(Entries.stringBytes(entry));
    }

    private static void storeResult(Call call, BitOperator operator, StringValue[] sources, int length) {
        Args args = call.args();
        StringValue result = new StringValue();
        if (length > Entries.PACKED_VALUE_BYTES_MAX) {
            call.keyspace().attach(result);
            operator.apply(sources, length, result);
            call.db().put(args.array(2), args.offset(2), args.length(2), result, -1);
        } else {
            operator.apply(sources, length, result);
            call.db().setRawString(args.array(2), args.offset(2), args.length(2), result.toArray(0, length), -1);
        }
        call.modified(2, NotifyClass.STRING, "set");
        if (!operator.isPortable()) {
            propagateResult(call, result);
        }
    }

    /** Propagates a SET of the first page, and an APPEND of each further one. */
    private static void propagateResult(Call call, StringValue result) {
        for (int at = 0; at < result.length(); ) {
            byte[] page = result.toArray(at, Math.min(StringValue.PAGE_BYTES, result.length() - at));
            if (at == 0) {
                StringCommands.propagateSet(call, 2, page, -1, false);
            } else {
                call.propagation().command(APPEND, call.bytes(2), page);
            }
            at += page.length;
        }
    }
}

package dev.vedette.store.family.string;

import static dev.vedette.commands.AclCategory.BITMAP;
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

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.NotifyClass;
import dev.vedette.syntax.Decimals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Bitmap commands: SETBIT, GETBIT, BITCOUNT, BITPOS, BITOP and BITFIELD. */
public final class BitCommands {

    private static final String OFFSET_ERROR = "ERR bit offset is not an integer or out of range";
    private static final String BIT_ERROR = "ERR bit is not an integer or out of range";
    private static final String LINEAR = "O(N) for N bytes scanned.";
    private static final String PER_OPERATION = "O(1) per operation.";

    private enum Operator {
        AND,
        OR,
        XOR,
        NOT
    }

    public static final List<Command> FAMILY = List.of(
            command("setbit", "Sets or clears one bit of a string and returns its previous value.")
                    .since("2.2.0")
                    .arity(4)
                    .flags(WRITE, DENYOOM)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(BitCommands::setbit),
            command("getbit", "Reads a bit of a string.")
                    .since("2.2.0")
                    .arity(3)
                    .flags(READONLY, FAST)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, READ))
                    .runs(BitCommands::getbit),
            command("bitcount", "Counts the 1 bits in a string or in a range of it.")
                    .since("2.6.0")
                    .complexity(LINEAR)
                    .arity(-2)
                    .flags(READONLY)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, READ))
                    .runs(BitCommands::bitcount),
            command("bitpos", "Finds the first 1 or 0 bit in a string or in a range of it.")
                    .since("2.8.7")
                    .complexity(LINEAR)
                    .arity(-3)
                    .flags(READONLY)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, READ))
                    .runs(BitCommands::bitpos),
            command("bitop", "Combines strings with AND, OR, XOR or NOT and stores the result.")
                    .since("2.6.0")
                    .complexity("O(N) for N bytes in all source strings.")
                    .arity(-4)
                    .flags(WRITE, DENYOOM)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(2, OVERWRITE), range(3, -1, 1, READ))
                    .runs(BitCommands::bitop),
            command("bitfield", "Reads, sets and increments integers of up to 64 bits within a string.")
                    .since("3.2.0")
                    .complexity(PER_OPERATION)
                    .arity(-2)
                    .flags(WRITE, DENYOOM)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, VARIABLE_UPDATE))
                    .keyFlags(args -> Bitfield.onlyReads(args) ? READ : ACCESS_UPDATE)
                    .runs(call -> Bitfield.run(call, false)),
            command("bitfield_ro", "Reads integers of up to 64 bits within a string.")
                    .since("6.0.0")
                    .complexity(PER_OPERATION)
                    .arity(-2)
                    .flags(READONLY, FAST)
                    .acl(BITMAP)
                    .group("bitmap")
                    .keys(at(1, READ))
                    .runs(call -> Bitfield.run(call, true)));

    private static final byte[] EMPTY = {};

    private BitCommands() {}

    // ------------------------------------------------------------------ arguments and bytes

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

    /**
     * Returns the array that holds the string's bytes, starting at {@link #offset}. An integer-encoded value is
     * converted to decimal text.
     */
    static byte[] array(Object entry) {
        return Entries.isInteger(entry) ? Decimals.bytes(Entries.integer(entry)) : Entries.stringArray(entry);
    }

    static int offset(Object entry) {
        return Entries.isInteger(entry) ? 0 : Entries.stringOffset(entry);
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
        if (bit >>> 3 >= lengthBefore && !StringCommands.hasMemory(call, (bit >>> 3) + 1)) {
            return;
        }
        Object entry = call.stringForChange(1, (int) (bit >>> 3) + 1);
        byte[] array = Entries.stringArray(entry);
        int offset = Entries.stringOffset(entry);
        int length = Entries.stringLength(entry);
        boolean before = Bits.get(array, offset, length, bit);
        if (length != lengthBefore || before != (value == 1)) {
            Bits.set(array, offset, bit, value == 1);
            Entries.changed(entry);
            call.modified(1, NotifyClass.STRING, "setbit");
        }
        call.out().integer(before ? 1 : 0);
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
        boolean one = entry != null && Bits.get(array(entry), offset(entry), Entries.stringLength(entry), bit);
        call.out().integer(one ? 1 : 0);
    }

    // ------------------------------------------------------------------ ranges

    private static void bitcount(Call call) {
        Object entry = call.readString(1);
        if (call.failed()) {
            return;
        }
        int argc = call.argc();
        if (entry == null) {
            call.out().integer(0);
            return;
        }
        long bits = 8L * Entries.stringLength(entry);
        if (argc == 2) {
            call.out().integer(Bits.count(array(entry), offset(entry), 0, bits));
            return;
        }
        if (argc != 4 && argc != 5) {
            call.fail(Errors.SYNTAX);
            return;
        }
        long start = call.integerArg(2);
        long last = call.failed() ? 0 : call.integerArg(3);
        if (call.failed()) {
            return;
        }
        if (start < 0 && last < 0 && start > last) {
            call.out().integer(0);
            return;
        }
        int unit = argc == 5 ? unitArg(call, 4) : 8;
        if (!call.failed()) {
            long first = firstBit(start, bits, unit);
            call.out().integer(Bits.count(array(entry), offset(entry), first, endBit(last, bits, unit)));
        }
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
        Object entry = call.readString(1);
        if (call.failed()) {
            return;
        }
        if (entry == null) {
            call.out().integer(value == 1 ? -1 : 0);
            return;
        }
        if (call.argc() > 6) {
            call.fail(Errors.SYNTAX);
            return;
        }
        bitpos(call, entry, value == 1);
    }

    private static void bitpos(Call call, Object entry, boolean one) {
        int argc = call.argc();
        long bits = 8L * Entries.stringLength(entry);
        long start = argc > 3 ? call.integerArg(3) : 0;
        int unit = argc == 6 && !call.failed() ? unitArg(call, 5) : 8;
        boolean endGiven = argc > 4;
        long last = endGiven && !call.failed() ? call.integerArg(4) : -1;
        if (call.failed()) {
            return;
        }
        long first = firstBit(start, bits, unit);
        long end = bits == 0 ? 0 : endBit(last, bits, unit);
        long found = Bits.find(array(entry), offset(entry), first, end, one);
        // If no end was given, the string is treated as padded with zeros.
        boolean beyond = found < 0 && !one && !endGiven && first < end;
        call.out().integer(beyond ? bits : found);
    }

    // ------------------------------------------------------------------ BITOP

    private static void bitop(Call call) {
        Operator operator = operatorArg(call);
        if (operator == null) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (operator == Operator.NOT && call.argc() != 4) {
            call.fail("ERR BITOP NOT must be called with a single source key.");
            return;
        }
        int count = call.argc() - 3;
        byte[][] sources = new byte[count][];
        int length = 0;
        for (int i = 0; i < count; i++) {
            Object entry = call.readString(3 + i);
            if (call.failed()) {
                return;
            }
            sources[i] = entry == null ? EMPTY : Entries.stringBytes(entry);
            length = Math.max(length, sources[i].length);
        }
        if (length > 0) {
            Args args = call.args();
            byte[] result = combine(operator, sources, length);
            call.db().setRawString(args.array(2), args.offset(2), args.length(2), result, -1);
            call.modified(2, NotifyClass.STRING, "set");
        } else if (call.remove(2)) {
            call.modified(2, NotifyClass.GENERIC, "del");
        }
        call.out().integer(length);
    }

    private static @Nullable Operator operatorArg(Call call) {
        for (Operator operator : Operator.values()) {
            if (call.args().is(1, operator.name().toLowerCase(java.util.Locale.ROOT))) {
                return operator;
            }
        }
        return null;
    }

    private static byte[] combine(Operator operator, byte[][] sources, int length) {
        byte[] result = new byte[length];
        for (int i = 0; i < sources.length; i++) {
            byte[] source = sources[i];
            if (i == 0) {
                System.arraycopy(source, 0, result, 0, source.length);
            } else {
                combine(operator, result, source);
            }
        }
        if (operator == Operator.NOT) {
            for (int at = 0; at < length; at++) {
                result[at] = (byte) ~result[at];
            }
        }
        return result;
    }

    private static void combine(Operator operator, byte[] result, byte[] source) {
        switch (operator) {
            case AND -> {
                for (int at = 0; at < source.length; at++) {
                    result[at] &= source[at];
                }
                java.util.Arrays.fill(result, source.length, result.length, (byte) 0);
            }
            case OR -> {
                for (int at = 0; at < source.length; at++) {
                    result[at] |= source[at];
                }
            }
            case XOR -> {
                for (int at = 0; at < source.length; at++) {
                    result[at] ^= source[at];
                }
            }
            case NOT -> throw new IllegalArgumentException("NOT takes exactly one source");
        }
    }
}

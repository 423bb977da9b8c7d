package dev.vedette.array;

import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/** The AROP command. */
final class Aggregation {

    private static final List<String> OPERATIONS = List.of("sum", "min", "max", "and", "or", "xor", "match", "used");
    private static final BigDecimal LONG_MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private Aggregation() {}

    static void run(ModuleCall call) {
        long start = ArrayCalls.index(call, 2);
        long end = ArrayCalls.index(call, 3);
        String operation = ByteText.lower(call.args().latin(4));
        if (!OPERATIONS.contains(operation)) {
            ArrayCalls.failOnce(call, "ERR unknown operation");
        } else if (operation.equals("match") && call.argc() != 6) {
            ArrayCalls.failOnce(call, "ERR MATCH requires a value argument");
        } else if (!operation.equals("match") && call.argc() != 5) {
            ArrayCalls.failArity(call);
        }
        Cursor cursor = ArrayCalls.read(call).between(start, end);
        if (call.failed()) {
            return;
        }
        ReplyWriter out = call.out();
        switch (operation) {
            case "used" -> out.integer(count(cursor, null));
            case "match" -> out.integer(count(cursor, call.args().bytes(5)));
            case "sum" -> sum(cursor, out);
            case "min" -> extreme(cursor, BigDecimal::min, out);
            case "max" -> extreme(cursor, BigDecimal::max, out);
            case "and" -> bitwise(cursor, (a, b) -> a & b, out);
            case "or" -> bitwise(cursor, (a, b) -> a | b, out);
            default -> bitwise(cursor, (a, b) -> a ^ b, out);
        }
    }

    private static long count(Cursor cursor, byte @Nullable [] wanted) {
        long count = 0;
        while (cursor.next()) {
            if (wanted == null
                    || (cursor.length() == wanted.length
                            && cursor.blob().compare(cursor.offset(), wanted.length, wanted, 0, wanted.length) == 0)) {
                count++;
            }
        }
        return count;
    }

    /** Skips the elements that are not numbers. Returns null at the end. */
    private static @Nullable BigDecimal nextNumber(Cursor cursor) {
        while (cursor.next()) {
            BigDecimal number = cursor.length() > Numbers.TEXT_BYTES_MAX ? null : Numbers.parse(cursor.bytes());
            if (number != null) {
                return number;
            }
        }
        return null;
    }

    private static void sum(Cursor cursor, ReplyWriter out) {
        BigDecimal sum = null;
        BitSet infiniteSigns = new BitSet();
        for (BigDecimal number = nextNumber(cursor); number != null; number = nextNumber(cursor)) {
            if (Numbers.isInfinite(number)) {
                infiniteSigns.set(number.signum() + 1);
            }
            sum = sum == null ? number : sum.add(number, Numbers.PRECISION);
        }
        if (infiniteSigns.cardinality() > 1) {
            out.bulk("nan");
        } else {
            reply(sum, out);
        }
    }

    private static void extreme(Cursor cursor, BinaryOperator<BigDecimal> choice, ReplyWriter out) {
        BigDecimal result = null;
        for (BigDecimal number = nextNumber(cursor); number != null; number = nextNumber(cursor)) {
            result = result == null ? number : choice.apply(result, number);
        }
        reply(result, out);
    }

    private static void reply(@Nullable BigDecimal number, ReplyWriter out) {
        if (number == null) {
            out.nil();
        } else {
            out.bulk(Numbers.text(number));
        }
    }

    /** Uses the integer parts that fit into 64 bits. */
    private static void bitwise(Cursor cursor, LongBinaryOperator operator, ReplyWriter out) {
        boolean found = false;
        long result = 0;
        for (BigDecimal number = nextNumber(cursor); number != null; number = nextNumber(cursor)) {
            if (number.compareTo(LONG_MIN) >= 0 && number.compareTo(LONG_MAX) <= 0) {
                result = found ? operator.applyAsLong(result, number.longValue()) : number.longValue();
                found = true;
            }
        }
        if (found) {
            out.integer(result);
        } else {
            out.nil();
        }
    }
}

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
            case "min" -> reply(reduce(cursor, Math::min, BigDecimal::min), out);
            case "max" -> reply(reduce(cursor, Math::max, BigDecimal::max), out);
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

    /** Returns null if the element is not a number. */
    private static @Nullable BigDecimal anyNumber(Cursor element) {
        return element.length() > Numbers.TEXT_BYTES_MAX ? null : Numbers.parse(element.bytes());
    }

    private static void sum(Cursor cursor, ReplyWriter out) {
        BitSet infiniteSigns = new BitSet();
        BigDecimal sum = reduce(cursor, Long::sum, (a, b) -> {
            markIfInfinite(a, infiniteSigns);
            markIfInfinite(b, infiniteSigns);
            return a.add(b, Numbers.PRECISION);
        });
        if (infiniteSigns.cardinality() > 1) {
            out.bulk("nan");
        } else {
            reply(sum, out);
        }
    }

    private static void markIfInfinite(BigDecimal number, BitSet signs) {
        if (Numbers.isInfinite(number)) {
            signs.set(number.signum() + 1);
        }
    }

    /** Combines the numbers in order, and each run of short ones without {@link BigDecimal}. Returns null if there is no number. */
    private static @Nullable BigDecimal reduce(
            Cursor cursor, LongBinaryOperator ofShort, BinaryOperator<BigDecimal> ofAny) {
        BigDecimal result = null;
        ShortDecimal run = new ShortDecimal();
        ShortDecimal element = new ShortDecimal();
        boolean inRun = false;
        while (cursor.next()) {
            boolean isShort = element.parse(cursor.blob(), cursor.offset(), cursor.length());
            if (inRun && isShort && run.combine(element, ofShort)) {
                continue;
            }
            result = combine(result, inRun ? run.toBigDecimal() : null, ofAny);
            inRun = isShort;
            if (isShort) {
                run.set(element);
            } else {
                result = combine(result, anyNumber(cursor), ofAny);
            }
        }
        return combine(result, inRun ? run.toBigDecimal() : null, ofAny);
    }

    private static @Nullable BigDecimal combine(
            @Nullable BigDecimal a, @Nullable BigDecimal b, BinaryOperator<BigDecimal> operator) {
        return a == null ? b : b == null ? a : operator.apply(a, b);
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
        ShortDecimal element = new ShortDecimal();
        while (cursor.next()) {
            long integer;
            if (element.parse(cursor.blob(), cursor.offset(), cursor.length())) {
                integer = element.integerPart();
            } else {
                BigDecimal number = anyNumber(cursor);
                if (number == null || number.compareTo(LONG_MIN) < 0 || number.compareTo(LONG_MAX) > 0) {
                    continue;
                }
                integer = number.longValue();
            }
            result = found ? operator.applyAsLong(result, integer) : integer;
            found = true;
        }
        if (found) {
            out.integer(result);
        } else {
            out.nil();
        }
    }
}

package dev.vedette.json;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** The operations of JSON.NUMINCRBY, JSON.NUMMULTBY and JSON.NUMPOWBY. */
enum Arithmetic {
    ADD,
    MULTIPLY,
    POWER;

    /**
     * Returns the result, which is exact if both operands are integers.
     *
     * @param inArray whether {@code a} is an array element. Redis calculates with unsigned integers only there.
     * @param replayed whether a master has accepted the command. Its result beyond the range of integers was a double.
     */
    Node apply(Node a, Node b, boolean inArray, boolean replayed) {
        if (Numbers.isAnyInteger(a) && Numbers.isAnyInteger(b) && (this != POWER || Numbers.toDouble(b) >= 0)) {
            boolean signed = Numbers.isInteger(a) && Numbers.isInteger(b);
            Node exact = signed ? ofSigned(Numbers.toLong(a), Numbers.toLong(b)) : null;
            if (exact == null && (inArray || (!signed && !replayed))) {
                exact = ofWide(
                        new BigInteger(a.flatten().toString()),
                        new BigInteger(b.flatten().toString()));
            }
            if (exact != null) {
                return exact;
            }
            if (!replayed) {
                throw new Refusal("ERR numeric overflow");
            }
        }
        return ofDoubles(Numbers.toDouble(a), Numbers.toDouble(b));
    }

    private @Nullable Node ofSigned(long x, long y) {
        try {
            return Numbers.of(
                    switch (this) {
                        case ADD -> Math.addExact(x, y);
                        case MULTIPLY -> Math.multiplyExact(x, y);
                        case POWER -> Math.powExact(x, exponent(y));
                    });
        } catch (ArithmeticException overflow) {
            return null;
        }
    }

    private @Nullable Node ofWide(BigInteger x, BigInteger y) {
        BigInteger result = switch (this) {
            case ADD -> x.add(y);
            case MULTIPLY -> x.multiply(y);
            case POWER -> x.pow(exponent(y.longValue()));
        };
        return Numbers.isInRange(result) ? Packed.ascii(result.toString()) : null;
    }

    /** Above 64, only an exponent's parity matters: any base but 0, 1 and -1 overflows. */
    private static int exponent(long unsigned) {
        return (int) (Long.compareUnsigned(unsigned, Long.SIZE) > 0 ? Long.SIZE + (unsigned & 1) : unsigned);
    }

    private Node ofDoubles(double x, double y) {
        double result = switch (this) {
            case ADD -> x + y;
            case MULTIPLY -> x * y;
            // Unlike Math.pow, this has the same result on every replica.
            case POWER -> StrictMath.pow(x, y);
        };
        if (!Double.isFinite(result)) {
            throw new Refusal("ERR result is not a number");
        }
        return Numbers.of(result);
    }
}

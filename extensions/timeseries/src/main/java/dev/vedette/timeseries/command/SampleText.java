package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.syntax.Doubles;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** The text of a sample's value, in arguments and in RESP2 replies. */
final class SampleText {

    /** A JSON number. */
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");

    private static final Pattern NOT_A_NUMBER = Pattern.compile("[-+]?nan", Pattern.CASE_INSENSITIVE);

    /** All smaller integers are written in full. */
    private static final double PLAIN_INTEGER_MAX = 0x1p52;

    private SampleText() {}

    /** Accepts a finite number, or NaN. */
    static double parse(Args args, int arg) {
        byte[] array = args.array(arg);
        double simple = Doubles.parseSimple(array, args.offset(arg), args.length(arg));
        if (!Double.isNaN(simple)) {
            int first = args.offset(arg) + (array[args.offset(arg)] == '-' ? 1 : 0);
            int last = args.offset(arg) + args.length(arg) - 1;
            if (array[first] != '.'
                    && array[last] != '.'
                    && (array[first] != '0' || first == last || array[first + 1] == '.')) {
                return simple;
            }
        }
        String text = args.latin(arg);
        double value = NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
        if (!Double.isFinite(value) && !NOT_A_NUMBER.matcher(text).matches()) {
            throw Refusal.of("invalid value");
        }
        return value;
    }

    /** Returns the shortest digits that identify the value. As in Redis, magnitudes below 1 and huge ones have an exponent. */
    static String format(double value) {
        double magnitude = Math.abs(value);
        if (value == Math.rint(value) && magnitude < PLAIN_INTEGER_MAX) {
            return value == 0 && 1 / value < 0 ? "-0" : Long.toString((long) value);
        }
        if (!Double.isFinite(value) || (magnitude > 1 && magnitude < 1e7)) {
            return Double.toString(value);
        }
        BigDecimal shortest = BigDecimal.valueOf(value).stripTrailingZeros();
        if (magnitude > 1 && shortest.scale() >= 0) {
            return shortest.toPlainString();
        }
        int exponent = shortest.precision() - shortest.scale() - 1;
        return shortest.scaleByPowerOfTen(-exponent).toPlainString() + "E" + exponent;
    }
}

package dev.vedette.console.keys;

import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.Escapes;
import dev.vedette.messages.Message;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses typed numbers whose digits a server would change by storing them as doubles. The server rejects invalid syntax itself. */
final class ExactNumbers {

    private static final Pattern NUMBER = Pattern.compile("[-+]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?");
    private static final Pattern JSON_TOKEN = Pattern.compile("(?s)\"(?:[^\"\\\\]|\\\\.)*+\"?|" + NUMBER);
    private static final Pattern SHORT_INTEGER = Pattern.compile("-?\\d{1,20}");

    /** Longer numbers are refused unparsed, because parsing takes quadratic time. */
    private static final int CHARS_MAX = 400;

    private static final int SHOWN_CHARS_MAX = 60;

    private ExactNumbers() {}

    /** Returns a sorted set's score, or throws a {@link Refusal}. */
    static String score(String text) {
        if (NUMBER.matcher(text).matches() && !fitsDouble(text)) {
            throw rounded(text);
        }
        return text;
    }

    /** Returns JSON text, or throws a {@link Refusal}. Documents also store signed and unsigned 64-bit integers. */
    static String json(String text) {
        for (Matcher tokens = JSON_TOKEN.matcher(text); tokens.find(); ) {
            String token = tokens.group();
            if (!token.startsWith("\"") && !fits64Bits(token) && !fitsDouble(token)) {
                throw rounded(token);
            }
        }
        return text;
    }

    private static boolean fits64Bits(String number) {
        return SHORT_INTEGER.matcher(number).matches()
                && new BigInteger(number).bitLength() <= (number.startsWith("-") ? 63 : 64);
    }

    /** Accepts a double's shortest form, and its 17 digits as Redis 7.0 prints them. */
    private static boolean fitsDouble(String number) {
        if (number.length() > CHARS_MAX) {
            return false;
        }
        try {
            BigDecimal typed = new BigDecimal(number).stripTrailingZeros();
            double stored = Double.parseDouble(number);
            return BigDecimal.valueOf(stored).compareTo(typed) == 0
                    || new BigDecimal(stored)
                                    .round(new MathContext(typed.precision(), RoundingMode.HALF_EVEN))
                                    .compareTo(typed)
                            == 0;
        } catch (NumberFormatException | ArithmeticException outOfRange) {
            return false;
        }
    }

    private static Refusal rounded(String number) {
        return new Refusal(400, Message.of("edit.rounded", "number", Escapes.abbreviated(number, SHOWN_CHARS_MAX)));
    }
}

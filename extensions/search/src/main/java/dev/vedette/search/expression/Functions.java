package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** Resolves a function's name, which ignores case, and checks the number of its arguments. */
final class Functions {

    @FunctionalInterface
    interface Body {
        Object apply(List<Object> arguments);
    }

    /** The values of all arguments are held at once, so this also bounds the memory of a call. */
    private static final int ARGUMENTS_MAX = 64;

    private final String name;
    private final List<Term> arguments;

    private Functions(String name, List<Term> arguments) {
        this.name = name;
        this.arguments = arguments;
    }

    static Term call(String name, List<Term> arguments) {
        return new Functions(ByteText.lower(name), arguments).resolve();
    }

    private Term resolve() {
        return switch (name) {
            case "exists" -> new Term.Exists(checked(1, 1).getFirst());
            case "case" -> new Term.Case(checked(3, 3).getFirst(), arguments.get(1), arguments.get(2));
            case "abs" -> numeric(Math::abs);
            case "ceil" -> numeric(Math::ceil);
            case "floor" -> numeric(Math::floor);
            case "exp" -> numeric(Math::exp);
            case "sqrt" -> numeric(Math::sqrt);
            case "log" -> numeric(Math::log);
            case "log2" -> numeric(Functions::log2);
            case "to_number" -> function(1, 1, values -> Values.requireNumber(values.getFirst(), name));
            case "to_str" -> function(1, 1, values -> Values.isNull(values.getFirst()) ? "" : text(values, 0));
            case "upper" -> caseMapping(text -> text.toUpperCase(Locale.ROOT));
            case "lower" -> caseMapping(text -> text.toLowerCase(Locale.ROOT));
            case "strlen" -> function(1, 1, values -> (double) text(values, 0).length());
            case "startswith" ->
                function(2, 2, values -> Values.of(text(values, 0).startsWith(text(values, 1))));
            case "contains" ->
                function(2, 2, values -> (double) StringFunctions.count(text(values, 0), text(values, 1)));
            case "substr" -> function(3, 3, StringFunctions::substring);
            case "format" -> function(1, ARGUMENTS_MAX, StringFunctions::format);
            case "split" -> function(1, 3, StringFunctions::split);
            case "timefmt" -> function(1, 2, TimeFormatter::format);
            case "parsetime" -> function(2, 2, values -> TimeParser.parse(text(values, 0), text(values, 1)));
            case "minute" -> rounding(time -> time.truncatedTo(ChronoUnit.MINUTES));
            case "hour" -> rounding(time -> time.truncatedTo(ChronoUnit.HOURS));
            case "day" -> rounding(time -> time.truncatedTo(ChronoUnit.DAYS));
            case "month" -> rounding(time -> time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1));
            case "dayofweek" -> date(time -> time.getDayOfWeek().getValue() % 7);
            case "dayofmonth" -> date(LocalDateTime::getDayOfMonth);
            case "dayofyear" -> date(time -> time.getDayOfYear() - 1);
            case "monthofyear" -> date(time -> time.getMonthValue() - 1);
            case "year" -> date(LocalDateTime::getYear);
            case "geodistance" -> function(2, 4, GeoDistance::meters);
            case "matched_terms" -> throw new SearchException("Function 'matched_terms' is not supported");
            default -> throw new SearchException("Unknown function name '" + Values.excerpt(name) + "'");
        };
    }

    private List<Term> checked(int min, int max) {
        if (arguments.size() < min || arguments.size() > max) {
            String expected = min == max ? String.valueOf(min) : "between " + min + " and " + max;
            throw new SearchException(
                    "Function '" + name + "' expects " + expected + " arguments, but got " + arguments.size());
        }
        return arguments;
    }

    private Term function(int min, int max, Body body) {
        return new Term.Call(body, checked(min, max));
    }

    private String text(List<Object> values, int index) {
        return Values.requireText(values.get(index), name);
    }

    private Term numeric(DoubleUnaryOperator operator) {
        return function(1, 1, values -> operator.applyAsDouble(Values.number(values.getFirst())));
    }

    private Term caseMapping(UnaryOperator<String> mapping) {
        return function(
                1,
                1,
                values -> Values.isNull(values.getFirst())
                        ? Values.NULL
                        : StringFunctions.map(text(values, 0), mapping, name));
    }

    private Term rounding(UnaryOperator<LocalDateTime> rounding) {
        return date(time -> rounding.apply(time).toEpochSecond(ZoneOffset.UTC));
    }

    private Term date(ToLongFunction<LocalDateTime> part) {
        return function(1, 1, values -> {
            LocalDateTime time = TimeFormatter.time(values.getFirst());
            return time == null ? Values.NULL : (Object) (double) part.applyAsLong(time);
        });
    }

    /** Exact for powers of two, which the quotient of two logarithms is not. */
    private static double log2(double x) {
        int exponent = Math.getExponent(x);
        return exponent + Math.log(Math.scalb(x, -exponent)) / Math.log(2);
    }
}

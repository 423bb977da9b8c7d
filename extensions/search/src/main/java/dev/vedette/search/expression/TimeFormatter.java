package dev.vedette.search.expression;

import dev.vedette.search.limits.SearchException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The function {@code timefmt}: C's strftime in UTC and the C locale. */
final class TimeFormatter {

    static final List<String> DAYS =
            List.of("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday");
    static final List<String> MONTHS =
            List.of("January February March April May June July August September October November December".split(" "));

    /** About 30 million years, which {@link LocalDateTime} can represent. */
    private static final double SECONDS_MAX = 1e15;

    private TimeFormatter() {}

    /** Converts Unix seconds to UTC. Returns null if the value is not a number or is out of range. */
    static @Nullable LocalDateTime time(Object value) {
        double seconds = Values.number(value);
        return Math.abs(seconds) <= SECONDS_MAX
                ? LocalDateTime.ofEpochSecond((long) Math.floor(seconds), 0, ZoneOffset.UTC)
                : null;
    }

    static Object format(List<Object> arguments) {
        String format =
                expand(arguments.size() > 1 ? Values.requireText(arguments.get(1), "timefmt") : "%FT%TZ", "timefmt");
        LocalDateTime time = time(arguments.getFirst());
        if (time == null) {
            return Values.NULL;
        }
        StringBuilder result = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at++);
            if (c == '%') {
                result.append(convert(format.charAt(at++), time));
            } else {
                result.append(c);
            }
            StringFunctions.checkLength(result.length(), "timefmt");
        }
        return result.toString();
    }

    /** Replaces the conversions that abbreviate others. In the result, a character follows each conversion's {@code %}. */
    static String expand(String format, String function) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            char c = format.charAt(at++);
            if (c != '%') {
                result.append(c);
            } else if (at == format.length()) {
                throw new SearchException("The format of `" + function + "` ends with %; write %% for a percent sign");
            } else {
                char conversion = format.charAt(at++);
                result.append(
                        switch (conversion) {
                            case 'c' -> "%a %b %e %H:%M:%S %Y";
                            case 'D', 'x' -> "%m/%d/%y";
                            case 'F' -> "%Y-%m-%d";
                            case 'h' -> "%b";
                            case 'n' -> "\n";
                            case 'r' -> "%I:%M:%S %p";
                            case 'R' -> "%H:%M";
                            case 't' -> "\t";
                            case 'T', 'X' -> "%H:%M:%S";
                            default -> "%" + conversion;
                        });
            }
            StringFunctions.checkLength(result.length(), function);
        }
        return result.toString();
    }

    static SearchException unsupported(char conversion, String function) {
        return new SearchException("The conversion %" + conversion + " is not supported by `" + function + "`");
    }

    private static String convert(char conversion, LocalDateTime time) {
        int weekday = time.getDayOfWeek().getValue();
        int hourOfHalfDay = (time.getHour() + 11) % 12 + 1;
        return switch (conversion) {
            case 'a' -> DAYS.get(weekday - 1).substring(0, 3);
            case 'A' -> DAYS.get(weekday - 1);
            case 'b' -> MONTHS.get(time.getMonthValue() - 1).substring(0, 3);
            case 'B' -> MONTHS.get(time.getMonthValue() - 1);
            case 'C' -> pad(time.getYear() / 100, 2, "0");
            case 'd' -> pad(time.getDayOfMonth(), 2, "0");
            case 'e' -> pad(time.getDayOfMonth(), 2, " ");
            case 'g' -> pad(Math.floorMod(time.get(IsoFields.WEEK_BASED_YEAR), 100), 2, "0");
            case 'G' -> String.valueOf(time.get(IsoFields.WEEK_BASED_YEAR));
            case 'H' -> pad(time.getHour(), 2, "0");
            case 'I' -> pad(hourOfHalfDay, 2, "0");
            case 'j' -> pad(time.getDayOfYear(), 3, "0");
            case 'k' -> pad(time.getHour(), 2, " ");
            case 'l' -> pad(hourOfHalfDay, 2, " ");
            case 'm' -> pad(time.getMonthValue(), 2, "0");
            case 'M' -> pad(time.getMinute(), 2, "0");
            case 'p' -> time.getHour() < 12 ? "AM" : "PM";
            case 'P' -> time.getHour() < 12 ? "am" : "pm";
            case 's' -> String.valueOf(time.toEpochSecond(ZoneOffset.UTC));
            case 'S' -> pad(time.getSecond(), 2, "0");
            case 'u' -> String.valueOf(weekday);
            case 'U' -> pad((time.getDayOfYear() + 6 - weekday % 7) / 7, 2, "0");
            case 'V' -> pad(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR), 2, "0");
            case 'w' -> String.valueOf(weekday % 7);
            case 'W' -> pad((time.getDayOfYear() + 7 - weekday) / 7, 2, "0");
            case 'y' -> pad(Math.floorMod(time.getYear(), 100), 2, "0");
            case 'Y' -> String.valueOf(time.getYear());
            case 'z' -> "+0000";
            case 'Z' -> "GMT";
            case '%' -> "%";
            default -> throw unsupported(conversion, "timefmt");
        };
    }

    private static String pad(int number, int width, String padding) {
        String digits = String.valueOf(number);
        return padding.repeat(Math.max(0, width - digits.length())) + digits;
    }
}

package dev.vedette.search.expression;

import java.time.LocalDate;
import java.util.List;

/** The function {@code parsetime}: C's strptime in UTC and the C locale. Omitted fields are those of 1970-01-01 00:00:00. */
final class TimeParser {

    private static final List<String> HALF_DAYS = List.of("AM", "PM");

    private final String text;
    private int at;
    private boolean failed;
    private int year = 1970;
    private int month = 1;
    private int day = 1;
    private int hour;
    private int minute;
    private long second;
    private int offsetSeconds;
    private boolean twelveHours;
    private boolean afternoon;

    private TimeParser(String text) {
        this.text = text;
    }

    /** Returns Unix seconds, or the null value if the text does not start with the format. */
    static Object parse(String text, String format) {
        return new TimeParser(text).read(TimeFormatter.expand(format, "parsetime"));
    }

    private Object read(String format) {
        int next = 0;
        while (next < format.length() && !failed) {
            char c = format.charAt(next++);
            if (c == '%') {
                convert(format.charAt(next++));
            } else if (Character.isWhitespace(c)) {
                skipSpaces();
            } else {
                failed = !accept(String.valueOf(c));
            }
        }
        if (failed) {
            return Values.NULL;
        }
        long days = LocalDate.of(year, month, 1).toEpochDay() + day - 1;
        long hours = days * 24 + hour + (twelveHours && afternoon ? 12 : 0);
        return (double) ((hours * 60 + minute) * 60 + second - offsetSeconds);
    }

    private void convert(char conversion) {
        switch (conversion) {
            case 'a', 'A' -> name(TimeFormatter.DAYS);
            case 'b', 'B' -> month = name(TimeFormatter.MONTHS) + 1;
            case 'd', 'e' -> day = (int) number(1, 31, 2);
            case 'H', 'k' -> hour = (int) number(0, 23, 2);
            case 'I', 'l' -> {
                hour = (int) number(1, 12, 2) % 12;
                twelveHours = true;
            }
            case 'j' -> {
                month = 1;
                day = (int) number(1, 366, 3);
            }
            case 'm' -> month = (int) number(1, 12, 2);
            case 'M' -> minute = (int) number(0, 59, 2);
            case 'p', 'P' -> afternoon = name(HALF_DAYS) == 1;
            case 's' -> second = number(0, Long.MAX_VALUE, 15);
            case 'S' -> second = number(0, 61, 2);
            case 'y' -> year = 1969 + (int) (number(0, 99, 2) + 31) % 100;
            case 'Y' -> year = (int) number(0, 9999, 4);
            case 'z' -> offset();
            case 'Z' -> failed = !accept("UTC") && !accept("GMT") && !accept("Z");
            case '%' -> failed = !accept("%");
            default -> throw TimeFormatter.unsupported(conversion, "parsetime");
        }
    }

    private void offset() {
        if (accept("Z")) {
            return;
        }
        boolean west = accept("-");
        failed = !west && !accept("+");
        long minutes = number(0, 23, 2) * 60;
        if (accept(":") || isAtDigit()) {
            minutes += number(0, 59, 2);
        }
        offsetSeconds = (int) minutes * (west ? -60 : 60);
    }

    private long number(long min, long max, int digitsMax) {
        skipSpaces();
        int start = at;
        long number = 0;
        while (at - start < digitsMax && isAtDigit()) {
            number = number * 10 + text.charAt(at++) - '0';
        }
        failed |= at == start || number < min || number > max;
        return number;
    }

    /** Reads a name or its first three letters, ignoring case, and returns its index. */
    private int name(List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            for (int length : new int[] {name.length(), 3}) {
                if (text.regionMatches(true, at, name, 0, length)) {
                    at += length;
                    return i;
                }
            }
        }
        failed = true;
        return 0;
    }

    private boolean isAtDigit() {
        return at < text.length() && Character.isDigit(text.charAt(at));
    }

    private void skipSpaces() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private boolean accept(String expected) {
        boolean found = text.startsWith(expected, at);
        if (found) {
            at += expected.length();
        }
        return found;
    }
}

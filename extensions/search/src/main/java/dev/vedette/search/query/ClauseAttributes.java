package dev.vedette.search.query;

import dev.vedette.search.limits.SearchException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The query attributes of one clause, such as {@code $weight}. Each accessor removes the attribute that it returns. */
final class ClauseAttributes {

    private final SequencedMap<String, String> values = new LinkedHashMap<>();

    /** Reads {@code $name: value; ...} from after the opening brace. */
    void read(QueryScanner in) {
        while (in.skipSpace() != '}') {
            in.expect('$');
            String name = in.word();
            in.expect(':');
            put(name, in.value());
            in.skipSpace();
            if (!in.take(';')) {
                break;
            }
        }
        in.expect('}');
    }

    void put(String name, String value) {
        if (values.put(name.toLowerCase(Locale.ROOT), value) != null) {
            throw new SearchException("Attribute `" + SearchException.excerpt(name) + "` was specified more than once");
        }
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    @Nullable
    String text(String name) {
        return values.remove(name);
    }

    /** Returns a finite number that is not negative. */
    double number(String name, double absent) {
        String value = values.remove(name);
        double number = value == null ? absent : RangeClauses.parse(value);
        if (value != null && !(Double.isFinite(number) && number >= 0)) {
            throw invalid(name, value, "a number that is not negative");
        }
        return number;
    }

    int integer(String name, int min, int max, int absent) {
        String value = values.remove(name);
        return value == null ? absent : integer(name, value, min, max);
    }

    static int integer(String name, String value, int min, int max) {
        double number = RangeClauses.parse(value);
        if (!(number >= min && number <= max && number == Math.rint(number))) {
            throw invalid(name, value, "an integer from " + min + " to " + max);
        }
        return (int) number;
    }

    boolean flag(String name, boolean absent) {
        String value = values.remove(name);
        if (value == null) {
            return absent;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw invalid(name, value, "true or false");
        };
    }

    /** Refuses any attribute that no accessor has removed. */
    void requireNoOthers() {
        if (!values.isEmpty()) {
            throw new SearchException("Invalid attribute "
                    + SearchException.excerpt(values.firstEntry().getKey()) + ": it is not supported for this clause");
        }
    }

    static SearchException invalid(String name, String value, String expected) {
        return new SearchException(
                "Invalid value (" + SearchException.excerpt(value) + ") for `" + name + "`: expected " + expected);
    }
}

package dev.vedette.search.query;

import static java.lang.Double.NEGATIVE_INFINITY;
import static java.lang.Double.POSITIVE_INFINITY;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.syntax.Doubles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Parses numeric ranges, comparisons and geographic radii. */
final class RangeClauses {

    private static final List<String> OPERATORS = List.of("==", "!=", "<=", ">=", "<", ">");

    private record Bound(double value, boolean inclusive) {}

    private final QueryScanner in;
    private final Fields fields;

    RangeClauses(QueryScanner in, Fields fields) {
        this.in = in;
        this.fields = fields;
    }

    /** Reads from after the opening bracket. */
    Node bracketed(Fields.Name name) {
        in.countClause();
        Bound first = bound();
        if (first.inclusive() && in.take(']')) {
            return range(name, first, first);
        }
        Bound second = bound();
        if (in.take(']')) {
            return range(name, first, second);
        }
        if (!first.inclusive() || !second.inclusive()) {
            throw in.syntaxError();
        }
        return radius(name, first.value(), second.value());
    }

    /** Reads an operator and a number. */
    Node comparison(Fields.Name name) {
        in.countClause();
        for (String operator : OPERATORS) {
            if (in.take(operator)) {
                Bound bound = new Bound(number(), operator.length() == 2);
                return switch (operator.charAt(0)) {
                    case '=' -> range(name, bound, bound);
                    case '<' -> below(name, bound);
                    case '>' -> above(name, bound);
                    default -> {
                        Node equal = range(name, bound, bound);
                        yield equal instanceof Node.None ? equal : new Node.Not(equal);
                    }
                };
            }
        }
        throw in.syntaxError();
    }

    private Node below(Fields.Name name, Bound max) {
        return range(name, new Bound(NEGATIVE_INFINITY, true), max);
    }

    private Node above(Fields.Name name, Bound min) {
        return range(name, min, new Bound(POSITIVE_INFINITY, true));
    }

    private Node range(Fields.Name name, Bound min, Bound max) {
        Attribute field = fields.find(name, Attribute.Numeric.class);
        return field == null
                ? new Node.None()
                : new Node.Range(field, min.value(), min.inclusive(), max.value(), max.inclusive());
    }

    private Node radius(Fields.Name name, double longitude, double latitude) {
        double radius = number();
        skipComma();
        if (in.peek() == ']') {
            throw in.syntaxError();
        }
        double metersPerUnit = switch (in.value().toLowerCase(Locale.ROOT)) {
            case "m" -> 1;
            case "km" -> 1000;
            case "mi" -> 1609.34;
            case "ft" -> 0.3048;
            default -> throw new SearchException("Invalid GeoFilter unit; use m, km, mi or ft");
        };
        in.expect(']');
        if (Math.abs(longitude) > 180 || Math.abs(latitude) > 90) {
            throw new SearchException("Invalid GeoFilter lat/lon; the longitude comes first");
        }
        double meters = radius * metersPerUnit;
        if (meters <= 0 || Double.isInfinite(meters)) {
            throw new SearchException("Invalid GeoFilter radius; it must be positive and finite");
        }
        Attribute field = fields.find(name, Attribute.Geo.class);
        return field == null ? new Node.None() : new Node.Radius(field, longitude, latitude, meters);
    }

    private Bound bound() {
        in.skipSpace();
        boolean inclusive = !in.take('(');
        in.skipSpace();
        Bound bound;
        if (inclusive && in.isParameterAt(0)) {
            int start = in.position();
            String value = in.parameterText();
            boolean exclusive = value.startsWith("(");
            bound = new Bound(checked(exclusive ? value.substring(1) : value, start), !exclusive);
        } else {
            bound = new Bound(number(), inclusive);
        }
        skipComma();
        return bound;
    }

    private void skipComma() {
        in.skipSpace();
        in.take(',');
        in.skipSpace();
    }

    private double number() {
        in.skipSpace();
        boolean negated = in.isParameterAt(1) && in.take('-');
        if (!negated && in.isParameterAt(1)) {
            in.take('+');
        }
        int start = in.position();
        double value = checked(in.value(), start);
        return negated ? 0 - value : value;
    }

    private double checked(String text, int start) {
        double value = parse(text);
        if (Double.isNaN(value)) {
            throw in.syntaxError(start, "expected a number");
        }
        return value;
    }

    /** Returns NaN if the text is not a number. */
    static double parse(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Doubles.parse(bytes, 0, bytes.length);
    }
}

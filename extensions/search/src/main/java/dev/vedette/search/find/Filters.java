package dev.vedette.search.find;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Words;
import dev.vedette.syntax.Doubles;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** FILTER and GEOFILTER. They become clauses of the query's text, which is the form that other shards receive. */
final class Filters {

    private static final Set<String> UNITS = Set.of("m", "km", "mi", "ft");

    private record Filter(String field, Class<? extends Attribute.Type> type, String range) {}

    private final List<Filter> filters = new ArrayList<>();

    void readNumeric(ArgumentReader in) {
        filters.add(new Filter(in.text("FILTER"), Attribute.Numeric.class, bound(in) + " " + bound(in)));
    }

    void readGeo(ArgumentReader in) {
        String field = in.text("GEOFILTER");
        StringBuilder range = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            range.append(number("GEOFILTER", in.bytes("GEOFILTER"), 0)).append(' ');
        }
        String unit = in.text("GEOFILTER").toLowerCase(Locale.ROOT);
        if (!UNITS.contains(unit)) {
            throw ArgumentReader.badArguments("GEOFILTER", "the unit must be m, km, mi or ft");
        }
        filters.add(new Filter(field, Attribute.Geo.class, range + unit));
    }

    /** Returns the query's text with the filters added. */
    String applyTo(QueryText query, IndexDefinition index) {
        if (filters.isEmpty()) {
            return query.text();
        }
        StringBuilder clauses = new StringBuilder();
        for (Filter filter : filters) {
            Attribute field = index.attribute(filter.field());
            if (field == null || !filter.type().isInstance(field.type())) {
                throw new SearchException("Cannot filter by `" + filter.field() + "`: it is not a "
                        + filter.type().getSimpleName().toUpperCase(Locale.ROOT) + " field");
            }
            clauses.append('@');
            for (char c : field.name().toCharArray()) {
                clauses.append(c < ' ' || Words.isSeparator(c) ? "\\" : "").append(c);
            }
            clauses.append(":[").append(filter.range()).append("] ");
            QueryParser.checkLength(clauses.length());
        }
        return QueryParser.restrict(query, index, clauses.toString());
    }

    private static String bound(ArgumentReader in) {
        byte[] bound = in.bytes("FILTER");
        return bound.length > 0 && bound[0] == '(' ? "(" + number("FILTER", bound, 1) : number("FILTER", bound, 0);
    }

    private static String number(String option, byte[] text, int offset) {
        double number = Doubles.parse(text, offset, text.length - offset);
        if (Double.isNaN(number)) {
            throw ArgumentReader.badArguments(option, "expected a number");
        }
        return Doubles.text(number);
    }
}

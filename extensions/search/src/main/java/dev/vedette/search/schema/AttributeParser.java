package dev.vedette.search.schema;

import static dev.vedette.search.schema.Attribute.Option.CASESENSITIVE;
import static dev.vedette.search.schema.Attribute.Option.INDEXEMPTY;
import static dev.vedette.search.schema.Attribute.Option.INDEXMISSING;
import static dev.vedette.search.schema.Attribute.Option.NOINDEX;
import static dev.vedette.search.schema.Attribute.Option.NOSTEM;
import static dev.vedette.search.schema.Attribute.Option.SORTABLE;
import static dev.vedette.search.schema.Attribute.Option.UNF;
import static dev.vedette.search.schema.Attribute.Option.WITHSUFFIXTRIE;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute.Option;
import dev.vedette.search.schema.IndexDefinition.KeyType;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses one attribute of a schema.
 *
 * <p>The grammar has no delimiter: the first argument that is not an option of the type starts the next attribute. An
 * identifier such as {@code weight} is therefore ambiguous, unless {@code AS name TYPE} follows it.
 */
final class AttributeParser {

    private static final List<String> TYPES = List.of("TEXT", "TAG", "NUMERIC", "GEO", "VECTOR", "GEOSHAPE");
    private static final List<String> KEYWORDS = Stream.concat(
                    Stream.of("AS", "WEIGHT", "SEPARATOR"),
                    Arrays.stream(Option.values()).map(Option::name))
            .toList();

    private AttributeParser() {}

    static Attribute parse(ArgumentReader in, KeyType keyType) {
        String identifier = in.text("SCHEMA");
        String name = identifier;
        if (in.accept("AS")) {
            if (!in.hasNext()) {
                throw new SearchException("AS requires an argument");
            }
            name = in.text("AS");
        }
        String field = ArgumentReader.quote(name);
        if (name.equalsIgnoreCase("AS") && !identifier.equalsIgnoreCase("AS") && isKeyword(identifier)) {
            throw new SearchException("Field `" + identifier + "` cannot be named " + field + ": both are keywords");
        }
        Attribute.Type type = type(in, keyType, field);
        Set<Option> allowed = flags(type);
        EnumSet<Option> options = EnumSet.noneOf(Option.class);
        while (!startsAttribute(in)) {
            Option flag = in.acceptAny(allowed);
            if (flag != null) {
                options.add(flag);
            } else if (options.contains(SORTABLE) && in.accept("UNF")) {
                options.add(UNF);
            } else if (type instanceof Attribute.Text && in.accept("WEIGHT")) {
                type = new Attribute.Text(in.decimal("weight"));
            } else if (type instanceof Attribute.Text && in.accept("PHONETIC")) {
                readMatcher(in);
                options.add(Option.PHONETIC);
            } else if (type instanceof Attribute.Tag && in.accept("SEPARATOR")) {
                type = new Attribute.Tag(separator(in));
            } else {
                break;
            }
        }
        if (options.contains(NOINDEX) && options.contains(INDEXMISSING)) {
            throw new SearchException("Field " + field + " cannot be defined with both `NOINDEX` and `INDEXMISSING`");
        }
        return new Attribute(identifier, name, type, Collections.unmodifiableSet(options));
    }

    /** Returns whether an identifier could be mistaken for an option of the previous attribute. */
    static boolean isKeyword(String identifier) {
        return KEYWORDS.stream().anyMatch(identifier::equalsIgnoreCase);
    }

    static char defaultSeparator(KeyType keyType) {
        return keyType == KeyType.HASH ? ',' : '\0';
    }

    private static boolean startsAttribute(ArgumentReader in) {
        // In "SORTABLE as AS tag TAG", the attribute starts at "as".
        return in.peekIs(1, "AS") && !in.peekIs(2, "AS") && TYPES.stream().anyMatch(type -> in.peekIs(3, type));
    }

    private static Attribute.Type type(ArgumentReader in, KeyType keyType, String field) {
        if (!in.hasNext()) {
            throw new SearchException("Field " + field + " does not have a type");
        } else if (in.accept("TEXT")) {
            return new Attribute.Text(1);
        } else if (in.accept("TAG")) {
            return new Attribute.Tag(defaultSeparator(keyType));
        } else if (in.accept("NUMERIC")) {
            return new Attribute.Numeric();
        } else if (in.accept("GEO")) {
            return new Attribute.Geo();
        } else if (in.accept("VECTOR")) {
            return VectorParser.parse(in);
        } else if (in.accept("GEOSHAPE")) {
            throw new SearchException("The type GEOSHAPE of field " + field + " is not supported; use GEO for points");
        }
        throw new SearchException("Invalid field type for field " + field);
    }

    private static Set<Option> flags(Attribute.Type type) {
        return switch (type) {
            case Attribute.Text _ -> EnumSet.of(SORTABLE, NOINDEX, INDEXMISSING, INDEXEMPTY, WITHSUFFIXTRIE, NOSTEM);
            case Attribute.Tag _ ->
                EnumSet.of(SORTABLE, NOINDEX, INDEXMISSING, INDEXEMPTY, WITHSUFFIXTRIE, CASESENSITIVE);
            case Attribute.Numeric _, Attribute.Geo _ -> EnumSet.of(SORTABLE, NOINDEX, INDEXMISSING);
            case Attribute.Vector _ -> EnumSet.of(INDEXMISSING);
        };
    }

    /** As in Redis, all languages use the same algorithm. */
    private static void readMatcher(ArgumentReader in) {
        if (!in.text("PHONETIC").matches("dm:(en|fr|pt|es)")) {
            throw new SearchException("Matcher Format: PHONETIC needs dm:en, dm:fr, dm:pt or dm:es");
        }
    }

    private static char separator(ArgumentReader in) {
        if (!in.hasNext()) {
            throw new SearchException("SEPARATOR requires an argument");
        }
        String quoted = in.quoteNext();
        byte[] separator = in.bytes("SEPARATOR");
        if (separator.length != 1 || separator[0] < 0) {
            throw new SearchException("Tag separator must be a single character. Got " + quoted);
        }
        return (char) separator[0];
    }
}

package dev.vedette.search.query;

import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the field names of one query. */
final class Fields {

    /** A field's name and its position in the query. */
    record Name(String text, int position) {}

    private final QueryScanner in;
    private final IndexDefinition index;
    private final Set<String> inFields;
    private final Map<String, Attribute> byName = new HashMap<>();

    Fields(QueryScanner in, IndexDefinition index, List<String> inFields) {
        this.in = in;
        this.index = index;
        this.inFields = new HashSet<>(inFields);
        index.attributes().forEach(attribute -> byName.put(attribute.name(), attribute));
    }

    /** Reads {@code @name} after any whitespace. */
    Name read() {
        in.expect('@');
        return readBare();
    }

    Name readBare() {
        in.skipSpace();
        int position = in.position();
        return new Name(in.word(), position);
    }

    boolean exists(String name) {
        return byName.containsKey(name);
    }

    /** Returns the attribute, which must exist and have the type. */
    Attribute require(Name name, Class<? extends Attribute.Type> type) {
        Attribute attribute = byName.get(name.text());
        if (attribute == null) {
            throw in.error("Unknown field", name.position());
        }
        if (!type.isInstance(attribute.type())) {
            throw in.error("Expected a " + type.getSimpleName().toUpperCase(Locale.ROOT) + " field", name.position());
        }
        return attribute;
    }

    /**
     * Returns the attribute, or null if a clause on it matches nothing: for NOINDEX and, in dialect 1, for an unknown name or
     * another type. Those two are errors in dialect 2.
     */
    @Nullable
    Attribute find(Name name, Class<? extends Attribute.Type> type) {
        Attribute attribute = in.isDialect1() ? byName.get(name.text()) : require(name, type);
        return attribute != null && type.isInstance(attribute.type()) && !attribute.has(Attribute.Option.NOINDEX)
                ? attribute
                : null;
    }

    /** Returns the TEXT attributes that a word without a field modifier searches. */
    List<Attribute> allText() {
        return index.attributes().stream().filter(this::isSearchedText).toList();
    }

    /** Returns the TEXT attributes that a field modifier selects, and ignores other names. */
    List<Attribute> text(List<Name> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(byName.get(name.text())))
                .filter(this::isSearchedText)
                .distinct()
                .toList();
    }

    private boolean isSearchedText(Attribute field) {
        return field.type() instanceof Attribute.Text
                && !field.has(Attribute.Option.NOINDEX)
                && (inFields.isEmpty() || inFields.contains(field.name()));
    }
}

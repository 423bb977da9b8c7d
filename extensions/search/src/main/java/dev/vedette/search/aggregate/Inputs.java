package dev.vedette.search.aggregate;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the properties that an aggregation must load from the documents, and converts the loaded bytes to values. */
final class Inputs {

    private static final String KEY = "__key";
    private static final String SCORE = "__score";

    private enum Conversion {
        NONE,
        NUMBER,
        /** A JSON value outside the schema, whose type the loaded text no longer shows. */
        NUMBER_IF_CANONICAL,
        LOWER_CASE
    }

    private final Aggregation aggregation;
    private final IndexDefinition definition;
    private final boolean json;
    private final List<RowRequest.Load> loads = new ArrayList<>();
    private final Map<String, Conversion> conversions = new HashMap<>();

    /** The sources of the properties that are not stored in the document: the key, the score or a distance. */
    private final Map<String, String> computed = new LinkedHashMap<>();

    /** The properties that exist at the step that is being checked. */
    private final Set<String> available = new HashSet<>();

    private boolean grouped;
    private boolean readsProperties;

    /** @throws SearchException if a step reads a property that does not exist there */
    Inputs(Aggregation aggregation, IndexDefinition definition, Set<String> distances) {
        this.aggregation = aggregation;
        this.definition = definition;
        json = definition.keyType() == IndexDefinition.KeyType.JSON;
        distances.stream().map(ByteText::encode).forEach(name -> computed.put(name, name));
        if (aggregation.addsScores()) {
            computed.put(SCORE, SCORE);
        }
        Set<String> builtIn = Set.copyOf(computed.keySet());
        available.addAll(builtIn);
        if (aggregation.loadsAll() && !json) {
            definition.attributes().stream()
                    .filter(attribute -> attribute.type() instanceof Attribute.Numeric)
                    .forEach(attribute -> conversions.put(ByteText.encode(attribute.identifier()), Conversion.NUMBER));
        }
        for (Aggregation.Load load : aggregation.loads()) {
            if (!available.add(load.name())) {
                continue;
            }
            if (load.source().equals(KEY) || builtIn.contains(load.source())) {
                computed.put(load.name(), load.source());
            } else {
                load(load.source(), load.name(), conversion(attribute(load.source())));
            }
        }
        aggregation.steps().forEach(this::check);
    }

    List<RowRequest.Load> loads() {
        return loads;
    }

    /** Returns whether any step computes with a property. */
    boolean readsProperties() {
        return readsProperties;
    }

    private void check(Step step) {
        switch (step) {
            case Step.Apply apply -> {
                require(apply.expression().byteProperties(), true);
                available.add(apply.name());
            }
            case Step.Filter filter -> require(filter.expression().byteProperties(), true);
            case Step.Sort sort ->
                require(sort.keys().stream().map(SortKey::property).toList(), false);
            case Step.Limit _ -> {}
            case Step.Group group -> {
                require(group.properties(), false);
                group.reducers().forEach(reducer -> require(reducer.inputs(), false));
                grouped = true;
                available.clear();
                available.addAll(group.properties());
                group.reducers().forEach(reducer -> available.add(reducer.name()));
            }
        }
    }

    private void require(Collection<String> names, boolean inExpression) {
        for (String name : names) {
            readsProperties = true;
            if (available.add(name)) {
                loadImplicitly(name, inExpression);
            }
        }
    }

    /** As in Redis, an expression can read an attribute that is not loaded only if the attribute is SORTABLE. */
    private void loadImplicitly(String name, boolean inExpression) {
        String property = "Property " + ArgumentReader.quoteBytes(name);
        Attribute attribute = definition.attribute(ByteText.decode(name));
        if (grouped) {
            throw new SearchException(
                    property + " not loaded nor in schema; GROUPBY keeps only its properties and reducers");
        } else if (name.equals(KEY)) {
            computed.put(KEY, KEY);
        } else if (attribute == null) {
            if (json || !aggregation.loadsAll()) {
                throw new SearchException(property + " not loaded nor in schema");
            }
        } else if (aggregation.loadsAll()) {
            load(name, name, conversion(attribute));
        } else if (inExpression && !attribute.has(Attribute.Option.SORTABLE)) {
            throw new SearchException(property + " not loaded nor in pipeline; add it to LOAD or declare it SORTABLE");
        } else {
            load(name, name, isNormalized(attribute) ? Conversion.LOWER_CASE : conversion(attribute));
        }
    }

    /** Returns whether Redis reads the attribute from its sorting vector, where it is in lower case. */
    private boolean isNormalized(Attribute attribute) {
        return !json
                && (attribute.type() instanceof Attribute.Text || attribute.type() instanceof Attribute.Tag)
                && attribute.has(Attribute.Option.SORTABLE)
                && !attribute.has(Attribute.Option.UNF)
                && !attribute.has(Attribute.Option.CASESENSITIVE);
    }

    private void load(String source, String name, Conversion conversion) {
        loads.add(new RowRequest.Load(ByteText.decode(source), ByteText.decode(name)));
        conversions.put(name, conversion);
    }

    /** Finds an attribute by its name or else its identifier. */
    private @Nullable Attribute attribute(String source) {
        String text = ByteText.decode(source);
        Attribute named = definition.attribute(text);
        return named != null
                ? named
                : definition.attributes().stream()
                        .filter(attribute -> attribute.identifier().equals(text))
                        .findFirst()
                        .orElse(null);
    }

    private Conversion conversion(@Nullable Attribute attribute) {
        if (attribute == null) {
            return json ? Conversion.NUMBER_IF_CANONICAL : Conversion.NONE;
        }
        return attribute.type() instanceof Attribute.Numeric ? Conversion.NUMBER : Conversion.NONE;
    }

    /** Returns a document's properties in the order of the reply. */
    Map<String, Object> convert(Rows.Row document) {
        Map<String, Object> row = LinkedHashMap.newLinkedHashMap(
                computed.size() + document.fields().size());
        computed.forEach((name, source) -> {
            Object value = switch (source) {
                case KEY -> ByteText.of(document.key());
                case SCORE -> document.score();
                default -> document.distances().get(ByteText.decode(source));
            };
            if (value != null) {
                row.put(name, value);
            }
        });
        document.fields().forEach((name, bytes) -> row.putIfAbsent(name, value(name, ByteText.of(bytes))));
        return row;
    }

    private Object value(String name, String text) {
        return switch (conversions.getOrDefault(name, Conversion.NONE)) {
            case NONE -> text;
            case NUMBER -> {
                double number = Values.number(text);
                yield Double.isNaN(number) ? text : (Object) number;
            }
            case NUMBER_IF_CANONICAL -> Values.numberIfCanonical(text);
            case LOWER_CASE -> ByteText.encode(ByteText.decode(text).toLowerCase(Locale.ROOT));
        };
    }
}

package dev.vedette.search.aggregate;

import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.document.Projection;
import dev.vedette.search.expression.Values;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.QueryText;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the properties that an aggregation must load from the documents, and converts the loaded bytes to values. */
final class Inputs {

    static final String KEY = "__key";
    static final String SCORE = "__score";

    /** Prefixes the name of a property until the LOAD step that adds it to the row. */
    private static final String PENDING = "\0pending:";

    private enum Conversion {
        NONE,
        NUMBER,
        /** A JSON value outside the schema, whose type the loaded text no longer shows. */
        NUMBER_IF_CANONICAL,
        LOWER_CASE
    }

    /**
     * @param computedFrom the key, the score or a distance; null for a property of the document
     * @param column the position among the columns, or -1
     */
    private record Property(String name, @Nullable String computedFrom, int column) {}

    private final Aggregation aggregation;
    private final IndexDefinition definition;
    private final boolean json;
    private final List<RowRequest.Load> loads = new ArrayList<>();
    private final List<RowRequest.Load> columns = new ArrayList<>();
    private final List<Property> properties = new ArrayList<>();
    private final Map<String, Conversion> conversions = new HashMap<>();

    /** The properties that are not stored in the document. */
    private final Set<String> computed = new HashSet<>(Set.of(KEY));

    /** The properties that exist at the step that is being checked. */
    private final Set<String> available = new HashSet<>();

    /** The available properties that hold the index's lower-case sort value. Only these are replaced by a later LOAD. */
    private final Set<String> normalized = new LinkedHashSet<>();

    /** The first LOAD of each name that follows another step. */
    private final Map<String, Aggregation.Load> lateLoads = new HashMap<>();

    private final List<Step> steps = new ArrayList<>();
    private final boolean loadsAll;

    /** Whether {@code LOAD *} precedes the step that is being checked. */
    private boolean allLoaded;

    private boolean grouped;

    /** @throws SearchException if a step reads a property that does not exist there */
    Inputs(Aggregation aggregation, IndexDefinition definition, Set<String> distances) {
        this.aggregation = aggregation;
        this.definition = definition;
        json = definition.keyType() == IndexDefinition.KeyType.JSON;
        allLoaded = aggregation.loadsAll();
        boolean loadsAllLater = false;
        for (Step step : aggregation.steps()) {
            if (step instanceof Step.LateLoad late) {
                loadsAllLater |= late.all();
                late.loads().forEach(load -> lateLoads.putIfAbsent(load.name(), load));
            }
        }
        loadsAll = allLoaded || loadsAllLater;
        List<String> distanceNames = distances.stream().map(ByteText::encode).toList();
        computed.addAll(distanceNames);
        require(distanceNames, false);
        if (aggregation.scored()) {
            computed.add(SCORE);
        }
        if (loadsAll && !json) {
            definition.attributes().stream()
                    .filter(attribute -> attribute.type() instanceof Attribute.Numeric)
                    .forEach(attribute -> conversions.put(ByteText.encode(attribute.identifier()), Conversion.NUMBER));
        }
        for (Aggregation.Load load : aggregation.loads()) {
            if (available.add(load.name())) {
                loadExplicitly(load.source(), load.name());
            }
        }
        aggregation.steps().forEach(this::check);
    }

    /** Returns the steps for the {@link Pipeline}. Each later LOAD now renames the properties that {@link #convert} has added for it. */
    List<Step> steps() {
        return steps;
    }

    /** Returns a request for an empty page. */
    RowRequest request(QueryText query, @Nullable String distance) {
        return new RowRequest(query, null, aggregation.scorer(), null, distance, true, 0, 0, loadsAll, loads);
    }

    /** Returns the loads whose converted content equals the sort value in the index. */
    List<RowRequest.Load> columns() {
        return columns;
    }

    private void check(Step step) {
        switch (step) {
            case Step.Apply apply -> {
                require(apply.expression().byteProperties(), true);
                available.add(apply.name());
                normalized.remove(apply.name());
            }
            case Step.LateLoad late -> {
                checkLoad(late);
                return;
            }
            case Step.Filter filter -> require(filter.expression().byteProperties(), true);
            case Step.Page page ->
                require(page.keys().stream().map(SortKey::property).toList(), false);
            case Step.Group group -> {
                require(group.properties(), false);
                group.reducers().forEach(reducer -> require(reducer.inputs(), false));
                grouped = true;
                available.clear();
                available.addAll(group.properties());
                group.reducers().forEach(reducer -> available.add(reducer.name()));
            }
        }
        steps.add(step);
    }

    private void checkLoad(Step.LateLoad step) {
        List<Aggregation.Load> requested = new ArrayList<>(step.loads());
        if (step.all()) {
            allLoaded = true;
            normalized.stream()
                    .filter(this::isHashField)
                    .forEach(name -> requested.add(new Aggregation.Load(name, name)));
        }
        List<Aggregation.Load> renamings = new ArrayList<>();
        for (Aggregation.Load load : requested) {
            // As in Redis, LOAD keeps a property that an earlier step has loaded or computed.
            if (available.add(load.name()) || normalized.remove(load.name())) {
                loadExplicitly(load.source(), PENDING + load.name());
                renamings.add(new Aggregation.Load(PENDING + load.name(), load.name()));
            }
        }
        if (!renamings.isEmpty()) {
            steps.add(new Step.LateLoad(renamings, false));
        }
    }

    /** Returns whether the attribute has the name of its hash field, so that {@code LOAD *} sets it. */
    private boolean isHashField(String name) {
        Attribute attribute = definition.attribute(ByteText.decode(name));
        return !json && attribute != null && attribute.identifier().equals(attribute.name());
    }

    private void loadExplicitly(String source, String name) {
        if (computed.contains(source)) {
            properties.add(new Property(name, source, -1));
        } else {
            load(source, name, conversion(attribute(source)));
        }
    }

    private void require(Collection<String> names, boolean inExpression) {
        for (String name : names) {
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
        } else if (computed.contains(name)) {
            properties.add(new Property(name, name, -1));
        } else if (attribute != null && isNormalized(attribute) && !(allLoaded && isHashField(name))) {
            normalized.add(name);
            load(name, name, Conversion.LOWER_CASE);
        } else if (attribute != null && (allLoaded || !inExpression || attribute.has(Attribute.Option.SORTABLE))) {
            load(name, name, conversion(attribute));
        } else if (lateLoads.containsKey(name)) {
            // Redis refuses a property before its LOAD. Released versions accept it.
            loadExplicitly(lateLoads.get(name).source(), name);
        } else if (attribute == null) {
            if (json || !loadsAll) {
                throw new SearchException(property + " not loaded nor in schema");
            }
        } else if (loadsAll) {
            load(name, name, conversion(attribute));
        } else {
            throw new SearchException(property + " not loaded nor in pipeline; add it to LOAD or declare it SORTABLE");
        }
    }

    /** Returns whether Redis reads the attribute from its sorting vector, where it is in lower case. */
    private boolean isNormalized(Attribute attribute) {
        return isSortableText(attribute) && !definition.sortsUnchanged(attribute);
    }

    private void load(String source, String name, Conversion conversion) {
        loads.add(new RowRequest.Load(ByteText.decode(source), ByteText.decode(name)));
        conversions.put(name, conversion);
        boolean indexed = !json && (conversion != Conversion.NONE || isSortedUnchanged(attribute(source)));
        properties.add(new Property(name, null, indexed ? columns.size() : -1));
        if (indexed) {
            columns.add(loads.getLast());
        }
    }

    private boolean isSortedUnchanged(@Nullable Attribute attribute) {
        return attribute != null && isSortableText(attribute) && definition.sortsUnchanged(attribute);
    }

    private static boolean isSortableText(Attribute attribute) {
        return (attribute.type() instanceof Attribute.Text || attribute.type() instanceof Attribute.Tag)
                && attribute.has(Attribute.Option.SORTABLE);
    }

    private @Nullable Attribute attribute(String source) {
        return definition.attributeOrField(ByteText.decode(source));
    }

    private Conversion conversion(@Nullable Attribute attribute) {
        if (attribute == null) {
            return json ? Conversion.NUMBER_IF_CANONICAL : Conversion.NONE;
        }
        return attribute.type() instanceof Attribute.Numeric ? Conversion.NUMBER : Conversion.NONE;
    }

    /**
     * Returns a document's properties in the order of the reply.
     *
     * @param values see {@code RowSource.Visitor}
     * @param order the distance that ranks the rows, or null for the score
     */
    Row convert(Rows.Row document, List<@Nullable Object> values, @Nullable String order) {
        Map<String, Object> row = LinkedHashMap.newLinkedHashMap(properties.size());
        for (Property property : properties) {
            Object value = switch (property.computedFrom()) {
                case null -> stored(property, document, values);
                case KEY -> ByteText.of(document.key());
                case SCORE -> document.score();
                case String distance -> document.distances().get(ByteText.decode(distance));
            };
            if (value != null) {
                row.put(property.name(), value);
            }
        }
        if (loadsAll) {
            document.fields().forEach((name, bytes) -> row.computeIfAbsent(name, _ -> loaded(name, bytes)));
        }
        double rank = order == null ? -document.score() : document.distances().getOrDefault(order, Double.NaN);
        return new Row(rank, document.key(), row);
    }

    private @Nullable Object stored(Property property, Rows.Row document, List<@Nullable Object> values) {
        if (property.column() >= 0 && !values.isEmpty()) {
            Object value = values.get(property.column());
            return value instanceof String text ? ByteText.encode(text) : value;
        }
        byte[] bytes = document.fields().get(property.name());
        return bytes == null ? null : loaded(property.name(), bytes);
    }

    private Object loaded(String name, byte[] bytes) {
        if (!json || aggregation.query().dialect() < Projection.ALL_MATCHES_DIALECT) {
            return value(name, ByteText.of(bytes));
        }
        String first = Projection.first(bytes);
        return new Row.Matches(first == null ? Values.NULL : value(name, first), ByteText.of(bytes));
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

package dev.vedette.search.find;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Distances;
import dev.vedette.search.query.Node;
import dev.vedette.search.rows.RowRequest.Load;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.NumberText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects the fields that FT.SEARCH returns for each document, and formats them. Thread: the query's own. */
final class Content {

    /** Redis formats distances with {@code %.12g}. */
    private static final int DISTANCE_DIGITS = 12;

    /** A TEXT field that HIGHLIGHT or SUMMARIZE changes. */
    private record Marked(List<String> names, WordMatcher matcher) {}

    private final SearchArguments arguments;
    private final IndexDefinition index;
    private final Node query;
    private final Deadline deadline;
    private final Set<String> distances;
    private final List<Load> loads;

    /** By the name in the row, which has one byte per char. */
    private final Map<String, Marked> marked = new HashMap<>();

    Content(SearchArguments arguments, IndexDefinition index, Node query, Deadline deadline) {
        this.arguments = arguments;
        this.index = index;
        this.query = query;
        this.deadline = deadline;
        distances = Distances.names(query);
        loads = new ArrayList<>(arguments.returned());
        String sortBy = arguments.sortBy();
        if (sortBy != null && arguments.returnsAll() && index.keyType() == IndexDefinition.KeyType.JSON) {
            loads.add(new Load(sortBy, sortBy));
        }
        if (arguments.markup().isRequested()) {
            checkMarkedFields();
            selectMarkedFields();
        }
    }

    List<Load> loads() {
        return loads;
    }

    private void checkMarkedFields() {
        for (IndexDefinition.Option option : List.of(IndexDefinition.Option.NOOFFSETS, IndexDefinition.Option.NOHL)) {
            if (index.options().contains(option)) {
                throw new SearchException(
                        "Cannot use highlight/summarize because " + option + " was specified at index level");
            }
        }
        for (String name : arguments.markup().namedFields()) {
            if (index.attributeOrField(name) == null
                    && loads.stream().noneMatch(load -> load.name().equals(name))) {
                throw new SearchException("Property `" + name + "` is not in schema");
            }
        }
    }

    private void selectMarkedFields() {
        if (!arguments.returnsAll()) {
            loads.forEach(load -> mark(index.attributeOrField(load.source()), load.name()));
        } else if (index.keyType() == IndexDefinition.KeyType.HASH) {
            index.attributes().forEach(field -> mark(field, field.identifier()));
        } else {
            // The document is returned unchanged as $, and its marked texts follow as fields.
            for (Attribute field : index.attributes()) {
                if (mark(field, field.name())) {
                    loads.add(new Load(field.name(), field.name()));
                }
            }
        }
    }

    private boolean mark(@Nullable Attribute field, String nameInRow) {
        if (field == null || !(field.type() instanceof Attribute.Text)) {
            return false;
        }
        List<String> names = List.of(nameInRow, field.name(), field.identifier());
        if (!arguments.markup().appliesTo(names)) {
            return false;
        }
        WordMatcher matcher = new WordMatcher(query, field, index.stopWords(), arguments.language(index), deadline);
        marked.put(ByteText.encode(nameInRow), new Marked(names, matcher));
        return true;
    }

    /** Returns names and values in turn. Without RETURN, the distances come first, and then the SORTBY field of JSON. */
    List<byte[]> of(Row row) {
        deadline.check();
        List<byte[]> pairs = new ArrayList<>();
        if (arguments.returnsAll()) {
            distances.forEach(name -> addDistance(pairs, name, row.distances().get(name)));
            String sortBy = arguments.sortBy() == null ? null : ByteText.encode(arguments.sortBy());
            if (index.keyType() == IndexDefinition.KeyType.JSON && row.fields().containsKey(sortBy)) {
                row.fields().putFirst(sortBy, row.fields().get(sortBy));
            }
            row.fields().forEach((name, value) -> addField(pairs, name, value));
            return pairs;
        }
        for (Load load : loads) {
            if (distances.contains(load.source())) {
                addDistance(pairs, load.name(), row.distances().get(load.source()));
            } else {
                String name = ByteText.encode(load.name());
                addField(
                        pairs,
                        name,
                        load.source().equals("__key") ? row.key() : row.fields().get(name));
            }
        }
        return pairs;
    }

    private static void addDistance(List<byte[]> pairs, String name, @Nullable Double distance) {
        if (distance != null) {
            pairs.add(name.getBytes(UTF_8));
            pairs.add(ByteText.bytes(NumberText.of(distance, DISTANCE_DIGITS)));
        }
    }

    private void addField(List<byte[]> pairs, String nameInRow, byte @Nullable [] value) {
        // A distance hides a hash field of the same name.
        if (value == null || arguments.returnsAll() && distances.contains(nameInRow)) {
            return;
        }
        Marked text = marked.get(nameInRow);
        pairs.add(ByteText.bytes(nameInRow));
        pairs.add(
                text == null
                        ? value
                        : arguments
                                .markup()
                                .apply(text.names(), new String(value, UTF_8), text.matcher())
                                .getBytes(UTF_8));
    }
}

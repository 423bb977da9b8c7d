package dev.vedette.tools.connection;

import static dev.vedette.tools.connection.ServerReader.pairs;
import static dev.vedette.tools.connection.ServerReader.text;
import static dev.vedette.tools.connection.ServerReader.texts;

import dev.vedette.syntax.Quoting;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads an index's definition from a RESP2 reply to FT.INFO. Vedette reports the FT.CREATE itself; for Redis it is built from the
 * reply's parts. All strings have one byte per char.
 */
public final class IndexInfo {

    private static final Reply NONE = new Reply.Array(List.of());

    private static final Map<String, String> INDEX_OPTIONS = Map.of(
            "key_type", "ON",
            "filter", "FILTER",
            "default_language", "LANGUAGE",
            "language_field", "LANGUAGE_FIELD",
            "default_score", "SCORE",
            "score_field", "SCORE_FIELD",
            "payload_field", "PAYLOAD_FIELD");

    /** Redis lists these even if FT.CREATE did not specify them. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "language_field", "__language",
            "score_field", "__score",
            "payload_field", "__payload",
            "indexes_all", "false");

    private static final Map<String, String> VECTOR_OPTIONS = Map.of(
            "DATA_TYPE", "TYPE",
            "DIM", "DIM",
            "DISTANCE_METRIC", "DISTANCE_METRIC",
            "M", "M",
            "EF_CONSTRUCTION", "EF_CONSTRUCTION",
            "EF_RUNTIME", "EF_RUNTIME",
            "EPSILON", "EPSILON");

    private static final Set<String> TYPE_FLAGS =
            Set.of("NOSTEM", "CASESENSITIVE", "WITHSUFFIXTRIE", "INDEXEMPTY", "INDEXMISSING");

    /** FT.CREATE takes these last, and in this order. */
    private static final List<String> LAST_FLAGS = List.of("SORTABLE", "UNF", "NOINDEX");

    private final String name;
    private final Map<String, Reply> fields;

    public IndexInfo(String name, Reply reply) {
        this.name = name;
        this.fields = pairs(reply);
    }

    /** Returns false for Redis's reply, which omits aliases and some options. */
    boolean isComplete() {
        return fields.containsKey("create_command");
    }

    List<String> aliases() {
        return texts(field("aliases"));
    }

    /**
     * Returns an FT.CREATE for the index.
     *
     * @throws IllegalArgumentException with the reason, if the reply is malformed or has an unknown option
     */
    public List<String> createCommand() {
        List<String> command = new ArrayList<>(List.of("FT.CREATE", name));
        if (isComplete()) {
            texts(field("create_command")).stream().skip(2).forEach(command::add);
            return command;
        }
        if (field("index_definition").elements().isEmpty()
                || field("attributes").elements().isEmpty()) {
            throw new IllegalArgumentException("FT.INFO shows no definition");
        }
        pairs(field("index_definition")).forEach((option, value) -> addOption(option, value, command));
        command.addAll(texts(field("index_options")));
        if (fields.containsKey("stopwords_list")) {
            addCounted("STOPWORDS", texts(field("stopwords_list")), command);
        }
        command.add("SCHEMA");
        field("attributes")
                .elements()
                .forEach(attribute -> addAttribute(texts(attribute).iterator(), command));
        return command;
    }

    private static void addOption(String option, Reply value, List<String> command) {
        if (option.equals("prefixes")) {
            if (!value.elements().isEmpty()) {
                addCounted("PREFIX", texts(value), command);
            }
        } else if (!text(value).equals(DEFAULTS.get(option))) {
            command.addAll(List.of(known(INDEX_OPTIONS, option), text(value)));
        }
    }

    private static void addAttribute(Iterator<String> tokens, List<String> command) {
        String identifier = labelled(tokens, "identifier");
        String attribute = labelled(tokens, "attribute");
        String type = labelled(tokens, "type");
        command.addAll(
                identifier.equals(attribute) ? List.of(identifier, type) : List.of(identifier, "AS", attribute, type));
        String algorithm = "";
        List<String> vector = new ArrayList<>();
        List<String> options = new ArrayList<>();
        List<String> last = new ArrayList<>();
        while (tokens.hasNext()) {
            String option = tokens.next().toUpperCase(Locale.ROOT);
            if (LAST_FLAGS.contains(option)) {
                last.add(option);
            } else if (TYPE_FLAGS.contains(option)) {
                options.add(option);
            } else if (option.equals("WEIGHT") || option.equals("SEPARATOR")) {
                // A JSON tag without a separator shows an empty one.
                String value = next(tokens);
                options.addAll(value.isEmpty() ? List.of() : List.of(option, value));
            } else if (option.equals("COORD_SYSTEM")) {
                options.add(next(tokens));
            } else if (option.equals("ALGORITHM")) {
                algorithm = next(tokens);
            } else {
                vector.addAll(List.of(known(VECTOR_OPTIONS, option), next(tokens)));
            }
        }
        if (type.equals("VECTOR")) {
            if (algorithm.isEmpty()) {
                throw new IllegalArgumentException("FT.INFO omits the vector options of " + Quoting.quote(attribute));
            }
            addCounted(algorithm, vector, command);
        }
        command.addAll(options);
        LAST_FLAGS.stream().filter(last::contains).forEach(command::add);
    }

    private static void addCounted(String keyword, List<String> values, List<String> command) {
        command.addAll(List.of(keyword, Integer.toString(values.size())));
        command.addAll(values);
    }

    private static String known(Map<String, String> keywords, String option) {
        String keyword = keywords.get(option);
        if (keyword == null) {
            throw new IllegalArgumentException("FT.INFO shows the unknown option " + Quoting.quote(option));
        }
        return keyword;
    }

    private static String labelled(Iterator<String> tokens, String label) {
        if (!next(tokens).equals(label)) {
            throw new IllegalArgumentException("FT.INFO shows an attribute without '" + label + "'");
        }
        return next(tokens);
    }

    private static String next(Iterator<String> tokens) {
        if (!tokens.hasNext()) {
            throw new IllegalArgumentException("FT.INFO shows an incomplete attribute");
        }
        return tokens.next();
    }

    private Reply field(String field) {
        return fields.getOrDefault(field, NONE);
    }
}

package dev.vedette.search.schema;

import dev.vedette.commands.Args;
import dev.vedette.search.arguments.ArgumentReader;
import dev.vedette.search.expression.Expression;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition.KeyType;
import dev.vedette.search.schema.IndexDefinition.Option;
import dev.vedette.search.text.Languages;
import dev.vedette.search.text.StopWords;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses FT.CREATE and FT.ALTER. Every failure is a {@link SearchException}. The function {@code jsonPathError} returns the
 * syntax error of a path, or null if the path is valid.
 */
public final class DefinitionParser {

    /** Bounds the RESP encoding of {@link DefinitionWriter#command}, which is stored in snapshots and sent to other nodes. */
    public static final int DEFINITION_BYTES_MAX = 1_000_000;

    static final String DEFAULT_LANGUAGE = "english";

    private final ArgumentReader in;
    private final EnumSet<Option> options = EnumSet.noneOf(Option.class);
    private KeyType keyType = KeyType.HASH;
    private List<byte[]> prefixes = List.of(new byte[0]);
    private @Nullable String filter;
    private String language = DEFAULT_LANGUAGE;
    private @Nullable String languageField;
    private double score = 1;
    private @Nullable String scoreField;
    private Set<String> stopWords = StopWords.ENGLISH;

    private DefinitionParser(ArgumentReader in) {
        this.in = in;
    }

    /** Parses a whole FT.CREATE command, whose name is at index 0. */
    public static IndexDefinition create(Args args, Function<String, @Nullable String> jsonPathError) {
        checkSize(args);
        DefinitionParser parser = new DefinitionParser(new ArgumentReader(args, 1));
        return validate(parser.definition(), jsonPathError);
    }

    /**
     * Parses a whole FT.ALTER command, and returns the definition with the new attributes appended. The result never has
     * SKIPINITIALSCAN, because a changed index is rebuilt from the keyspace.
     *
     * @param skipExisting whether to skip an attribute whose name exists, instead of failing
     */
    public static IndexDefinition alter(
            IndexDefinition old, Args args, boolean skipExisting, Function<String, @Nullable String> jsonPathError) {
        checkSize(args);
        ArgumentReader in = new ArgumentReader(args, 2);
        in.accept("SKIPINITIALSCAN");
        if (!in.accept("SCHEMA")) {
            throw new SearchException("ALTER must be followed by SCHEMA");
        }
        if (!in.accept("ADD")) {
            throw new SearchException("Unknown action passed to ALTER SCHEMA");
        }
        if (!in.hasNext()) {
            throw new SearchException("No fields provided");
        }
        List<Attribute> attributes = new ArrayList<>(old.attributes());
        for (Attribute added : attributes(in, old.keyType())) {
            if (!skipExisting || old.attribute(added.name()) == null) {
                attributes.add(added);
            }
        }
        EnumSet<Option> options = EnumSet.noneOf(Option.class);
        options.addAll(old.options());
        options.remove(Option.SKIPINITIALSCAN);
        IndexDefinition altered = new IndexDefinition(
                old.name(),
                old.keyType(),
                old.prefixes(),
                old.filter(),
                old.language(),
                old.languageField(),
                old.defaultScore(),
                old.scoreField(),
                old.stopWords(),
                Collections.unmodifiableSet(options),
                List.copyOf(attributes));
        return validate(altered, jsonPathError);
    }

    private IndexDefinition definition() {
        String name = in.text("the index name");
        while (!in.accept("SCHEMA")) {
            if (!in.hasNext()) {
                throw new SearchException("No schema found");
            }
            option();
        }
        if (!in.hasNext()) {
            throw new SearchException("Fields arguments are missing");
        }
        return new IndexDefinition(
                name,
                keyType,
                prefixes,
                filter,
                language,
                languageField,
                score,
                scoreField,
                stopWords,
                Collections.unmodifiableSet(options),
                attributes(in, keyType));
    }

    private void option() {
        Option flag = in.acceptAny(EnumSet.allOf(Option.class));
        if (flag != null) {
            options.add(flag);
        } else if (in.accept("ON")) {
            keyType = keyType();
        } else if (in.accept("PREFIX")) {
            prefixes = prefixes();
        } else if (in.accept("FILTER")) {
            filter = in.text("FILTER");
        } else if (in.accept("LANGUAGE")) {
            language = language();
        } else if (in.accept("LANGUAGE_FIELD")) {
            languageField = in.text("LANGUAGE_FIELD");
        } else if (in.accept("SCORE")) {
            score = score();
        } else if (in.accept("SCORE_FIELD")) {
            scoreField = in.text("SCORE_FIELD");
        } else if (in.accept("STOPWORDS")) {
            stopWords = stopWords();
        } else if (in.accept("TEMPORARY")) {
            throw new SearchException("TEMPORARY is not supported; drop the index with FT.DROPINDEX instead");
        } else if (in.accept("PAYLOAD_FIELD")) {
            throw new SearchException("PAYLOAD_FIELD is not supported; read the field with RETURN instead");
        } else if (in.accept("INDEXALL")) {
            // It only speeds up the query * in Redis.
            if (!in.accept("ENABLE") && !in.accept("DISABLE")) {
                throw new SearchException("INDEXALL must be followed by ENABLE or DISABLE");
            }
        } else {
            throw new SearchException("Unknown argument " + in.quoteNext());
        }
    }

    private KeyType keyType() {
        KeyType type = in.acceptAny(EnumSet.allOf(KeyType.class));
        if (type == null) {
            throw new SearchException("Invalid rule type " + in.quoteNext() + "; use ON HASH or ON JSON");
        }
        return type;
    }

    private List<byte[]> prefixes() {
        List<byte[]> list = new ArrayList<>();
        for (ArgumentReader given = in.counted("PREFIX"); given.hasNext(); ) {
            list.add(given.bytes("PREFIX"));
        }
        return list.isEmpty() ? List.of(new byte[0]) : List.copyOf(list);
    }

    private String language() {
        String name = in.text("LANGUAGE").toLowerCase(Locale.ROOT);
        if (!Languages.NAMES.contains(name)) {
            throw new SearchException("Invalid language: " + ArgumentReader.quote(name) + " is not supported");
        }
        return name;
    }

    private double score() {
        double value = in.decimal("SCORE");
        if (value > 1) {
            throw new SearchException("Invalid score: SCORE must be between 0 and 1");
        }
        return value;
    }

    private Set<String> stopWords() {
        Set<String> words = new HashSet<>();
        for (String word : in.texts("STOPWORDS")) {
            words.add(word.toLowerCase(Locale.ROOT));
        }
        return Collections.unmodifiableSet(words);
    }

    private static List<Attribute> attributes(ArgumentReader in, KeyType keyType) {
        List<Attribute> attributes = new ArrayList<>();
        while (in.hasNext()) {
            attributes.add(AttributeParser.parse(in, keyType));
            checkCount(attributes);
        }
        return List.copyOf(attributes);
    }

    private static IndexDefinition validate(
            IndexDefinition definition, Function<String, @Nullable String> jsonPathError) {
        checkCount(definition.attributes());
        checkSize(Args.of(DefinitionWriter.command(definition)));
        Set<String> names = new HashSet<>();
        for (Attribute attribute : definition.attributes()) {
            if (!names.add(attribute.name())) {
                throw new SearchException("Duplicate field in schema - " + SearchException.excerpt(attribute.name()));
            }
            checkPath(definition, attribute.identifier(), attribute.name(), jsonPathError);
        }
        checkPath(definition, definition.languageField(), "LANGUAGE_FIELD", jsonPathError);
        checkPath(definition, definition.scoreField(), "SCORE_FIELD", jsonPathError);
        String filter = definition.filter();
        if (filter != null) {
            try {
                Expression.parse(filter);
            } catch (SearchException e) {
                throw new SearchException("Invalid expression in FILTER: " + e.reply());
            }
        }
        return definition;
    }

    private static void checkPath(
            IndexDefinition definition,
            @Nullable String path,
            String name,
            Function<String, @Nullable String> jsonPathError) {
        if (path == null || definition.keyType() != KeyType.JSON) {
            return;
        }
        String error = jsonPathError.apply(path);
        if (error != null) {
            throw new SearchException("Invalid JSONPath '" + SearchException.excerpt(path) + "' in attribute '"
                    + SearchException.excerpt(name) + "' in index '" + SearchException.excerpt(definition.name())
                    + "': "
                    + ByteText.decode(error));
        }
    }

    private static void checkCount(List<Attribute> attributes) {
        if (attributes.size() > Limits.ATTRIBUTES_MAX) {
            throw new SearchException("Schema is limited to " + Limits.ATTRIBUTES_MAX + " fields");
        }
    }

    private static void checkSize(Args command) {
        if (command.encodedLength() > DEFINITION_BYTES_MAX) {
            throw new SearchException("An index definition is limited to " + DEFINITION_BYTES_MAX + " bytes");
        }
    }
}

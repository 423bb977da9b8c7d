package dev.vedette.search.schema;

import dev.vedette.search.text.StopWords;
import dev.vedette.syntax.Doubles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Writes a definition as a command. Equal definitions have equal commands, on every node. */
public final class DefinitionWriter {

    private final List<byte[]> out = new ArrayList<>();

    private DefinitionWriter() {}

    /**
     * Returns the FT.CREATE command, including its name, that parses to the same definition. It omits only SKIPINITIALSCAN,
     * because a recreated index must cover the keys that were loaded before it.
     */
    public static byte[][] command(IndexDefinition definition) {
        DefinitionWriter writer = new DefinitionWriter();
        writer.options(definition);
        writer.add("SCHEMA");
        for (Attribute attribute : definition.attributes()) {
            writer.attribute(attribute, definition.keyType());
        }
        return writer.out.toArray(byte[][]::new);
    }

    private void options(IndexDefinition definition) {
        add("FT.CREATE", definition.name(), "ON", definition.keyType());
        add("PREFIX", definition.prefixes().size());
        out.addAll(definition.prefixes());
        addIfSet("FILTER", definition.filter());
        if (!definition.language().equals(DefinitionParser.DEFAULT_LANGUAGE)) {
            add("LANGUAGE", definition.language());
        }
        addIfSet("LANGUAGE_FIELD", definition.languageField());
        if (definition.defaultScore() != 1) {
            add("SCORE", Doubles.text(definition.defaultScore()));
        }
        addIfSet("SCORE_FIELD", definition.scoreField());
        definition.options().stream()
                .filter(option -> option != IndexDefinition.Option.SKIPINITIALSCAN)
                .sorted()
                .forEach(this::add);
        if (!definition.stopWords().equals(StopWords.ENGLISH)) {
            add("STOPWORDS", definition.stopWords().size());
            new TreeSet<>(definition.stopWords()).forEach(this::add);
        }
    }

    private void attribute(Attribute attribute, IndexDefinition.KeyType keyType) {
        add(attribute.identifier());
        if (!attribute.name().equals(attribute.identifier()) || AttributeParser.isKeyword(attribute.identifier())) {
            add("AS", attribute.name());
        }
        switch (attribute.type()) {
            case Attribute.Text(double weight) -> {
                add("TEXT");
                if (weight != 1) {
                    add("WEIGHT", Doubles.text(weight));
                }
            }
            case Attribute.Tag(char separator) -> {
                add("TAG");
                if (separator != AttributeParser.defaultSeparator(keyType)) {
                    add("SEPARATOR", separator);
                }
            }
            case Attribute.Numeric _ -> add("NUMERIC");
            case Attribute.Geo _ -> add("GEO");
            case Attribute.Vector vector -> vector(vector);
        }
        for (Attribute.Option option : new TreeSet<>(attribute.options())) {
            add(option);
            if (option == Attribute.Option.PHONETIC) {
                add("dm:en");
            }
        }
    }

    private void vector(Attribute.Vector vector) {
        boolean graph = vector.algorithm() == Attribute.Algorithm.HNSW;
        add("VECTOR", vector.algorithm(), graph ? 12 : 6);
        add("TYPE", vector.elementType(), "DIM", vector.dimensions(), "DISTANCE_METRIC", vector.metric());
        if (graph) {
            add("M", vector.m(), "EF_CONSTRUCTION", vector.efConstruction(), "EF_RUNTIME", vector.efRuntime());
        }
    }

    private void addIfSet(String keyword, @Nullable String value) {
        if (value != null) {
            add(keyword, value);
        }
    }

    private void add(Object... arguments) {
        for (Object argument : arguments) {
            out.add(argument.toString().getBytes(StandardCharsets.UTF_8));
        }
    }
}

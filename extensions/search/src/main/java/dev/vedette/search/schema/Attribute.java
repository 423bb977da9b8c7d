package dev.vedette.search.schema;

import java.util.Set;

/**
 * One field of a schema.
 *
 * @param identifier the hash field or the JSON path
 * @param name the name in queries: the AS name, or else the identifier
 */
public record Attribute(String identifier, String name, Type type, Set<Option> options) {

    public enum Option {
        SORTABLE,
        UNF,
        NOINDEX,
        NOSTEM,
        PHONETIC,
        CASESENSITIVE,
        WITHSUFFIXTRIE,
        INDEXEMPTY,
        INDEXMISSING
    }

    public sealed interface Type {}

    public record Text(double weight) implements Type {}

    /** @param separator 0 if values are not split */
    public record Tag(char separator) implements Type {}

    public record Numeric() implements Type {}

    public record Geo() implements Type {}

    /** The graph's parameters apply only to HNSW. */
    public record Vector(
            Algorithm algorithm,
            ElementType elementType,
            int dimensions,
            Metric metric,
            int m,
            int efConstruction,
            int efRuntime)
            implements Type {}

    public enum Algorithm {
        FLAT,
        HNSW
    }

    public enum Metric {
        L2,
        IP,
        COSINE
    }

    public boolean hasGraph() {
        return type instanceof Vector vector && vector.algorithm() == Algorithm.HNSW;
    }

    public boolean has(Option option) {
        return options.contains(option);
    }
}

package dev.vedette.search.schema;

import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The result of FT.CREATE and any FT.ALTER. Immutable. Text is decoded from UTF-8.
 *
 * @param prefixes at least one; an empty prefix matches every key
 * @param filter the source text of the FILTER expression
 * @param language in lower case
 * @param stopWords the words in effect, in lower case
 */
public record IndexDefinition(
        String name,
        KeyType keyType,
        List<byte[]> prefixes,
        @Nullable String filter,
        String language,
        @Nullable String languageField,
        double defaultScore,
        @Nullable String scoreField,
        Set<String> stopWords,
        Set<Option> options,
        List<Attribute> attributes) {

    public enum KeyType {
        HASH,
        JSON
    }

    public enum Option {
        MAXTEXTFIELDS,
        NOOFFSETS,
        NOHL,
        NOFIELDS,
        NOFREQS,
        SKIPINITIALSCAN
    }

    /** Returns whether UNF applies. As in Redis, SORTABLE implies it for JSON, numbers and case-sensitive tags. */
    public boolean sortsUnchanged(Attribute attribute) {
        return attribute.has(Attribute.Option.SORTABLE)
                && (attribute.has(Attribute.Option.UNF)
                        || keyType == KeyType.JSON
                        || attribute.type() instanceof Attribute.Numeric
                        || attribute.has(Attribute.Option.CASESENSITIVE));
    }

    /** Returns the attribute with this name, or null. */
    public @Nullable Attribute attribute(String attributeName) {
        for (Attribute attribute : attributes) {
            if (attribute.name().equals(attributeName)) {
                return attribute;
            }
        }
        return null;
    }

    /** Finds an attribute by its name, or else by its hash field or JSON path. */
    public @Nullable Attribute attributeOrField(String source) {
        Attribute named = attribute(source);
        return named != null
                ? named
                : attributes.stream()
                        .filter(field -> field.identifier().equals(source))
                        .findFirst()
                        .orElse(null);
    }

    /** An index reveals its keys, so this throws unless the client may read, or modify, all of its prefixes. */
    public void requireAccess(BiPredicate<byte[], Boolean> access, boolean write) {
        if (!prefixes.stream().allMatch(prefix -> access.test(prefix, write))) {
            throw new SearchException("NOPERM User does not have the required permissions to "
                    + (write ? "modify the keys of" : "query") + " the index");
        }
    }
}

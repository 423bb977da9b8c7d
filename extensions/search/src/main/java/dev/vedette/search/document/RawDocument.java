package dev.vedette.search.document;

import dev.vedette.search.expression.Expression;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.text.Languages;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.syntax.ByteText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An unparsed copy of the parts of a key that an index reads. It does not change after {@link #copy} has returned. */
public final class RawDocument {

    private static final String KEY_PROPERTY = "__key";

    // Estimates of the heap objects around the copied bytes.
    private static final int DOCUMENT_OVERHEAD_BYTES = 200;
    private static final int VALUE_OVERHEAD_BYTES = 64;

    private final IndexDefinition definition;
    private final byte[] key;
    private final @Nullable Expression filter;

    /** The value of each hash field, or the matches of each JSON path. Sorted, so that the digest is stable. */
    private final Map<String, List<byte[]>> copies = new TreeMap<>();

    private long bytes;
    private long nextExpiryMillis;
    private byte @Nullable [] digest;
    private @Nullable String failure;

    private RawDocument(IndexDefinition definition, byte[] key, long expireAtMillis) {
        this.definition = definition;
        this.key = key;
        this.nextExpiryMillis = expireAtMillis;
        String source = definition.filter();
        this.filter = source == null ? null : Filters.parsed(source);
        this.bytes = (long) DOCUMENT_OVERHEAD_BYTES + key.length;
    }

    /**
     * Copies the attributes and the inputs of FILTER, SCORE_FIELD and LANGUAGE_FIELD. Does not check the key's prefix, and
     * retains the key's array. Thread: the event loop.
     *
     * @return null if the key has expired, or its type is not that of the index
     */
    public static @Nullable RawDocument copy(
            IndexDefinition definition, byte[] key, KeyContent content, long nowMillis) {
        boolean expired = content.expireAtMillis() >= 0 && content.expireAtMillis() <= nowMillis;
        if (expired || (content.json() != null) != (definition.keyType() == IndexDefinition.KeyType.JSON)) {
            return null;
        }
        RawDocument raw = new RawDocument(definition, key, content.expireAtMillis());
        for (Attribute attribute : definition.attributes()) {
            raw.copyField(attribute.identifier(), attribute.name(), content, nowMillis);
        }
        raw.copyField(definition.scoreField(), "SCORE_FIELD", content, nowMillis);
        raw.copyField(definition.languageField(), "LANGUAGE_FIELD", content, nowMillis);
        if (raw.filter != null) {
            for (String property : raw.filter.properties()) {
                if (!property.equals(KEY_PROPERTY)) {
                    raw.copyField(Projection.identifier(definition, property), property, content, nowMillis);
                }
            }
        }
        return raw;
    }

    private void copyField(@Nullable String identifier, String name, KeyContent content, long nowMillis) {
        if (identifier == null || copies.containsKey(identifier)) {
            return;
        }
        JsonDocument json = content.json();
        List<byte[]> values = json == null ? hashField(identifier, content, nowMillis) : select(json, identifier, name);
        copies.put(identifier, values);
        for (byte[] value : values) {
            bytes += (long) VALUE_OVERHEAD_BYTES + value.length;
        }
    }

    private List<byte[]> hashField(String identifier, KeyContent content, long nowMillis) {
        byte[] field = identifier.getBytes(StandardCharsets.UTF_8);
        byte[] value = content.field(field, nowMillis);
        if (value == null) {
            return List.of();
        }
        long expiry = content.fieldExpireAtMillis(field);
        if (expiry >= 0 && (nextExpiryMillis < 0 || expiry < nextExpiryMillis)) {
            nextExpiryMillis = expiry;
        }
        return List.of(value);
    }

    private List<byte[]> select(JsonDocument json, String path, String name) {
        try {
            return json.select(path);
        } catch (IllegalArgumentException e) {
            failure = "Could not evaluate the path of attribute `" + name + "`: "
                    + ByteText.decode(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    /** Returns the key, which the caller must not modify. */
    public byte[] key() {
        return key;
    }

    /** Returns the approximate heap size. */
    public long bytes() {
        return bytes;
    }

    /** Returns the earliest expiry time of the key or a copied hash field in Unix milliseconds, or -1 if none has a TTL. */
    public long nextExpiryMillis() {
        return nextExpiryMillis;
    }

    /** Returns the digest of the copied values. With the same key and definition, equal digests mean equal results of {@link #parse}. */
    public byte[] digest() {
        if (digest == null) {
            digest = Digest.of(failure == null ? copies.values() : List.of());
        }
        return digest;
    }

    /**
     * Converts the values to their attributes' types. Thread: any.
     *
     * @return null if FILTER excludes the key
     * @throws SearchException if a value is invalid; the message names the attribute and the cause
     */
    public @Nullable Document parse() {
        if (failure != null) {
            throw new SearchException(failure);
        }
        if (filter != null && !filter.test(this::property)) {
            return null;
        }
        Map<String, Document.Values> values = new LinkedHashMap<>();
        for (Attribute attribute : definition.attributes()) {
            Document.Values parsed = values(attribute);
            if (parsed != null) {
                values.put(attribute.name(), parsed);
            }
        }
        return new Document(key, digest(), score(), language(), values);
    }

    private Document.@Nullable Values values(Attribute attribute) {
        List<byte[]> copied = copies.getOrDefault(attribute.identifier(), List.of());
        if (copied.isEmpty()) {
            return null;
        }
        try {
            return isJson() ? JsonValues.parse(attribute, copied) : HashValues.parse(attribute, copied.getFirst());
        } catch (InvalidValueException e) {
            throw new SearchException("Invalid value for attribute `" + attribute.name() + "`: " + e.getMessage());
        }
    }

    private @Nullable Object property(String name) {
        if (name.equals(KEY_PROPERTY)) {
            return HashValues.text(key);
        }
        String text = firstText(Projection.identifier(definition, name));
        Attribute attribute = definition.attribute(name);
        if (text != null && attribute != null && attribute.type() instanceof Attribute.Numeric) {
            double number = Scalars.number(text);
            if (!Double.isNaN(number)) {
                return number;
            }
        }
        return text;
    }

    /** As in Redis, an invalid score or language selects the index's default. */
    private double score() {
        String text = firstText(definition.scoreField());
        double score = text == null ? Double.NaN : Scalars.number(text);
        return score >= 0 && score <= Float.MAX_VALUE ? score : definition.defaultScore();
    }

    private String language() {
        String text = firstText(definition.languageField());
        String language = text == null ? "" : text.toLowerCase(Locale.ROOT);
        return Languages.NAMES.contains(language) ? language : definition.language();
    }

    private @Nullable String firstText(@Nullable String identifier) {
        List<byte[]> copied = identifier == null ? null : copies.get(identifier);
        if (copied == null || copied.isEmpty()) {
            return null;
        }
        byte[] value = isJson() ? JsonValues.plain(copied.getFirst()) : copied.getFirst();
        return value == null ? null : HashValues.text(value);
    }

    private boolean isJson() {
        return definition.keyType() == IndexDefinition.KeyType.JSON;
    }
}

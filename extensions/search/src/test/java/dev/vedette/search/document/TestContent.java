package dev.vedette.search.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A key's content without a keyspace: a JSON document, or the fields of a hash and their expiry times. */
public record TestContent(
        long expireAtMillis, @Nullable JsonDocument json, Map<String, String> fields, Map<String, Long> expiries)
        implements KeyContent {

    @Override
    public byte @Nullable [] field(byte[] name, long nowMillis) {
        String value = fields.get(new String(name, UTF_8));
        long expiry = fieldExpireAtMillis(name);
        return value == null || (expiry >= 0 && expiry < nowMillis) ? null : value.getBytes(UTF_8);
    }

    @Override
    public long fieldExpireAtMillis(byte[] name) {
        return expiries.getOrDefault(new String(name, UTF_8), -1L);
    }

    @Override
    public void forEachField(long nowMillis, BiConsumer<byte[], byte[]> action) {
        throw new AssertionError("an index must not scan the whole hash");
    }
}

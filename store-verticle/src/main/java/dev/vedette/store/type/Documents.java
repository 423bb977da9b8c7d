package dev.vedette.store.type;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.store.type.table.Slice;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Presents hashes and JSON documents to extensions. */
public final class Documents {

    private Documents() {}

    /** Returns null for a value of another type. The result reads the value in place. */
    public static @Nullable KeyContent contentOf(Value value, long expireAtMillis) {
        if (value instanceof HashValue hash) {
            return new Hash(hash, expireAtMillis);
        }
        return value instanceof JsonDocument json ? new Json(json, expireAtMillis) : null;
    }

    private record Hash(HashValue hash, long keyExpireAtMillis) implements KeyContent {

        /** Every write would scan a larger hash. Such a key counts as live until its fields have been deleted. */
        private static final int SCANNED_FIELDS_MAX = 1024;

        /** A hash also expires with its last field. */
        @Override
        public long expireAtMillis() {
            if (hash.nextFieldExpiryMillis() == Long.MAX_VALUE || hash.size() > SCANNED_FIELDS_MAX) {
                return keyExpireAtMillis;
            }
            long[] last = {0};
            hash.forEach((_, _, at) -> last[0] = Math.max(last[0], at < 0 ? Long.MAX_VALUE : at));
            boolean keyExpiresFirst =
                    last[0] == Long.MAX_VALUE || keyExpireAtMillis >= 0 && keyExpireAtMillis < last[0];
            return keyExpiresFirst ? keyExpireAtMillis : last[0];
        }

        @Override
        public @Nullable JsonDocument json() {
            return null;
        }

        @Override
        public byte @Nullable [] field(byte[] name, long nowMillis) {
            Slice value = new Slice();
            return isLive(fieldExpireAtMillis(name), nowMillis) && hash.get(name, 0, name.length, value)
                    ? value.toArray()
                    : null;
        }

        @Override
        public long fieldExpireAtMillis(byte[] name) {
            return hash.expireAt(name, 0, name.length);
        }

        @Override
        public void forEachField(long nowMillis, BiConsumer<byte[], byte[]> action) {
            hash.forEach((field, value, expireAt) -> {
                if (isLive(expireAt, nowMillis)) {
                    action.accept(field.toArray(), value.toArray());
                }
            });
        }

        private static boolean isLive(long fieldExpireAtMillis, long nowMillis) {
            return fieldExpireAtMillis < 0 || fieldExpireAtMillis > nowMillis;
        }
    }

    private record Json(JsonDocument json, long expireAtMillis) implements KeyContent {

        @Override
        public byte @Nullable [] field(byte[] name, long nowMillis) {
            return null;
        }

        @Override
        public long fieldExpireAtMillis(byte[] name) {
            return -1;
        }

        @Override
        public void forEachField(long nowMillis, BiConsumer<byte[], byte[]> action) {}
    }
}

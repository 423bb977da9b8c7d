package dev.vedette.store.extension;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A hash or a JSON document. It is valid until the next key is read or changed. All arrays that it returns are copies. */
public interface KeyContent {

    /** Returns the key's expiry time in Unix milliseconds, or -1. */
    long expireAtMillis();

    /** Returns null for a hash. */
    @Nullable
    JsonDocument json();

    /** Returns a hash field's value, or null if the field is missing or has expired at the given time. */
    byte @Nullable [] field(byte[] name, long nowMillis);

    /** Returns a hash field's expiry time in Unix milliseconds, or -1. */
    long fieldExpireAtMillis(byte[] name);

    /** Visits the name and value of each hash field that has not expired at the given time. */
    void forEachField(long nowMillis, BiConsumer<byte[], byte[]> action);
}

package dev.vedette.store.type.hash;

import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.command.Call;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the hash at argument 1 in constant time, however many of its fields have just expired. An ordinary lookup removes them
 * all first, or counts them on a replica. As in Redis, the fields that a command does not name are left to active expiry.
 */
final class FieldLookup {

    private FieldLookup() {}

    /** Returns the hash including its expired fields, or null. */
    static @Nullable HashValue forSize(Call call) {
        return call.hasDeferrableFields(1) ? withExpiredFields(call, false) : call.read(1, HashValue.class);
    }

    /** Returns the hash for reading the field at argument 2, or null if the key is missing or that field has expired. */
    static @Nullable HashValue forField(Call call) {
        if (!call.hasDeferrableFields(1)) {
            return call.read(1, HashValue.class);
        }
        HashValue hash = withExpiredFields(call, false);
        byte[] field = call.bytes(2);
        long expireAt = hash.expireAt(field, 0, field.length);
        if (expireAt < 0 || expireAt > call.nowMillis()) {
            return hash;
        }
        if (call.keyspace().expiryMode() == ExpiryMode.DELETE) {
            HashValue writable = withExpiredFields(call, true);
            writable.remove(field, 0, field.length);
            call.db().fieldExpired(call.bytes(1), field, writable.size() == 0);
        }
        return null;
    }

    private static HashValue withExpiredFields(Call call, boolean forWrite) {
        ExpiryMode mode = call.keyspace().setExpiryMode(ExpiryMode.IGNORE);
        HashValue hash = forWrite ? call.write(1, HashValue.class) : call.read(1, HashValue.class);
        call.keyspace().setExpiryMode(mode);
        return Objects.requireNonNull(hash);
    }
}

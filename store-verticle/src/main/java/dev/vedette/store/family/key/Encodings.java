package dev.vedette.store.family.key;

import dev.vedette.store.instance.Settings;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.value.HashValue;
import dev.vedette.store.keyspace.value.ListValue;
import dev.vedette.store.keyspace.value.SetValue;

/**
 * The encoding names of Redis 7.4. Small lists, sets and hashes with field TTLs are stored compactly without a separate encoding,
 * so their name follows from their current size and the configured limits.
 */
public final class Encodings {

    private static final int LISTPACK_HEADER_BYTES = 7;
    private static final int ELEMENT_OVERHEAD_BYTES = 2;

    /** The size for {@code list-max-listpack-size -1}. Each lower level doubles it. */
    private static final int FIRST_LEVEL_BYTES = 4096;

    private static final int LEVELS = 5;

    private Encodings() {}

    /** Returns the reply to OBJECT ENCODING. The time is bounded by the limits, not by the value's size. */
    public static String of(Object entry, Settings settings) {
        return switch (Entries.value(entry)) {
            case ListValue list when isListpack(list, settings.listMaxListpackSize) -> "listpack";
            case SetValue set when isListpack(set, settings) -> "listpack";
            case HashValue hash when isListpackWithTtls(hash, settings) -> "listpackex";
            case null, default -> Entries.encoding(entry);
        };
    }

    private static boolean isListpack(ListValue list, int limit) {
        if (limit >= 0 && list.size() > Math.max(1, limit)) {
            return false;
        }
        long spare =
                ((long) FIRST_LEVEL_BYTES << (limit >= 0 ? 1 : -Math.max(limit, -LEVELS) - 1)) - LISTPACK_HEADER_BYTES;
        for (ListValue.Cursor at = list.forward(0); spare >= 0 && at.next(); ) {
            spare -= at.length() + ELEMENT_OVERHEAD_BYTES;
        }
        return spare >= 0;
    }

    public static boolean isListpack(SetValue set, Settings settings) {
        if (set.size() > settings.setMaxListpackEntries || set.encoding().equals("intset")) {
            return false;
        }
        for (SetValue.Members at = set.members(); at.next(); ) {
            if (at.length() > settings.setMaxListpackValue) {
                return false;
            }
        }
        return true;
    }

    private static boolean isListpackWithTtls(HashValue hash, Settings settings) {
        if (hash.nextFieldExpiryMillis() == Long.MAX_VALUE || hash.size() > settings.hashMaxListpackEntries) {
            return false;
        }
        int[] longest = {0};
        hash.forEach((fields, fieldAt, fieldLength, values, valueAt, valueLength) ->
                longest[0] = Math.max(longest[0], Math.max(fieldLength, valueLength)));
        return longest[0] <= settings.hashMaxListpackValue;
    }
}

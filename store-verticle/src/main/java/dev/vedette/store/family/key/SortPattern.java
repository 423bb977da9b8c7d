package dev.vedette.store.family.key;

import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Call;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.store.type.table.Slice;
import dev.vedette.wire.resp.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A BY or GET pattern of SORT. The element replaces the {@code *}: {@code weight_*} refers to a string key and {@code
 * object_*->price} to a hash field. {@code #} refers to the element itself.
 */
final class SortPattern {

    private final boolean self;
    private final boolean constant;
    private final byte[] prefix;
    private final byte[] suffix;
    private final byte @Nullable [] field;
    private final Slice found = new Slice();

    SortPattern(byte[] pattern) {
        String text = new String(pattern, StandardCharsets.ISO_8859_1);
        int star = text.indexOf('*');
        int arrow = star < 0 ? -1 : text.indexOf("->", star + 1);
        boolean hasField = arrow >= 0 && arrow + 2 < pattern.length;
        self = text.equals("#");
        constant = star < 0;
        prefix = Arrays.copyOf(pattern, Math.max(0, star));
        suffix = Arrays.copyOfRange(pattern, star + 1, hasField ? arrow : pattern.length);
        field = hasField ? Arrays.copyOfRange(pattern, arrow + 2, pattern.length) : null;
    }

    /** Returns true if the pattern has no {@code *} and so refers to no key. */
    boolean isConstant() {
        return constant;
    }

    /** Returns true if the pattern refers to no key, or has a hash tag for this slot in front of the element. */
    boolean staysInSlot(int slot) {
        String text = new String(prefix, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        return constant || open >= 0 && text.indexOf('}', open) > open + 1 && HashSlot.of(prefix) == slot;
    }

    /** Returns the value that the pattern refers to for an element, or null if it is missing or has the wrong type. */
    byte @Nullable [] value(Call call, byte[] array, int offset, int length) {
        if (self) {
            return Arrays.copyOfRange(array, offset, offset + length);
        }
        if (constant) {
            return null;
        }
        byte[] key = new byte[prefix.length + length + suffix.length];
        System.arraycopy(prefix, 0, key, 0, prefix.length);
        System.arraycopy(array, offset, key, prefix.length, length);
        System.arraycopy(suffix, 0, key, prefix.length + length, suffix.length);
        Object entry = call.db().lookup(key, 0, key.length);
        if (entry == null) {
            return null;
        }
        byte[] name = field;
        if (name == null) {
            return Entries.isString(entry) ? Entries.stringBytes(entry) : null;
        }
        return Entries.value(entry) instanceof HashValue hash && hash.get(name, 0, name.length, found)
                ? found.toArray()
                : null;
    }
}

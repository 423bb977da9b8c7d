package dev.vedette.keyspace;

import dev.vedette.syntax.Decimals;
import java.lang.foreign.ValueLayout;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Static accessors for table entries. An entry is either a {@link PackedString} (a small string or collection stored
 * off-heap with its key) or an {@link Entry} (a heap object).
 *
 * <p>A packed entry is a reusable view of a cell. An entry returned by a database is therefore valid only until the
 * database is modified or has returned eight more entries.
 */
public final class Entries {

    /** Strings up to this many bytes are packed; longer ones are {@link StringValue} objects. */
    public static final int PACKED_VALUE_BYTES_MAX = 4096;

    /** OBJECT ENCODING reports "raw" for longer strings. */
    static final int EMBEDDED_BYTES_MAX = 44;

    /** The heap size of an {@link Entry} and of its key's array header. */
    private static final int ENTRY_BYTES = 64;

    private Entries() {}

    // ------------------------------------------------------------------ key

    /**
     * Returns the array that holds the key at {@link #keyOffset}. It is read-only and valid as long as the entry is.
     */
    public static byte[] keyArray(Object entry) {
        return entry instanceof PackedString packed ? packed.bytes() : ((Entry) entry).key;
    }

    /** Returns the key's offset in {@link #keyArray}. */
    public static int keyOffset(Object entry) {
        if (entry instanceof PackedString packed) {
            long address = packed.address();
            return (int) (PackedString.keyAddress(address, PackedString.header(address)) - address);
        }
        return 0;
    }

    public static int keyLength(Object entry) {
        if (entry instanceof PackedString packed) {
            return PackedString.keyLength(packed.address(), PackedString.header(packed.address()));
        }
        return ((Entry) entry).key.length;
    }

    /** Returns the key, which must not be modified: it is a copy only for packed entries. */
    public static byte[] key(Object entry) {
        if (entry instanceof PackedString packed) {
            byte[] key = new byte[keyLength(packed)];
            PackedString.copyOut(packed.address() + keyOffset(packed), key, 0, key.length);
            return key;
        }
        return ((Entry) entry).key;
    }

    // ------------------------------------------------------------------ expiry and access data

    /** Returns the expiry time in Unix milliseconds, or -1 if there is no TTL. */
    public static long expireAt(Object entry) {
        return entry instanceof PackedString packed
                ? PackedString.expireAt(packed.address())
                : ((Entry) entry).expireAtMillis;
    }

    /** Returns the 24 bits of LRU or LFU data. */
    public static int access(Object entry) {
        return entry instanceof PackedString packed ? PackedString.access(packed.address()) : ((Entry) entry).access;
    }

    static void setAccess(Object entry, int access) {
        if (entry instanceof PackedString packed) {
            PackedString.setAccess(packed.address(), access);
        } else {
            ((Entry) entry).access = access;
        }
    }

    // ------------------------------------------------------------------ value

    private static int flags(PackedString packed) {
        return PackedString.flags(PackedString.header(packed.address()));
    }

    /** Returns the kind of value. */
    public static ValueType type(Object entry) {
        return entry instanceof PackedString packed
                ? PackedCollection.type(packed.address())
                : ((Entry) entry).value.type();
    }

    /** Returns the type name used by TYPE and by SCAN's TYPE option. */
    public static String typeName(Object entry) {
        return entry instanceof Entry boxed
                ? boxed.value.typeName()
                : type(entry).word();
    }

    /** Returns the encoding name for OBJECT ENCODING. */
    public static String encoding(Object entry) {
        if (entry instanceof PackedString packed) {
            if (packed.isCollection()) {
                return packed.collection().encoding();
            }
            if (isInteger(packed)) {
                return "int";
            }
            return (flags(packed) & PackedString.RAW) == 0 && stringLength(packed) <= EMBEDDED_BYTES_MAX
                    ? "embstr"
                    : "raw";
        }
        return ((Entry) entry).value.encoding();
    }

    /**
     * Returns the value object, or null for a packed string. A packed collection's object is valid until the command
     * ends.
     */
    public static @Nullable Value value(Object entry) {
        if (entry instanceof PackedString packed) {
            return packed.isCollection() ? packed.collection() : null;
        }
        return ((Entry) entry).value;
    }

    /** Like {@link #value}, but copies a packed collection, so that the result can be {@linkplain Value#pin pinned}. */
    public static @Nullable Value pinnableValue(Object entry) {
        Value value = value(entry);
        return value != null && entry instanceof PackedString ? value.copy() : value;
    }

    /** Returns whether the entry is a string, packed or not. */
    public static boolean isString(Object entry) {
        return entry instanceof PackedString packed
                ? !packed.isCollection()
                : ((Entry) entry).value instanceof StringValue;
    }

    /** Returns whether the entry is a packed 64-bit integer. */
    public static boolean isInteger(Object entry) {
        return entry instanceof PackedString packed && (flags(packed) & PackedString.INTEGER) != 0;
    }

    /** Returns the value of an entry for which {@link #isInteger} is true. */
    public static long integer(Object entry) {
        return PackedString.integer(((PackedString) entry).address());
    }

    /** Returns an array with a copy of a packed non-integer string at {@link #stringOffset}, valid as long as the entry is. */
    public static byte[] stringArray(Object entry) {
        return ((PackedString) entry).bytes();
    }

    /** Returns the string's offset in {@link #stringArray}. */
    public static int stringOffset(Object entry) {
        PackedString packed = (PackedString) entry;
        return (int) (stringAddress(packed, 0, 0) - packed.address());
    }

    private static long stringAddress(PackedString packed, int at, int count) {
        long header = PackedString.header(packed.address());
        return PackedString.valueAddress(packed.address(), header)
                + Objects.checkFromIndexSize(at, count, PackedString.valueLength(header));
    }

    private static StringValue string(Object entry) {
        return (StringValue) ((Entry) entry).value;
    }

    /** Returns the string's length in bytes. An integer is measured as decimal text. */
    public static int stringLength(Object entry) {
        if (entry instanceof PackedString packed) {
            if (isInteger(packed)) {
                return Decimals.length(integer(packed));
            }
            return PackedString.valueLength(PackedString.header(packed.address()));
        }
        return string(entry).length();
    }

    /** Returns a copy of the string. An integer is formatted as decimal text. */
    public static byte[] stringBytes(Object entry) {
        if (entry instanceof PackedString packed) {
            return PackedString.value(packed.address());
        }
        return string(entry).toArray(0, stringLength(entry));
    }

    /** Copies a range of the string. An integer is formatted as decimal text. */
    public static void copyString(Object entry, int from, byte[] to, int at, int length) {
        if (!(entry instanceof PackedString packed)) {
            string(entry).read(from, to, at, length);
        } else if (isInteger(packed)) {
            System.arraycopy(stringBytes(packed), from, to, at, length);
        } else {
            PackedString.copyOut(stringAddress(packed, from, length), to, at, length);
        }
    }

    /** Returns one byte of the string. An integer is formatted as decimal text. */
    public static byte stringByte(Object entry, int at) {
        if (entry instanceof PackedString packed) {
            return isInteger(packed)
                    ? stringBytes(packed)[at]
                    : NativeMemory.ALL.get(ValueLayout.JAVA_BYTE, stringAddress(packed, at, 1));
        }
        return string(entry).get(at);
    }

    /** Overwrites a range of an entry that {@link Database#stringForChange} has returned. */
    public static void writeString(Object entry, int at, byte[] from, int offset, int length) {
        if (entry instanceof PackedString packed) {
            PackedString.copyIn(from, offset, stringAddress(packed, at, length), length);
        } else {
            string(entry).write(at, from, offset, length);
        }
    }

    /** Like {@link #writeString}, for one byte. */
    public static void setStringByte(Object entry, int at, byte value) {
        if (entry instanceof PackedString packed) {
            NativeMemory.ALL.set(ValueLayout.JAVA_BYTE, stringAddress(packed, at, 1), value);
        } else {
            string(entry).set(at, value);
        }
    }

    /** Returns the address of a packed entry, or the identity hash code of a heap entry. */
    public static long address(Object entry) {
        return entry instanceof PackedString packed ? packed.address() : System.identityHashCode(entry);
    }

    /** Returns the approximate memory used by the key and value. */
    public static long memoryBytes(Object entry) {
        if (entry instanceof PackedString packed) {
            return CellSizes.rounded(PackedString.size(packed.address())) + (long) Segment.SLOT_BYTES;
        }
        Entry object = (Entry) entry;
        int cell = object.packing == Entry.Packing.WAITING ? object.cellBytes() : 0;
        if (cell > 0) {
            return (long) cell + Segment.SLOT_BYTES;
        }
        return ENTRY_BYTES
                + (object.key.length + 7L & ~7L)
                + (object.value.blobBytes() > 0 ? ValueMemory.OBJECT_BYTES : 0)
                + object.value.memoryBytes()
                + Segment.SLOT_BYTES;
    }

    /**
     * Returns the cell size for the collection under a key of the given length, or 0 if it would be stored on the heap.
     */
    public static int cellBytes(int keyLength, Value value) {
        return PackedCollection.cellBytes(keyLength, value, false);
    }
}

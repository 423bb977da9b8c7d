package dev.vedette.wire.rdb;

import org.jetbrains.annotations.ApiStatus;

/** The RDB constants: versions, types, opcodes and string encodings. The package documentation shows the layout. */
public final class RdbFormat {

    /** The version that {@link RdbWriter} writes by default. Redis 5.0 and later can load it. */
    public static final int VERSION_WRITTEN = 9;

    /** The version written if any hash field has an expiry. Redis 7.4 and later can load it. */
    public static final int VERSION_WITH_EXPIRING_FIELDS = 12;

    /** The highest known RDB version of Redis, that of 8.10. {@link RdbReader} reads later ones if they have a checksum. */
    public static final int VERSION_READ_MAX = 15;

    /** The RDB version of Valkey 9.0, which has a different magic string and some different type bytes. */
    public static final int VERSION_VALKEY_9 = 80;

    /** Type byte of a string. */
    public static final int TYPE_STRING = 0;

    /** Type byte of a list stored as separate elements. */
    public static final int TYPE_LIST = 1;

    /** Type byte of a set stored as separate members. */
    public static final int TYPE_SET = 2;

    /** Type byte of a sorted set with scores as text. */
    public static final int TYPE_ZSET = 3;

    /** Type byte of a hash stored as separate fields and values. */
    public static final int TYPE_HASH = 4;

    /** Type byte of a sorted set with scores as IEEE 754 doubles. */
    public static final int TYPE_ZSET_2 = 5;

    /** Type byte of a module value that only the module can parse. */
    public static final int TYPE_MODULE = 6;

    /** Type byte of a self-describing module value, which can be skipped without the module. */
    public static final int TYPE_MODULE_2 = 7;

    static final int TYPE_HASH_ZIPMAP = 9;
    static final int TYPE_LIST_ZIPLIST = 10;
    static final int TYPE_SET_INTSET = 11;
    static final int TYPE_ZSET_ZIPLIST = 12;
    static final int TYPE_HASH_ZIPLIST = 13;
    static final int TYPE_LIST_QUICKLIST = 14;

    /** Type byte of a stream as Redis 5 and 6 write it. */
    public static final int TYPE_STREAM_LISTPACKS = 15;

    static final int TYPE_HASH_LISTPACK = 16;
    static final int TYPE_ZSET_LISTPACK = 17;
    static final int TYPE_LIST_QUICKLIST_2 = 18;

    /** Type byte of a stream as Redis 7.0 writes it. */
    public static final int TYPE_STREAM_LISTPACKS_2 = 19;

    static final int TYPE_SET_LISTPACK = 20;

    /** Type byte of a stream as Redis 7.2 writes it. */
    public static final int TYPE_STREAM_LISTPACKS_3 = 21;

    /** Type byte of a hash with field expiry from the Redis 7.4 release candidates; times are absolute. */
    static final int TYPE_HASH_METADATA_PRE_GA = 22;

    /** Type byte of a hash with field expiry from Valkey 9; each value is followed by its expiry time. */
    static final int TYPE_HASH_VALKEY = 22;

    static final int TYPE_HASH_LISTPACK_EX_PRE_GA = 23;

    /** Type byte of a hash with field expiry from Redis 7.4; times are relative to the earliest one. */
    public static final int TYPE_HASH_METADATA = 24;

    static final int TYPE_HASH_LISTPACK_EX = 25;

    /** Type byte of a stream as Redis 8.6 writes it, with idempotent producers. */
    static final int TYPE_STREAM_LISTPACKS_4 = 26;

    /** Type byte of a stream as Redis 8.8 writes it, with the entries that XNACK released. */
    static final int TYPE_STREAM_LISTPACKS_5 = 27;

    /** Type byte of a sparse array from Redis 8.8. */
    @ApiStatus.Internal
    public static final int TYPE_ARRAY = 28;

    /** The types after {@link #TYPE_ARRAY}, up to this one, are Redis 8.10's hashes with shared field names. */
    static final int TYPE_HASH_TEMPLATE_LAST = 32;

    /** The shared field names of such hashes. */
    static final int OPCODE_HASH_TEMPLATE = 242;

    /** In Redis's formats: annotations that modules attached to the next key. */
    static final int OPCODE_KEY_METADATA = 243;

    /** In Valkey's format: the name and slot ranges of an unfinished slot import. */
    static final int OPCODE_SLOT_IMPORT = 243;

    /** A size hint for a cluster slot: slot number, key count and count of keys with an expiry. */
    static final int OPCODE_SLOT_INFO = 244;

    static final int OPCODE_FUNCTION2 = 245;
    static final int OPCODE_FUNCTION_PRE_GA = 246;
    static final int OPCODE_MODULE_AUX = 247;
    static final int OPCODE_IDLE = 248;
    static final int OPCODE_FREQ = 249;
    static final int OPCODE_AUX = 250;
    static final int OPCODE_RESIZEDB = 251;
    static final int OPCODE_EXPIRETIME_MS = 252;
    static final int OPCODE_EXPIRETIME = 253;
    static final int OPCODE_SELECTDB = 254;
    static final int OPCODE_EOF = 255;

    /** The two high bits of a length's first byte select its encoding. */
    static final int LENGTH_14_BIT = 0x40;

    static final int LENGTH_32_BIT = 0x80;
    static final int LENGTH_64_BIT = 0x81;
    static final int LENGTH_ENCODED = 0xC0;

    static final int STRING_INT8 = 0;
    static final int STRING_INT16 = 1;
    static final int STRING_INT32 = 2;
    static final int STRING_LZF = 3;

    static final int MODULE_EOF = 0;
    static final int MODULE_SINT = 1;
    static final int MODULE_UINT = 2;
    static final int MODULE_FLOAT = 3;
    static final int MODULE_DOUBLE = 4;
    static final int MODULE_STRING = 5;

    private RdbFormat() {}

    /** Valkey numbers its versions from 80, and leaves the lower numbers to Redis. */
    static boolean isValkey(int version) {
        return version >= VERSION_VALKEY_9;
    }

    /** Returns whether the version is later than the known ones. Such data is accepted only with a matching checksum. */
    static boolean isLater(int version) {
        return version > VERSION_READ_MAX && version != VERSION_VALKEY_9;
    }

    /** Returns the version, lowered to the last one that has added an encoding that this codec reads. */
    @ApiStatus.Internal
    public static int readAs(int version) {
        return isValkey(version) ? VERSION_VALKEY_9 : Math.min(version, RdbVersion.REDIS_8_8.number());
    }
}

/**
 * A codec for RDB, Redis's snapshot format for files and full syncs. {@link
 * dev.vedette.wire.rdb.RdbWriter} writes it, and {@link dev.vedette.wire.rdb.RdbReader} parses it for an {@link
 * dev.vedette.wire.rdb.RdbVisitor}. {@link dev.vedette.wire.rdb.DumpPayload} handles the single values of DUMP and
 * RESTORE. This package does not depend on the keyspace, files or sockets.
 *
 * <pre>
 *   "REDIS0009"                                      nine bytes, the last four are the version; or "VALKEY080"
 *   250 name value                                   auxiliary fields: redis-ver, ctime, repl-id, repl-offset ...
 *   245 code                                         function libraries (since 7.0)
 *   254 database                                     for each database that is not empty:
 *   251 keys expires                                   size hints
 *       252 milliseconds                               a key may be preceded by its expiry (253: seconds),
 *       248 seconds | 249 counter                      and by its LRU idle time or LFU counter
 *       243 classes | 4 bytes | module parts | ...     and by module metadata (in Valkey: a slot import)
 *       type key value                                 and is then one of:
 *
 *          0 string          | string |
 *          1 list, 2 set     | count | string | string | ...
 *          4 hash            | count | field string | value string | ...
 *          5 sorted set      | count | member string | score: IEEE 754, little endian | ...
 *          3 sorted set      | count | member string | score: u8 length and text; 253 NaN, 254 inf, 255 -inf | ...
 *         18 list            | nodes | 1: plain, 2: listpack | string | ...         (14: ziplists, without the node type)
 *         packed into a single string:   9 zipmap (hash)   10 ziplist (list)   11 intset   12 ziplist (sorted set)
 *                          13 ziplist (hash)  16 listpack (hash)  17 listpack (sorted set)  20 listpack (set)
 *         15 stream, before Redis 7.0; 19, 21 (7.2) stream
 *                         | blocks | id: one string of 16 bytes | listpack: one string | ...
 *                         | length | last id | first id | greatest deleted id | entries added |
 *                         | groups | name string | last id | entries read |
 *                                    pending | id: 16 bytes | delivered at: 8 bytes | deliveries | ...
 *                                    consumers | name string | seen at: 8 bytes | pending | id: 16 bytes | ... | ...
 *                         (an id without a size is two lengths; 15 lacks first id, deleted id, entries added and
 *                         read; 21 has 8 more bytes per consumer for its active time; ids are big endian)
 *         26 (8.6) stream: as 21, then
 *                         | duration | max size | producers | id string | messages | id string | entry id | ... | ...
 *                         | messages added | duplicates |
 *         27 (8.8) stream: as 26, and each group ends with | released by XNACK | id: 16 bytes | ...
 *         24 hash with field TTLs   | earliest: 8 bytes | count | time - earliest + 1, or 0 | field | value | ...
 *         25 hash with field TTLs   | earliest: 8 bytes | listpack of field, value and time |
 *         22 the same in Valkey     | count | field | value | time, or -1: 8 bytes | ...
 *         28 array        | count | 0, or 1 and the insert index | index | tag | element | ...
 *                         (tags 0 and 3: a string; 1 and 2: 8 bytes); preserved as opaque bytes
 *          7 module value, such as a vector set: preserved as opaque bytes
 *
 *   255 checksum                                     CRC-64 of the preceding bytes, little endian; 0 = none
 *
 *   length:  00LLLLLL                                6 bits
 *            01LLLLLL LLLLLLLL                       14 bits
 *            10000000 L L L L                        32 bits, big endian
 *            10000001 L L L L L L L L                64 bits, big endian
 *
 *   string:  length bytes
 *            11000000 n | 11000001 n n | 11000010 n n n n         an integer of 8, 16 or 32 bits, little endian
 *            11000011 packed-length length bytes                  compressed by LZF
 * </pre>
 *
 * <p>The reader's input is untrusted: see {@link dev.vedette.wire.rdb.RdbFormatException}. Readers and
 * writers are not thread-safe and own no thread. They stream the data, keeping only buffers and parsing state.
 */
@NullMarked
package dev.vedette.wire.rdb;

import org.jspecify.annotations.NullMarked;

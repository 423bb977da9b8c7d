package dev.vedette.store.extension;

import dev.vedette.keyspace.Blob;
import dev.vedette.syntax.Doubles;
import dev.vedette.wire.resp.Reply;

/** Encodes a reply in the client's protocol. The header of an aggregate must be followed by all of its elements. */
public interface ReplyWriter {

    /** Returns the protocol version, 2 or 3. */
    int protocol();

    /** Writes {@code +OK}. */
    void ok();

    /** Writes a simple string. Line breaks are replaced with spaces. */
    void simple(String text);

    /**
     * Writes an error. The text includes the code, as in {@code ERR no such key}. Line breaks are replaced with spaces.
     */
    void error(String text);

    /** Writes a 64-bit integer. */
    void integer(long value);

    /** Writes an unsigned 64-bit integer. From 2^63, it is a big number in RESP3 and a bulk string in RESP2. */
    void unsigned(long value);

    /** Writes a missing aggregate: null in RESP3, a null array in RESP2. */
    void nilArray();

    /** Writes a boolean: #t or #f in RESP3, 1 or 0 in RESP2. */
    void bool(boolean value);

    /** Writes a missing value: null in RESP3, a null bulk string in RESP2. */
    void nil();

    /** Writes a bulk string. */
    void bulk(byte[] bytes);

    /** Writes an array range as a bulk string. */
    void bulk(byte[] array, int offset, int count);

    /** Writes a blob range as a bulk string. A long range is {@linkplain Blob#lease leased} instead of being copied. */
    void bulk(Blob blob, int at, int count);

    /** Starts a bulk string whose bytes follow in calls to {@link #bulkPart}. It ends with {@link #endBulk}. */
    void beginBulk(long length);

    /** Copies the next bytes of a bulk string. */
    void bulkPart(byte[] array, int offset, int count);

    /** Adds the next bytes of a bulk string; see {@link #bulk(Blob, int, int)}. */
    void bulkPart(Blob blob, int at, int count);

    /** Ends a bulk string after its last part. */
    void endBulk();

    /** Writes text as a UTF-8 bulk string. */
    void bulk(String text);

    /** Writes a double formatted by {@link Doubles#text}: {@code ,3.5} in RESP3, a bulk string in RESP2. */
    void dbl(double value);

    /** Starts an array of {@code count} replies. */
    void array(long count);

    /** Starts a map with the given number of pairs. */
    void map(int pairs);

    /**
     * Starts an aggregate whose length is not known yet. Returns a mark to pass to {@link #closeArray}. Marks are closed
     * innermost first.
     */
    int open();

    /** Completes an aggregate as an array, by inserting its header at {@code mark}. */
    void closeArray(int mark, int count);

    /** Writes a reply that was built as a value. This allocates, so it is not for hot paths. */
    void write(Reply reply);

    /** Starts a set of {@code count} replies. It is an array in RESP2. */
    void set(int count);

    /** Returns whether replies are being discarded. Code that generates a long reply can then stop early. */
    boolean isMuted();
}

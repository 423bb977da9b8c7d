package dev.vedette.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vedette.keyspace.KeyHash;
import java.util.Arrays;

/** A scalar or a small container, as a range of an array. Also represents a member name, with its quotes. */
final class Packed implements Node {

    /** A container with a longer text is normally stored as an {@link Indexed}. */
    static final int CONTAINER_BYTES_MAX = 2048;

    static final Packed NULL = ascii("null");
    static final Packed TRUE = ascii("true");
    static final Packed FALSE = ascii("false");
    static final Packed ZERO = ascii("0");
    static final Packed EMPTY_ARRAY = ascii("[]");
    static final Packed EMPTY_OBJECT = ascii("{}");

    final byte[] bytes;
    final int from;
    final int to;

    Packed(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
    }

    static Packed ascii(String text) {
        return new Packed(text.getBytes(ISO_8859_1), 0, text.length());
    }

    int length() {
        return to - from;
    }

    @Override
    public Kind kind() {
        return Kind.startingWith(bytes[from]);
    }

    @Override
    public long textLength() {
        return length();
    }

    @Override
    public void writeTo(TextSink out) {
        out.add(bytes, from, to);
    }

    @Override
    public Packed flatten() {
        return this;
    }

    boolean sameText(Packed other) {
        return Arrays.equals(bytes, from, to, other.bytes, other.from, other.to);
    }

    long hash() {
        return KeyHash.of(bytes, from, length());
    }

    @Override
    public String toString() {
        return new String(bytes, from, length(), UTF_8);
    }
}

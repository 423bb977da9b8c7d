package dev.vedette.search.cluster;

import dev.vedette.search.limits.SearchException;
import dev.vedette.wire.resp.RespDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a message between shards, which {@link Decoder} reads. Numbers are zigzag varints, and strings have a length prefix. */
final class Encoder {

    /** A message is one bulk string. */
    private static final int BYTES_MAX = RespDecoder.DEFAULT_BULK_BYTES_MAX;

    private byte[] buffer = new byte[256];
    private int length;

    void number(long value) {
        reserve(10);
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            buffer[length++] = (byte) (rest | 0x80);
        }
        buffer[length++] = (byte) rest;
    }

    void flag(boolean value) {
        number(value ? 1 : 0);
    }

    /** The bytes are reversed, because the low ones of a round number are zero. */
    void real(double value) {
        number(Long.reverseBytes(Double.doubleToRawLongBits(value)));
    }

    void bytes(byte[] value) {
        number(value.length);
        reserve(value.length);
        System.arraycopy(value, 0, buffer, length, value.length);
        length += value.length;
    }

    void text(String value) {
        bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    <T> void optional(@Nullable T value, Consumer<T> writer) {
        flag(value != null);
        if (value != null) {
            writer.accept(value);
        }
    }

    <T> void list(Collection<T> values, Consumer<T> writer) {
        number(values.size());
        values.forEach(writer);
    }

    byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    private void reserve(int more) {
        if (more > BYTES_MAX - length) {
            throw new SearchException("A message between shards exceeds " + (BYTES_MAX >> 20)
                    + " MB; request fewer documents or fewer fields");
        }
        if (more > buffer.length - length) {
            buffer = Arrays.copyOf(buffer, Math.clamp(2L * buffer.length, length + more, BYTES_MAX));
        }
    }
}

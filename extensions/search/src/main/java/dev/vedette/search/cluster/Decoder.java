package dev.vedette.search.cluster;

import dev.vedette.search.limits.SearchException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the output of {@link Encoder}. Invalid input gives a {@link SearchException}, and never a large allocation. */
final class Decoder {

    private final byte[] buffer;
    private int at;

    private Decoder(byte[] buffer) {
        this.buffer = buffer;
    }

    /** Runs the reader, which must consume the whole message. */
    static <T> T read(byte[] message, Function<Decoder, T> reader) {
        Decoder in = new Decoder(message);
        T value = reader.apply(in);
        if (in.at != message.length) {
            throw invalid();
        }
        return value;
    }

    static SearchException invalid() {
        return new SearchException("ERR Invalid search message between shards; check that they run the same version");
    }

    long number(long min, long max) {
        long bits = 0;
        for (int shift = 0; shift < Long.SIZE && at < buffer.length; shift += 7) {
            byte next = buffer[at++];
            bits |= (next & 0x7fL) << shift;
            if (next >= 0) {
                long value = (bits >>> 1) ^ -(bits & 1);
                if (value < min || value > max) {
                    break;
                }
                return value;
            }
        }
        throw invalid();
    }

    int integer(int min, int max) {
        return (int) number(min, max);
    }

    /** Reads a number that is not negative. */
    long count() {
        return number(0, Long.MAX_VALUE);
    }

    boolean flag() {
        return number(0, 1) == 1;
    }

    double real() {
        return Double.longBitsToDouble(Long.reverseBytes(number(Long.MIN_VALUE, Long.MAX_VALUE)));
    }

    /** Reads the number of the following bytes or elements. Each element has at least one byte. */
    int size() {
        long size = count();
        if (size > buffer.length - at) {
            throw invalid();
        }
        return (int) size;
    }

    byte[] bytes() {
        int size = size();
        at += size;
        return Arrays.copyOfRange(buffer, at - size, at);
    }

    String text() {
        int size = size();
        at += size;
        return new String(buffer, at - size, size, StandardCharsets.UTF_8);
    }

    <T> @Nullable T optional(Supplier<T> reader) {
        return flag() ? reader.get() : null;
    }

    <T> List<T> list(Supplier<T> reader) {
        List<T> values = new ArrayList<>();
        for (int left = size(); left > 0; left--) {
            values.add(reader.get());
        }
        return values;
    }
}

package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The encodings of a normalized vector, in the order of their stored numbers. Encoding rounds as Redis does, so that a Redis master
 * or replica stores the same bytes.
 */
public enum Quantization {
    FLOAT32("f32"),
    INT8("int8"),
    BINARY("bin");

    private static final VarHandle FLOATS =
            MethodHandles.byteArrayViewVarHandle(float[].class, ByteOrder.LITTLE_ENDIAN);
    static final float INT8_MAX = 127;

    private final String word;

    Quantization(String word) {
        this.word = word;
    }

    /** Returns the name in replies. */
    public String word() {
        return word;
    }

    int bytes(int dimensions) {
        return switch (this) {
            case FLOAT32 -> dimensions * Float.BYTES;
            case INT8 -> dimensions;
            case BINARY -> Math.ceilDiv(dimensions, Long.SIZE) * Long.BYTES;
        };
    }

    Embedding encode(float[] vector) {
        float length = length(vector);
        float range = 0;
        for (int i = 0; this == INT8 && i < vector.length; i++) {
            float magnitude = Math.abs(vector[i] / length);
            if (magnitude > range) { // skips NaN, unlike Math.max
                range = magnitude;
            }
        }
        float factor = range == 0 ? 0 : INT8_MAX / range;
        byte[] bytes = new byte[bytes(vector.length)];
        for (int i = 0; i < vector.length; i++) {
            float component = vector[i] / length;
            switch (this) {
                case FLOAT32 -> FLOATS.set(bytes, i * Float.BYTES, component);
                case INT8 -> bytes[i] = (byte) (Math.round(Math.abs(component * factor)) * (component < 0 ? -1 : 1));
                case BINARY -> bytes[i / Byte.SIZE] |= (byte) (component > 0 ? 1 << i % Byte.SIZE : 0);
            }
        }
        return new Embedding(bytes, length, range);
    }

    /** Returns 1 for a vector of zeros. The order of the additions decides the last bit. */
    private static float length(float[] v) {
        float squares = 0;
        int whole = v.length & -4;
        for (int i = 0; i < whole; i += 4) {
            squares += v[i] * v[i] + v[i + 1] * v[i + 1] + v[i + 2] * v[i + 2] + v[i + 3] * v[i + 3];
        }
        for (int i = whole; i < v.length; i++) {
            squares += v[i] * v[i];
        }
        return squares == 0 ? 1 : (float) Math.sqrt(squares);
    }

    float[] decode(Embedding embedding, int dimensions) {
        byte[] bytes = embedding.bytes();
        float[] vector = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            vector[i] = switch (this) {
                case FLOAT32 -> floatAt(bytes, i * Float.BYTES) * embedding.length();
                case INT8 -> bytes[i] * embedding.range() / INT8_MAX * embedding.length();
                case BINARY -> (bytes[i / Byte.SIZE] >> i % Byte.SIZE & 1) == 0 ? -1 : 1;
            };
        }
        return vector;
    }

    /** Returns component {@code i} of the normalized vector that is stored at an offset. */
    float component(Blob page, int at, int i, float range, int dimensions) {
        return switch (this) {
            case FLOAT32 -> Float.intBitsToFloat(page.getInt(at + i * Float.BYTES));
            case INT8 -> page.get(at + i) * range / INT8_MAX;
            case BINARY ->
                ((page.get(at + i / Byte.SIZE) >> i % Byte.SIZE & 1) * 2 - 1) / (float) Math.sqrt(dimensions);
        };
    }

    private static float floatAt(byte[] bytes, int at) {
        return (float) FLOATS.get(bytes, at);
    }
}

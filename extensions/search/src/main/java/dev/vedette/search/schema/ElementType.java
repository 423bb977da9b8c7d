package dev.vedette.search.schema;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The encoding of a vector's elements in a blob. Vectors of all types are indexed as FLOAT32. */
public enum ElementType {
    FLOAT32(4),
    FLOAT64(8),
    FLOAT16(2),
    BFLOAT16(2),
    INT8(1),
    UINT8(1);

    private final int bytes;

    ElementType(int bytes) {
        this.bytes = bytes;
    }

    public int bytes() {
        return bytes;
    }

    /** Decodes a little-endian blob whose length is a multiple of {@link #bytes}. */
    public float[] decode(byte[] blob) {
        ByteBuffer in = ByteBuffer.wrap(blob).order(ByteOrder.LITTLE_ENDIAN);
        float[] vector = new float[blob.length / bytes];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = switch (this) {
                case FLOAT32 -> in.getFloat();
                case FLOAT64 -> (float) in.getDouble();
                case FLOAT16 -> Float.float16ToFloat(in.getShort());
                case BFLOAT16 -> Float.intBitsToFloat(in.getShort() << 16);
                case INT8 -> in.get();
                case UINT8 -> Byte.toUnsignedInt(in.get());
            };
        }
        return vector;
    }
}

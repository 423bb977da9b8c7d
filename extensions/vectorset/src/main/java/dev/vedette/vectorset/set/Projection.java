package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.ValueMemory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.UnaryOperator;

/** The matrix of REDUCE, with one row for each stored dimension. It is stored, because Redis 8.0 chose it at random. */
final class Projection {

    private final int rowBytes;
    private final Records rows;

    Projection(ValueMemory memory, int inputDimensions) {
        this(inputDimensions * Float.BYTES, new Records(memory, inputDimensions * Float.BYTES));
    }

    private Projection(int rowBytes, Records rows) {
        this.rowBytes = rowBytes;
        this.rows = rows;
    }

    Projection duplicate(ValueMemory owner, UnaryOperator<Blob> blobs) {
        return new Projection(rowBytes, rows.duplicate(owner, blobs));
    }

    /** Adds the first rows of a scaled Hadamard matrix. */
    void generate(int dimensions) {
        int columns = rowBytes / Float.BYTES;
        float magnitude = (float) (1 / Math.sqrt(columns));
        ByteBuffer row = ByteBuffer.allocate(rowBytes).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < dimensions; i++) {
            for (int j = 0; j < columns; j++) {
                row.putFloat(j * Float.BYTES, Integer.bitCount(i & j) % 2 == 0 ? magnitude : -magnitude);
            }
            addRow(row.array());
        }
    }

    void addRow(byte[] row) {
        int index = rows.size();
        rows.add();
        rows.writable(index).write(rows.offset(index), row, 0, rowBytes);
    }

    byte[] row(int index) {
        return rows.page(index).toArray(rows.offset(index), rowBytes);
    }

    float[] apply(float[] input) {
        float[] output = new float[rows.size()];
        for (int i = 0; i < output.length; i++) {
            Blob page = rows.page(i);
            int at = rows.offset(i);
            float sum = 0;
            for (int j = 0; j < input.length; j++) {
                sum += Float.intBitsToFloat(page.getInt(at + j * Float.BYTES)) * input[j];
            }
            output[i] = sum;
        }
        return output;
    }
}

package dev.vedette.vectorset.command;

import dev.vedette.commands.Args;
import dev.vedette.syntax.Doubles;
import dev.vedette.vectorset.set.Shape;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads a command's arguments from left to right. Each method throws a {@link Refusal} for an invalid one. */
final class Arguments {

    static final String INVALID_VECTOR = "ERR invalid vector specification";
    static final int EFFORT_MAX = 1_000_000;

    private final Args args;
    private int next;

    Arguments(Args args, int first) {
        this.args = args;
        this.next = first;
    }

    int position() {
        return next;
    }

    boolean hasNext() {
        return next < args.count();
    }

    boolean takeFlag(String word) {
        boolean found = hasNext() && args.is(next, word);
        next += found ? 1 : 0;
        return found;
    }

    /** Takes the word only if a value follows it. */
    boolean takeOption(String word) {
        return next + 1 < args.count() && takeFlag(word);
    }

    byte[] bytes() {
        return args.bytes(next++);
    }

    long integer(long least, long most, String error) {
        if (!args.isInteger(next) || args.integer(next) < least || args.integer(next) > most) {
            throw new Refusal(error);
        }
        return args.integer(next++);
    }

    double number(String error) {
        double number = Doubles.parse(args.array(next), args.offset(next), args.length(next));
        if (Double.isNaN(number)) {
            throw new Refusal(error);
        }
        next++;
        return number;
    }

    /** Reads FP32 with a blob, or VALUES with a count and the components. */
    float[] vector() {
        if (takeOption("fp32")) {
            int length = args.length(next);
            if (length == 0 || length % Float.BYTES != 0 || length > Shape.DIMENSIONS_MAX * Float.BYTES) {
                throw new Refusal(INVALID_VECTOR);
            }
            float[] vector = new float[length / Float.BYTES];
            ByteBuffer.wrap(bytes())
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asFloatBuffer()
                    .get(vector);
            return vector;
        } else if (!takeOption("values")) {
            throw new Refusal(INVALID_VECTOR);
        }
        float[] vector =
                new float[(int) integer(1, Math.min(Shape.DIMENSIONS_MAX, args.count() - next - 1), INVALID_VECTOR)];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) number(INVALID_VECTOR);
        }
        return vector;
    }
}

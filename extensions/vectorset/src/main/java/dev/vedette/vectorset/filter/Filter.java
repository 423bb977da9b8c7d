package dev.vedette.vectorset.filter;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A parsed filter. It rejects attributes that lack any of the fields that it names. Thread-safe. */
public final class Filter implements Predicate<byte[]> {

    /** A step that pushes a field, by its index. */
    record Field(int index) {}

    /** Operators, fields and constants, in postfix order. */
    private final List<Object> steps;

    private final AttributeFields fields;
    private final int depth;

    Filter(List<Object> steps, Map<String, Integer> fieldIndexes) {
        this.steps = steps;
        fields = new AttributeFields(fieldIndexes);
        int size = 0;
        int most = 0;
        for (Object step : steps) {
            size += step instanceof Operator operator ? (operator == Operator.NOT ? 0 : -1) : 1;
            most = Math.max(most, size);
        }
        depth = most;
    }

    /**
     * @param expression one byte per char
     * @throws IllegalArgumentException with the text from the position of the syntax error as its message
     */
    public static Filter parse(String expression) {
        return new FilterParser(expression).parse();
    }

    @Override
    public boolean test(byte[] attributes) {
        Object[] values = fields.read(attributes);
        if (values == null) {
            return false;
        }
        Object[] stack = new Object[depth];
        int size = 0;
        for (Object step : steps) {
            if (step instanceof Operator operator) {
                Object right = stack[--size];
                Object left = operator == Operator.NOT ? right : stack[--size];
                stack[size++] = operator.apply(left, right);
            } else {
                stack[size++] = step instanceof Field(int index) ? values[index] : step;
            }
        }
        return Operator.isTrue(stack[0]);
    }
}

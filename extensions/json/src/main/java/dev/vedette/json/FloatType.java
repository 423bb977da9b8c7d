package dev.vedette.json;

/** The precisions of JSON.SET's FPHA option and of the typed arrays in Redis's dumps. */
enum FloatType {
    FP16,
    BF16,
    FP32,
    FP64;

    /** Returns the nearest value of this type, which is infinite after an overflow. */
    double round(double value) {
        return switch (this) {
            case FP16 -> Float.float16ToFloat(Float.floatToFloat16((float) value));
            case BF16 -> {
                int bits = Float.floatToRawIntBits((float) value);
                yield Float.intBitsToFloat((bits + 0x7fff + ((bits >>> 16) & 1)) & 0xffff0000);
            }
            case FP32 -> (float) value;
            case FP64 -> value;
        };
    }

    /** Rounds a number to this type, and returns the text of exactly that value. */
    Packed format(double value) {
        double rounded = round(value);
        if (!Double.isFinite(value) || !Double.isFinite(rounded)) {
            throw Refusal.unsupported("value out of range for " + name());
        }
        return Numbers.of(rounded);
    }

    /** Rounds every array in the value that has only numbers. Integers become floating-point numbers. */
    Node roundArrays(Node value, Draft draft) {
        if (!value.kind().isContainer()) {
            return value;
        }
        boolean rounds = isNumberArray(value);
        ContainerBuilder result = new ContainerBuilder(value, draft);
        for (Cursor entry = Cursor.of(value); entry.next(); ) {
            draft.budget.spendBytes(entry.scannedBytes());
            Node child = entry.value();
            result.add(entry.nameOrNull(), rounds ? format(Numbers.toDouble(child)) : roundArrays(child, draft));
        }
        return result.finish();
    }

    private static boolean isNumberArray(Node container) {
        for (Cursor entry = Cursor.of(container); entry.next(); ) {
            if (entry.value().kind() != Kind.NUMBER) {
                return false;
            }
        }
        return container.kind() == Kind.ARRAY;
    }
}

package dev.vedette.json;

/** Compares JSON values. */
final class Comparison {

    private static final int DIGITS_PER_STEP = 6;

    private Comparison() {}

    /**
     * Returns whether two values are structurally equal. The order of an object's members does not matter.
     *
     * @param strictNumbers whether an integer differs from a double of the same value
     */
    static boolean equal(Node a, Node b, boolean strictNumbers, Budget budget) {
        Kind kind = a.kind();
        if (kind != b.kind()) {
            return false;
        }
        if (kind == Kind.NUMBER && !strictNumbers) {
            return compareNumbers(a, b, budget) == 0;
        }
        if (!kind.isContainer()) {
            budget.spendBytes(Math.min(a.textLength(), b.textLength()));
            return a.textLength() == b.textLength()
                    && (a instanceof LongString
                            ? Strings.compare(a, b) == 0
                            : a.flatten().sameText(b.flatten()));
        }
        budget.spendAccess(a);
        budget.spendAccess(b);
        if (Containers.size(a) != Containers.size(b)) {
            return false;
        }
        Cursor elements = Cursor.of(b);
        for (Cursor entry = Cursor.of(a); entry.next(); ) {
            budget.spendBytes(entry.scannedBytes());
            Cursor other;
            if (kind == Kind.OBJECT) {
                budget.spendAccess(b);
                other = Containers.member(b, entry.name());
            } else {
                other = elements.next() ? elements : null;
            }
            if (other == null || !equal(entry.value(), other.value(), strictNumbers, budget)) {
                return false;
            }
        }
        return true;
    }

    /** Orders two numbers by value, and two strings by code point. Returns false for any other pair. */
    static boolean less(Node a, Node b, Budget budget) {
        if (a.kind() == Kind.STRING && b.kind() == Kind.STRING) {
            budget.spendBytes(a.textLength() + b.textLength());
            return Strings.compare(a, b) < 0;
        }
        return a.kind() == Kind.NUMBER && b.kind() == Kind.NUMBER && compareNumbers(a, b, budget) < 0;
    }

    /** Parsing costs more per byte than scanning. */
    private static int compareNumbers(Node a, Node b, Budget budget) {
        budget.spend((a.textLength() + b.textLength()) / DIGITS_PER_STEP);
        return Numbers.compare(a, b);
    }
}

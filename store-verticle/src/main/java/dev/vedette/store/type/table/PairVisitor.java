package dev.vedette.store.type.table;

/** Receives field-value pairs by reference. The slices are reused for the next pair. */
@FunctionalInterface
public interface PairVisitor {

    /** @param expireAtMillis the field's expiry time, or -1 */
    void pair(Slice field, Slice value, long expireAtMillis);
}

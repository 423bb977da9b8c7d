package dev.vedette.store.type.table;

/**
 * Receives field-value pairs by reference. The two arrays may be the same, and must not be modified or retained.
 */
@FunctionalInterface
public interface PairVisitor {
    void pair(byte[] fields, int fieldOffset, int fieldLength, byte[] values, int valueOffset, int valueLength);
}

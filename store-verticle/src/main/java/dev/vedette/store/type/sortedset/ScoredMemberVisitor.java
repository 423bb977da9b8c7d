package dev.vedette.store.type.sortedset;

/** Receives the members of a sorted set with their scores, for example during a ZSCAN step. */
@FunctionalInterface
public interface ScoredMemberVisitor {

    /** Receives one member. The array must not be modified or retained. */
    void member(byte[] array, int offset, int length, double score);
}

package dev.vedette.store.type.set;

/** Receives the members of a set during an SSCAN step. */
@FunctionalInterface
public interface MemberVisitor {

    /** Receives one member. The array must not be modified or retained. */
    void member(byte[] array, int offset, int length);
}

package dev.vedette.store.platform.collation;

/** A locale-specific string order, as opposed to plain byte order. */
public interface Collation {

    /** Returns an empty set of strings to compare during one sort. */
    Texts texts();

    /** Strings that have been prepared for comparison. Closing releases their memory. */
    interface Texts extends AutoCloseable {

        /** Adds a string. Strings are indexed from 0 in the order added. */
        void add(byte[] text);

        /** Compares two strings by index. */
        int compare(int a, int b);

        @Override
        void close();
    }
}

package dev.vedette.json;

import dev.vedette.keyspace.Blob;
import org.jspecify.annotations.Nullable;

/** Receives JSON text in pieces. Arrays are not retained. */
interface TextSink {

    default void add(char ascii) {
        add(new byte[] {(byte) ascii}, 0, 1);
    }

    void add(byte[] source, int from, int to);

    void add(Blob source, int from, int to);

    /** Appends a member name and its colon, or nothing for null. */
    default void addName(@Nullable Packed name) {
        if (name != null) {
            name.writeTo(this);
            add(':');
        }
    }
}

package dev.vedette.store.type.list;

import dev.vedette.keyspace.Blob;

/**
 * Receives consecutive list elements from {@link ListValue#read}. It must not access any list's elements itself.
 *
 * @param <E> the exception that aborts the iteration
 */
interface ElementSink<E extends Exception> {
    /** Receives a short element. The array is read-only, and valid only during the call. */
    void element(byte[] array, int offset, int length) throws E;

    /** Receives a long element in the list's own blob. */
    void element(Blob blob, int at, int length) throws E;
}

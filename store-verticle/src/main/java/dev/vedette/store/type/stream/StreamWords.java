package dev.vedette.store.type.stream;

/** Indexed access to the fields and values of a new stream entry, typically backed by a command's arguments. */
interface StreamWords {

    /** Returns the array that holds item {@code i} at {@link #offset}, for {@link #length} bytes. */
    byte[] array(int i);

    /** See {@link #array}. */
    int offset(int i);

    /** See {@link #array}. */
    int length(int i);
}

package dev.vedette.json;

/**
 * An immutable JSON value. An update creates new nodes along the path to the root and shares all others.
 *
 * <p>Every node has one canonical text: the compact form that JSON.GET returns.
 */
sealed interface Node permits Packed, Indexed {

    Kind kind();

    /** Returns the length of the canonical text in bytes. */
    long textLength();

    /** Appends the canonical text. */
    void writeTo(TextBuffer out);

    /** Returns the heap size of the {@link #stored} form. */
    long memoryBytes();

    /** Returns the form for long-term storage: an array without a wrapper, or an {@link Indexed}. */
    Object stored();

    /** Reverses {@link #stored}. */
    static Node of(Object stored) {
        return stored instanceof byte[] text ? new Packed(text, 0, text.length) : (Indexed) stored;
    }

    /** Returns the canonical text in one array. */
    default Packed flatten() {
        TextBuffer out = new TextBuffer(textLength());
        writeTo(out);
        return out.toPacked();
    }

    /** Returns the heap size of an array with this many bytes of content. */
    static long arrayBytes(long contentBytes) {
        return (16 + contentBytes + 7) & ~7L;
    }
}

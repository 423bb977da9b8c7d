package dev.vedette.json;

/**
 * An immutable JSON value. An update creates new nodes along the path to the root and shares all others.
 *
 * <p>Every node has one canonical text: the compact form that JSON.GET returns.
 */
sealed interface Node permits Packed, Slice, Tree {

    Kind kind();

    /** Returns the length of the canonical text in bytes. */
    long textLength();

    /** Appends the canonical text. */
    void writeTo(TextSink out);

    /** Returns the memory that the value needs on its own. */
    default long memoryBytes() {
        return arrayBytes(textLength());
    }

    /** Returns the canonical text in one array. */
    default Packed flatten() {
        byte[] text = toArray();
        return new Packed(text, 0, text.length);
    }

    /** Returns a copy of the canonical text. */
    default byte[] toArray() {
        TextBuffer out = new TextBuffer(textLength());
        writeTo(out);
        return out.bytes;
    }

    /** Returns the heap size of an array with this many bytes of content. */
    static long arrayBytes(long contentBytes) {
        return (16 + contentBytes + 7) & ~7L;
    }
}

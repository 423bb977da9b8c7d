package dev.vedette.json;

import dev.vedette.keyspace.Blob;

/** A string or a small container, as a range of a stored blob. A path can select many without copying them to the heap. */
record Slice(Blob blob, int from, int to) implements Node {

    /** Covers every number and literal. */
    private static final int COPIED_BYTES_MAX = 32;

    /** Returns the value in this range. A short one is copied, because it is likely to be parsed or compared. */
    static Node of(Blob blob, int from, int to) {
        Slice slice = new Slice(blob, from, to);
        return to - from <= COPIED_BYTES_MAX ? slice.flatten() : slice;
    }

    @Override
    public Kind kind() {
        return Kind.startingWith(blob.get(from));
    }

    @Override
    public long textLength() {
        return (long) to - from;
    }

    @Override
    public void writeTo(TextSink out) {
        out.add(blob, from, to);
    }

    @Override
    public Packed flatten() {
        return new Packed(blob.toArray(from, to - from), 0, to - from);
    }
}

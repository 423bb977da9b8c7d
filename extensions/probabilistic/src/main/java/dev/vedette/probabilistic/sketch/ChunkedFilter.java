package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.ValueDigest;
import java.util.List;

/** A filter that SCANDUMP serializes as a header, followed by the arrays of its sub-filters. */
public abstract class ChunkedFilter extends SketchValue {

    /** Returns the first chunk, which holds all state other than the arrays. */
    protected abstract byte[] header();

    /** Returns the arrays of the sub-filters, oldest first. */
    protected abstract List<SketchBytes> arrays();

    @Override
    public final void digest(ValueDigest digest) {
        digest.ordered(header());
        for (SketchBytes array : arrays()) {
            array.digest(digest);
        }
    }
}

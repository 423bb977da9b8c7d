package dev.vedette.store.type.spi;

import dev.vedette.keyspace.Value;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Builds values of one built-in type, one after another, from the callbacks that {@code RdbVisitor} has for that type. A
 * duplicate element causes an {@code RdbFormatException}. The arrays of elements are reused. Owned by the reading thread.
 */
public interface ValueLoader {

    /** Starts a value. {@code sizeHint} is the expected number of elements. */
    void begin(int sizeHint);

    /** Returns the unfinished value, so that it can be moved off-heap early; null if it does not exist yet. */
    @Nullable
    Value current();

    /** Returns the finished value, and drops the reference to it. */
    Value finish() throws IOException;
}

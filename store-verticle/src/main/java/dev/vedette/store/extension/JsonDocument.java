package dev.vedette.store.extension;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JSON value, through which other extensions read documents. */
public interface JsonDocument {

    /** Implemented by the {@link Extension} whose values are documents. Thread-safe. */
    interface PathSyntax {

        /** Returns why a path is invalid, as a byte string without an error code, or null if it is valid. */
        @Nullable
        String pathError(String path);
    }

    /**
     * Returns the JSON text of each value that a path matches, in UTF-8.
     *
     * @throws IllegalArgumentException if the path is invalid, or its evaluation exceeds a limit
     */
    List<byte[]> select(String path);
}

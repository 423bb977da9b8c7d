package dev.vedette.store.extension;

import org.jspecify.annotations.Nullable;

/** The watched keys at one point in time. The old content of a key that changes is kept until {@link #close}. Thread: the event loop. */
public interface KeyView extends AutoCloseable {

    /** Returns false once the database has been flushed, swapped or replaced, or the old content no longer fits in memory. */
    boolean isValid();

    /** Like {@link ExtensionHost#read}, at the view's point in time. Requires {@link #isValid}. */
    @Nullable
    KeyContent read(byte[] key);

    @Override
    void close();
}

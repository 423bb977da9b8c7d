package dev.vedette.store.persistence.snapshot;

import java.io.IOException;

/** Writes a dataset entry by entry. Used by one thread. */
interface DataSetWriter {

    /** Writes the header and the function libraries. */
    void begin() throws IOException;

    /** Selects the database for the following entries. A database may be selected more than once. */
    void selectDb(int database) throws IOException;

    /** Writes the selected database's key count and TTL count. Called once per database. */
    default void resizeDb(long keys, long withTimeToLive) throws IOException {}

    void write(Object entry) throws IOException;

    /** Writes the trailer and flushes all bytes to the sink. */
    void end() throws IOException;
}

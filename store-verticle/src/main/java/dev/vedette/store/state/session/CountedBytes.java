package dev.vedette.store.state.session;

/** A client's memory usage at the last measurement. Written only by {@code ClientBytes}. */
public final class CountedBytes {
    public long total;
    /** The output buffer part of the total, if the client has CLIENT TRACKING on. */
    public long trackedOutput;
}

package dev.vedette.store.state.session;

/** A client's memory usage at the last measurement. Written only by {@code ClientBytes}. */
public final class CountedBytes {
    private long total;
    private long trackedOutput;

    public void update(long bytes, long trackedOutputBytes) {
        total = bytes;
        trackedOutput = Math.min(bytes, trackedOutputBytes);
    }

    public long total() {
        return total;
    }

    /** The output buffer part of the total, if the client has CLIENT TRACKING on. */
    public long trackedOutput() {
        return trackedOutput;
    }
}

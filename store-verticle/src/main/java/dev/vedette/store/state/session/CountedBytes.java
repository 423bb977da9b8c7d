package dev.vedette.store.state.session;

/** The memory usage of one client at its last measurement, or a sum of those. Written only by {@code ClientBytes}. */
public final class CountedBytes {
    private long total;
    private long shared;
    private long offHeapOutput;
    private long trackedOutput;
    private long pagedInput;
    private int states;

    public void set(
            long totalBytes, long sharedBytes, long offHeapOutputBytes, long trackedOutputBytes, long pagedInputBytes) {
        total = totalBytes;
        shared = sharedBytes;
        offHeapOutput = offHeapOutputBytes;
        trackedOutput = trackedOutputBytes;
        pagedInput = pagedInputBytes;
    }

    /** Stores the states in which {@code ClientCensus} counts the client, and returns the former ones. */
    public int replaceStates(int next) {
        int former = states;
        states = next;
        return former;
    }

    /** Adds another count, or subtracts it if {@code sign} is -1. */
    public void add(CountedBytes other, int sign) {
        total += sign * other.total;
        shared += sign * other.shared;
        offHeapOutput += sign * other.offHeapOutput;
        trackedOutput += sign * other.trackedOutput;
        pagedInput += sign * other.pagedInput;
    }

    /** The usage if nothing were shared: {@code tot-mem} in CLIENT LIST. */
    public long total() {
        return total;
    }

    /** The zero-copy output. */
    public long shared() {
        return shared;
    }

    /** The memory that belongs to the client alone. */
    public long own() {
        return total - shared;
    }

    /** The part of {@link #own} that is output in direct buffers. */
    public long offHeapOutput() {
        return offHeapOutput;
    }

    /** The part of {@link #own} that is on the heap. */
    public long onHeap() {
        return own() - offHeapOutput - pagedInput;
    }

    /** The part of {@link #own} that is output, and its buffer, for a client with CLIENT TRACKING on. */
    public long trackedOutput() {
        return trackedOutput;
    }
}

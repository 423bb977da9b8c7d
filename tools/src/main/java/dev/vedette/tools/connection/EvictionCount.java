package dev.vedette.tools.connection;

import dev.vedette.info.InfoFields;
import org.jspecify.annotations.Nullable;

/** Follows one server's {@code evicted_keys}, from the first sample. Thread-safe. */
final class EvictionCount {

    /** About the memory that a connection and its first command take. */
    private static final long CONNECTION_BYTES = 128 << 10;

    private boolean sampled;
    private long receivedNanos;
    private String runId = "";
    private long counter = -1;
    private long evicted;
    private boolean mayEvict;
    private boolean wasFull;

    /** Takes the reply to an INFO that was sent and received at these times. */
    synchronized void sample(InfoFields info, long sentNanos, long nowNanos) {
        // Overlapping samples have no known order, and an older one would look like a reset.
        if (sampled && sentNanos - receivedNanos < 0) {
            return;
        }
        long now = info.number("evicted_keys", -1);
        Headroom headroom = Headroom.of(info);
        if (!sampled) {
            wasFull = now > 0 && headroom.evicts() && headroom.freeBytes() < CONNECTION_BYTES;
        } else if (now >= 0 && counter >= 0) {
            // A restart or CONFIG RESETSTAT resets the counter.
            evicted += now < counter || !runId.equals(info.text("run_id")) ? now : now - counter;
        }
        sampled = true;
        receivedNanos = nowNanos;
        runId = info.text("run_id");
        counter = now;
        mayEvict = headroom.evicts();
    }

    /**
     * Returns the rest of a sentence about the server, or null if it has evicted nothing or was never sampled.
     *
     * @param current false if the last attempt at a sample has failed
     */
    synchronized @Nullable String describe(boolean current) {
        if (evicted > 0) {
            return "evicted " + evicted + (evicted == 1 ? " key" : " keys")
                    + " while it was read. Its clients' writes or this command's reads took it over maxmemory.";
        } else if (wasFull) {
            return "is at its maxmemory, so it may have evicted keys when this command connected.";
        } else if (mayEvict && (counter < 0 || !current)) {
            return "did not report evicted_keys, so it is unknown whether it evicted keys.";
        }
        return null;
    }
}

package dev.vedette.replication.bus;

import dev.vedette.bus.local.ToStore;

/**
 * Counts replication bytes and reports them to the store for INFO (total_net_repl_input_bytes and
 * total_net_repl_output_bytes). Use only on the verticle's context.
 */
public final class TrafficCounter {

    /** The interval between reports to the store. */
    public static final long REPORT_MILLIS = 100;

    private final StoreClient store;
    private long received;
    private long sent;

    public TrafficCounter(StoreClient store) {
        this.store = store;
    }

    /** Counts snapshot or stream bytes received from the master. */
    public void received(long bytes) {
        received += bytes;
    }

    /** Counts bytes written to a replica's socket. */
    public void sent(long bytes) {
        sent += bytes;
    }

    /** Sends the byte counts since the last report to the store, unless both are zero. */
    public void report() {
        if (received != 0 || sent != 0) {
            store.tell(new ToStore.Traffic(received, sent));
            received = 0;
            sent = 0;
        }
    }
}

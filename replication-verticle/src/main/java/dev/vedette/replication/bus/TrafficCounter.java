package dev.vedette.replication.bus;

import dev.vedette.bus.local.ToStore;
import io.vertx.core.Vertx;

/**
 * Counts replication bytes and reports them to the store for INFO (total_net_repl_input_bytes and
 * total_net_repl_output_bytes). Use only on the verticle's context.
 */
public final class TrafficCounter {

    /** The delay from the first unreported byte to the report. */
    private static final long REPORT_MILLIS = 100;

    private final Vertx vertx;
    private final StoreClient store;
    private boolean reportDue;
    private long received;
    private long sent;

    public TrafficCounter(Vertx vertx, StoreClient store) {
        this.vertx = vertx;
        this.store = store;
    }

    /** Counts snapshot or stream bytes received from the master. */
    public void received(long bytes) {
        received += bytes;
        reportSoon();
    }

    /** Counts bytes written to a replica's socket. */
    public void sent(long bytes) {
        sent += bytes;
        reportSoon();
    }

    private void reportSoon() {
        if (!reportDue) {
            reportDue = true;
            vertx.setTimer(REPORT_MILLIS, _ -> report());
        }
    }

    private void report() {
        reportDue = false;
        if (received != 0 || sent != 0) {
            store.tell(new ToStore.Traffic(received, sent));
            received = 0;
            sent = 0;
        }
    }
}

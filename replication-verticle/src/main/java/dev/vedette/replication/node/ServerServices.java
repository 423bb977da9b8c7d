package dev.vedette.replication.node;

import dev.vedette.replication.backlog.ReplicationHistory;
import dev.vedette.replication.bus.StoreClient;
import dev.vedette.replication.bus.TrafficCounter;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.LongSupplier;

/**
 * The per-node services that both directions of replication use.
 *
 * @param context the replication verticle's context
 * @param store sends messages to the node's store
 * @param traffic counts replication bytes
 * @param history the replication ID, offset and backlog
 * @param log the node's log
 * @param wallMillis supplies Unix time in milliseconds
 */
public record ServerServices(
        Vertx vertx,
        Context context,
        StoreClient store,
        TrafficCounter traffic,
        ReplicationHistory history,
        System.Logger log,
        LongSupplier wallMillis) {

    /** Returns the current Unix time in milliseconds. */
    public long nowMillis() {
        return wallMillis.getAsLong();
    }

    /** Returns a copy that uses a different logger. */
    public ServerServices with(System.Logger other) {
        return new ServerServices(vertx, context, store, traffic, history, other, wallMillis);
    }

    /** Returns a failure's cause for a log line, reduced to the OS error text if it contains one. */
    public static String reason(Throwable failure) {
        String message = failure.getMessage();
        if (message == null) {
            return failure.toString();
        }
        // Netty's native transports prefix the OS error text with the system call.
        int systemCall = message.indexOf(") failed with error(");
        return systemCall < 0 ? message : message.substring(message.lastIndexOf("): ") + 3);
    }
}

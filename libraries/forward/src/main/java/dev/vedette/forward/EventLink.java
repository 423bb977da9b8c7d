package dev.vedette.forward;

import dev.vedette.client.Client;
import dev.vedette.client.Connection;
import dev.vedette.client.Endpoint;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A subscription to all events of a sentinel. It reports only that something has happened, and its owner then polls. */
final class EventLink {

    /** The user may lack the permission to subscribe, and each refusal is an entry in the sentinel's ACL LOG. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Client client;
    private final Endpoint endpoint;
    private final Logins logins;
    private final Runnable onEvent;
    private Future<Connection> connection = Future.failedFuture("not connected");
    private boolean subscribed;
    private long retryNanos = System.nanoTime();

    /** @param onEvent also runs when the subscription starts or ends, because events may be missed then */
    EventLink(Client client, Endpoint endpoint, Logins logins, Runnable onEvent) {
        this.client = client;
        this.endpoint = endpoint;
        this.logins = logins;
        this.onEvent = onEvent;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /** Subscribes, unless the link is open or has failed recently. */
    void open() {
        boolean inUse = !connection.isComplete()
                || connection.succeeded() && !connection.result().isClosed();
        if (!inUse && System.nanoTime() - retryNanos >= 0) {
            retryNanos = System.nanoTime() + RETRY_NANOS;
            connection = logins.connect(client, endpoint).onSuccess(this::subscribe);
        }
    }

    private void subscribe(Connection open) {
        open.onMessage(_ -> onEvent.run());
        open.ended().onComplete(_ -> setSubscribed(false));
        open.within(QueryLink.TIMEOUT_MILLIS, open.send(List.of("PSUBSCRIBE", "*")))
                .onSuccess(reply -> {
                    if (reply.isError()) {
                        retryNanos = System.nanoTime() + REFUSED_NANOS;
                        open.close();
                    } else {
                        setSubscribed(!open.isClosed());
                    }
                });
    }

    private void setSubscribed(boolean value) {
        if (subscribed != value) {
            subscribed = value;
            onEvent.run();
        }
    }

    /** Closes the current connection. A later {@link #open} makes another. */
    void close() {
        connection.onSuccess(Connection::close);
    }
}

package dev.vedette.replication.bus;

import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.ToStore;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.concurrent.TimeUnit;

/** Sends {@link ToStore} records to one node's store, in order. */
public final class StoreClient {

    /** Effectively no timeout. The store always replies, but may first load, save or DEBUG SLEEP for hours. */
    private static final long REPLY_TIMEOUT_MILLIS = TimeUnit.DAYS.toMillis(7);

    private static final DeliveryOptions REQUEST =
            new DeliveryOptions(LocalCodec.OPTIONS).setSendTimeout(REPLY_TIMEOUT_MILLIS);

    private final EventBus bus;
    private final String address;

    public StoreClient(EventBus bus, String address) {
        this.bus = bus;
        this.address = address;
    }

    /** Sends a record that has no reply. */
    public void tell(ToStore record) {
        bus.send(address, record, LocalCodec.OPTIONS);
    }

    /**
     * Sends a request. The future completes on the caller's context; a failure carries the store's error message.
     *
     * @param <T> the reply type that {@link ToStore} documents for this record
     */
    public <T> Future<T> ask(ToStore record) {
        return bus.<T>request(address, record, REQUEST).map(Message::body);
    }
}

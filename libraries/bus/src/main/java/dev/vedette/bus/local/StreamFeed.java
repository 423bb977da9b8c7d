package dev.vedette.bus.local;

import io.vertx.core.buffer.Buffer;

/**
 * A direct call path from the master's socket into the store, for when both share an event loop. It bypasses the event
 * bus, so received commands are applied before the next client command runs. The store returns it in reply to {@link
 * ToStore.OpenFeed}.
 *
 * <p>Bytes must be fed on the store's event loop.
 */
public interface StreamFeed {

    /**
     * Returns true if the caller is on the store's event loop and no script is running. Otherwise the caller must use
     * {@link ToStore.ApplyStream} and open a new feed later.
     */
    boolean isReady();

    /**
     * Applies the bytes synchronously. The store must have processed all earlier {@link ToStore.ApplyStream} messages.
     */
    void take(Buffer bytes);
}

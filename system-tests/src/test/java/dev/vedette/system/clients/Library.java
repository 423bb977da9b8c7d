package dev.vedette.system.clients;

import java.util.function.Consumer;

/**
 * A client library that finds the master through the sentinels. It is used only as its documentation recommends. All waits
 * are bounded.
 */
interface Library extends AutoCloseable {

    /** The libraries' command and connect timeout. It covers a cold JVM's first TLS handshake, which is not retried. */
    int PATIENCE_MILLIS = 10_000;

    /** Adds a number to a set, and waits for the master's reply. */
    void write(String key, long number) throws Exception;

    /** Subscribes to a channel of the current master until the library is closed. */
    void listen(String channel, Consumer<String> messages) throws Exception;

    /** Subscribes to a channel of one sentinel until the library is closed. */
    void listenAtSentinel(String channel, Consumer<String> messages) throws Exception;

    /** Returns a field of SENTINEL MASTER, as the library parses it. */
    String masterFieldAtSentinel(String field) throws Exception;

    @Override
    void close();
}

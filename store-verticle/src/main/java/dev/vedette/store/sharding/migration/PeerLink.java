package dev.vedette.store.sharding.migration;

import dev.vedette.topology.Endpoint;
import dev.vedette.wire.resp.Reply;
import java.util.function.Consumer;

/** A pipelined connection to another node of the cluster. Thread: the store's event loop. */
public interface PeerLink {

    /** Opens links. */
    @FunctionalInterface
    interface Dialer {

        /**
         * Returns a link that accepts commands at once and sends them when it is connected.
         *
         * @param failed receives the cause, at most once, if the link cannot connect or breaks
         */
        PeerLink open(Endpoint node, Consumer<String> failed);
    }

    /**
     * Sends a command, whose arrays must not change afterwards. Its reply, which may be an error, is passed on unless the
     * link fails or is closed first.
     */
    void send(Consumer<Reply> replied, byte[]... command);

    /** Closes the link. No callback runs afterwards. */
    void close();
}

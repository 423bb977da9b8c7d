package dev.vedette.controller;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Requests to other processes, by {@code host:port}. A request may be lost or repeated. Every future completes. */
public interface Transport {
    /**
     * A kind of request between controllers. The request and the reply are records.
     *
     * @param direct true to use only a connection of its own, so that the request fails as soon as that closes
     */
    record Topic<Q, R>(String name, Class<Q> request, Class<R> reply, boolean direct) {
        public Topic(String name, Class<Q> request, Class<R> reply) {
            this(name, request, reply, false);
        }
    }

    /** A request or reply without content. */
    record Empty() {}

    /** The failure of a request to an address at which no process listens. */
    final class PortClosed extends Exception {
        public PortClosed(String reason) {
            super(reason, null, false, false);
        }
    }

    /** The peer has rejected the request or the login, so an immediate retry is pointless. */
    final class Refused extends Exception {
        public Refused(String reason) {
            super(reason, null, false, false);
        }
    }

    /** A voter's connection to a data node's agent. */
    interface NodeChannel {
        /** Returns the report once its sequence differs, or at the timeout. {@code hasLeader} describes the sender. */
        Future<NodeReport> poll(long sequence, long timeoutMs, boolean hasLeader);

        /** Delivers a committed map, as a delta if the node's current map is given. */
        Future<NodeReport> put(ClusterMap map, @Nullable ClusterMap base);

        Future<Optional<ClusterMap>> fetchMap();

        /** Makes the node refuse the maps of all earlier generations, and returns its map. */
        Future<Optional<ClusterMap>> fence(long generation);

        /** Proposes a founding, and returns the one that the node has accepted. */
        Future<Founding> found(Founding founding);

        void close();
    }

    NodeChannel connect(String address);

    <Q, R> Future<R> request(String address, Topic<Q, R> topic, Q request);

    /** Succeeds if a TCP connection can be opened. The kernel accepts one for a paused process too. */
    Future<Void> probePort(String address);

    /** Registers a topic's handler, which also receives the sender's IP address. */
    <Q, R> void serve(Topic<Q, R> topic, BiFunction<Q, String, Future<R>> handler);
}

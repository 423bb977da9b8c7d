package dev.vedette.store.sharding;

import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to nodes, including this one, as the replication user. A command may block its connection, so each node
 * has a pool of links with one command in flight on each.
 */
final class PeerRequests {

    /** Further requests to the same node wait for a link. */
    static final int LINKS_PER_NODE_MAX = 64;

    static final long IDLE_MILLIS = 30_000;

    private final Instance instance;
    private final Function<String, @Nullable Endpoint> endpoints;
    private final PeerLink.Dialer dialer;
    private final Executor betweenCommands;
    private final Map<String, Pool> pools = new HashMap<>();

    /** @param endpoints returns a node's current address, or null if the node has failed or left */
    PeerRequests(
            Instance instance,
            Function<String, @Nullable Endpoint> endpoints,
            PeerLink.Dialer dialer,
            Executor betweenCommands) {
        this.instance = instance;
        this.endpoints = endpoints;
        this.dialer = dialer;
        this.betweenCommands = betweenCommands;
    }

    /** Returns the address of a node that is in the map and has not failed, or null. */
    static @Nullable Endpoint reachable(ClusterState state, String nodeId) {
        Node node = state.layout().map().nodes().get(nodeId);
        return node == null || node.failed() ? null : state.endpoint(node);
    }

    /**
     * Passes exactly one reply to the callback, between commands. A lost link or a timeout gives a TRYAGAIN error, and the
     * command may or may not have run.
     */
    void send(String nodeId, byte[][] command, long timeoutMillis, Consumer<Reply> replied) {
        Request request = new Request(command, replied);
        Endpoint endpoint = endpoints.apply(nodeId);
        if (endpoint == null) {
            request.fail("its master has failed");
            return;
        }
        Pool pool = pools.computeIfAbsent(nodeId, id -> new Pool(endpoint));
        pool.endpoint = endpoint;
        request.timer = instance.clock.after(Math.max(1, timeoutMillis), () -> pool.expire(request, timeoutMillis));
        pool.waiting.add(request);
        pool.dispatch();
    }

    void after(long delayMillis, Runnable retry) {
        instance.clock.after(delayMillis, () -> betweenCommands.execute(retry));
    }

    /** Fails the requests to nodes that have failed, moved or left. Call after each change of the map. */
    void mapChanged() {
        Map.copyOf(pools).forEach((nodeId, pool) -> {
            Endpoint endpoint = endpoints.apply(nodeId);
            if (endpoint == null || !endpoint.sameAddress(pool.endpoint)) {
                pools.remove(nodeId);
                pool.close(endpoint == null ? "its master has failed" : "its address has changed");
            }
        });
    }

    private final class Request {
        private final byte[][] command;
        private final Consumer<Reply> replied;
        private Timers.@Nullable Timer timer;

        Request(byte[][] command, Consumer<Reply> replied) {
            this.command = command;
            this.replied = replied;
        }

        void complete(Reply reply) {
            if (timer != null) {
                timer.cancel();
            }
            betweenCommands.execute(() -> replied.accept(reply));
        }

        void fail(String cause) {
            complete(new Reply.Error("TRYAGAIN " + cause));
        }
    }

    private final class Pool {
        private final ArrayDeque<Request> waiting = new ArrayDeque<>();
        private final List<Link> links = new ArrayList<>();
        private Endpoint endpoint;

        Pool(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        /** Prefers the oldest links, so that the others become idle and close. */
        void dispatch() {
            while (!waiting.isEmpty()) {
                Link free = links.stream()
                        .filter(link -> link.request == null)
                        .findFirst()
                        .orElse(null);
                if (free == null) {
                    if (links.size() == LINKS_PER_NODE_MAX) {
                        return;
                    }
                    free = new Link(this);
                    links.add(free);
                }
                free.send(waiting.remove());
            }
        }

        void expire(Request request, long timeoutMillis) {
            String cause = "it has not replied within " + timeoutMillis + " ms";
            if (waiting.remove(request)) {
                request.fail(cause);
            } else {
                links.stream().filter(link -> link.request == request).findAny().ifPresent(link -> link.close(cause));
            }
        }

        void close(String cause) {
            waiting.forEach(request -> request.fail(cause));
            waiting.clear();
            List.copyOf(links).forEach(link -> link.close(cause));
        }
    }

    private final class Link {
        private final Pool pool;
        private final PeerLink peer;
        private @Nullable Request request;
        private boolean used;

        Link(Pool pool) {
            this.pool = pool;
            peer = dialer.open(pool.endpoint, cause -> betweenCommands.execute(() -> close(cause)));
            List<String> login = instance.config.peerLogin();
            if (!login.isEmpty()) {
                // A node without a password rejects AUTH, but accepts the commands.
                peer.send(reply -> {}, ByteText.bytes(login));
            }
            instance.clock.after(IDLE_MILLIS, this::closeIfIdle);
        }

        void send(Request next) {
            request = next;
            used = true;
            peer.send(this::received, next.command);
        }

        private void received(Reply reply) {
            Request answered = request;
            request = null;
            if (answered != null) {
                answered.complete(reply);
            }
            if (reply instanceof Reply.Error(String error)
                    && (error.startsWith("NOAUTH") || error.startsWith("NOPERM"))) {
                // The next link logs in with the credentials that are configured then.
                close(error);
            } else {
                pool.dispatch();
            }
        }

        private void closeIfIdle() {
            if (!used && request == null) {
                close("the link is idle");
            } else if (pool.links.contains(this)) {
                used = false;
                instance.clock.after(IDLE_MILLIS, this::closeIfIdle);
            }
        }

        void close(String cause) {
            if (pool.links.remove(this)) {
                peer.close();
                Request lost = request;
                request = null;
                if (lost != null) {
                    lost.fail(cause);
                }
                pool.dispatch();
            }
        }
    }
}

package dev.vedette.controller.hosts;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapDelta;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the committed maps from host to host. Each host holds one request open at the Raft leader, and gets only what has changed. */
final class MapFeed {
    /** @param clusterId empty if the sender has no map */
    record Request(String clusterId, long version) {}

    /** Both are null if there is no newer map. */
    record Update(@Nullable ClusterMap map, @Nullable MapDelta delta) {}

    private static final Topic<Request, Update> TOPIC = new Topic<>("maps", Request.class, Update.class, true);
    private static final Update NOTHING = new Update(null, null);
    private static final long HOLD_MS = 1500;
    private static final long RETRY_MS = 200;
    private static final int KEPT_MAPS = 32;

    private final Platform platform;
    private final Transport transport;
    private final Consumer<ClusterMap> received;
    private final Runnable ended;
    /** The last maps by version, as bases for deltas. */
    private final TreeMap<Long, ClusterMap> history = new TreeMap<>();

    private final Map<Promise<Update>, Request> held = new LinkedHashMap<>();
    private final Set<String> asked = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private @Nullable String other;
    private int turn;

    /** @param ended runs when a request has ended, so that {@link #follow} can send the next */
    MapFeed(Platform platform, Transport transport, Consumer<ClusterMap> received, Runnable ended) {
        this.platform = platform;
        this.transport = transport;
        this.received = received;
        this.ended = ended;
        transport.serve(TOPIC, (request, _) -> hold(request));
    }

    private @Nullable ClusterMap newest() {
        return history.isEmpty() ? null : history.lastEntry().getValue();
    }

    /** Takes this host's newest map, and replies to the hosts that wait for it. */
    void offer(ClusterMap map) {
        if (history.putIfAbsent(map.version(), map) != null) {
            return;
        }
        if (history.size() > KEPT_MAPS) {
            history.pollFirstEntry();
        }
        Map<Request, Update> updates = new HashMap<>();
        new LinkedHashMap<>(held).forEach((reply, request) -> {
            Update update = updates.computeIfAbsent(request, this::updateFor);
            if (!update.equals(NOTHING)) {
                reply.tryComplete(update);
            }
        });
    }

    private Future<Update> hold(Request request) {
        Update update = updateFor(request);
        if (!update.equals(NOTHING)) {
            return Future.succeededFuture(update);
        }
        Promise<Update> reply = Promise.promise();
        held.put(reply, request);
        Runnable cancel = platform.clock().after(HOLD_MS, () -> reply.tryComplete(NOTHING));
        return reply.future().andThen(_ -> {
            held.remove(reply);
            cancel.run();
        });
    }

    private Update updateFor(Request request) {
        ClusterMap map = newest();
        if (map == null || map.version() <= request.version || Group.differ(request.clusterId, map.clusterId())) {
            return NOTHING;
        }
        ClusterMap base = history.get(request.version);
        return base == null ? new Update(map, null) : new Update(null, MapDelta.between(base, map));
    }

    /**
     * Keeps a request open at each host that claims to lead. While none of them replies, it asks the other hosts in turn.
     *
     * @param others their addresses, without this host's
     */
    void follow(Collection<String> leaders, Supplier<List<String>> others) {
        failed.retainAll(leaders);
        leaders.forEach(this::ask);
        if (failed.containsAll(leaders) && !asked.contains(other)) {
            List<String> hosts = others.get();
            other = hosts.isEmpty() ? null : hosts.get(Math.floorMod(turn++, hosts.size()));
            Optional.ofNullable(other).ifPresent(this::ask);
        }
    }

    private void ask(String address) {
        if (!asked.add(address)) {
            return;
        }
        ClusterMap base = newest();
        Request request = base == null ? new Request("", 0) : new Request(base.clusterId(), base.version());
        transport.request(address, TOPIC, request).onComplete(result -> {
            if (result.failed()) {
                failed.add(address);
                platform.after(RETRY_MS, () -> end(address));
                return;
            }
            failed.remove(address);
            MapDelta delta = result.result().delta;
            Optional.ofNullable(
                            delta != null && base != null && delta.appliesTo(base)
                                    ? delta.applyTo(base)
                                    : result.result().map)
                    .ifPresent(received);
            // A map that this host ignores would otherwise be fetched in a loop.
            platform.after(
                    result.result().equals(NOTHING) || !Objects.equals(base, newest()) ? 0 : RETRY_MS,
                    () -> end(address));
        });
    }

    private void end(String address) {
        asked.remove(address);
        ended.run();
    }
}

package dev.vedette.controller.hosts;

import dev.vedette.controller.Platform;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs exactly the servers that the map places on this host, and gives each the newest map. */
final class ServerKeeper {
    private static final long RETRY_MS = 2000;

    private final Platform platform;
    private final Host host;
    private final String hostName;
    private final Runnable changed;
    private final Map<String, Kept> servers = new LinkedHashMap<>();
    private boolean enabled;
    private boolean mayHaveRemovedFiles = true;

    private static final class Kept {
        Host.@Nullable Server server;
        /** Whether a start, a delivery or a stop is in progress. */
        boolean busy;

        long deliveredVersion;
        long generation;
        long dueMs;
        String problem = "";
    }

    ServerKeeper(Platform platform, Host host, String hostName, Runnable changed) {
        this.platform = platform;
        this.host = host;
        this.hostName = hostName;
        this.changed = changed;
    }

    /** Allows or forbids starts and stops. A node starts no server before the group has admitted it, and none while it stops. */
    void enable(boolean value) {
        enabled = value;
    }

    /** Returns why a server cannot start, or an empty string. */
    String problem() {
        return servers.values().stream()
                .map(kept -> kept.problem)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    Host.@Nullable Server server(String nodeId) {
        Kept kept = servers.get(nodeId);
        return kept == null ? null : kept.server;
    }

    /** Call in each update. */
    void follow(ClusterMap map) {
        servers.entrySet().removeIf(entry -> isGone(entry.getKey(), entry.getValue(), map));
        Map.copyOf(servers).keySet().stream().sorted().forEach(id -> advance(id, map));
        // A stopping server may hold the port of a new one.
        if (!enabled || !map.nodes().keySet().containsAll(servers.keySet())) {
            return;
        }
        for (Node node : map.nodesOn(hostName)) {
            Kept kept = servers.computeIfAbsent(node.id(), _ -> new Kept());
            if (kept.server == null && !kept.busy && platform.nowMs() >= kept.dueMs) {
                kept.generation = map.generation();
                run(
                        kept,
                        "Cannot start the server at " + node.endpoint(),
                        host.start(node, map).map(started -> kept.server = started));
            }
        }
        if (mayHaveRemovedFiles) {
            mayHaveRemovedFiles = false;
            host.deleteRemoved(map)
                    .onFailure(cause -> platform.warn("Cannot delete a removed server's files: " + cause.getMessage()));
        }
    }

    private boolean isGone(String id, Kept kept, ClusterMap map) {
        boolean gone = !map.nodes().containsKey(id) && kept.server == null && !kept.busy;
        mayHaveRemovedFiles |= gone;
        return gone;
    }

    private void advance(String id, ClusterMap map) {
        Kept kept = servers.get(id);
        Host.Server server = kept == null || kept.busy || platform.nowMs() < kept.dueMs ? null : kept.server;
        if (kept == null || server == null) {
            return;
        }
        if (map.nodes().containsKey(id) && kept.deliveredVersion < map.version()) {
            kept.generation = map.generation();
            run(kept, "A server has refused the map", server.put(map).map(_ -> kept.deliveredVersion = map.version()));
        } else if (!map.nodes().containsKey(id) && enabled) {
            // A forced recovery may have started from a map that is older than this server.
            boolean discard = kept.generation == map.generation();
            run(kept, "Cannot stop a removed server", server.stop(discard).onSuccess(_ -> kept.server = null));
        }
    }

    private void run(Kept kept, String failure, Future<?> action) {
        kept.busy = true;
        action.onComplete(result -> {
            String problem =
                    result.succeeded() ? "" : failure + ": " + result.cause().getMessage();
            if (!problem.isEmpty() && !problem.equals(kept.problem)) {
                platform.warn(problem);
            }
            kept.busy = false;
            kept.problem = problem;
            kept.dueMs = result.succeeded() ? 0 : platform.nowMs() + RETRY_MS;
            changed.run();
        });
    }
}

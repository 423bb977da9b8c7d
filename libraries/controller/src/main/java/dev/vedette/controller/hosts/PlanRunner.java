package dev.vedette.controller.hosts;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Empty;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.placement.Layout;
import dev.vedette.controller.placement.Planner;
import dev.vedette.controller.placement.Step;
import dev.vedette.controller.voter.Controller;
import dev.vedette.controller.voter.ShardAges;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Takes the {@link Planner}'s steps on the Raft leader. A step that has had no effect is repeated at growing intervals, and holds up no other. */
final class PlanRunner {
    record HandOverRequest(String masterId, Endpoint successor) {}

    private static final Topic<HandOverRequest, Empty> HAND_OVER =
            new Topic<>("hand-over", HandOverRequest.class, Empty.class, true);
    private static final long REVIEW_MS = 200;
    private static final long FIRST_RETRY_MS = 500;
    private static final long RETRY_MS_MAX = 30_000;

    /** @param delayMs the wait before the next attempt */
    private record Attempt(long atMs, long delayMs) {}

    private final Controller controller;
    private final Platform platform;
    private final Transport transport;
    private final ServerKeeper servers;
    private final String ownAddress;
    private final ShardAges ages;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private Future<?> running = Future.succeededFuture();
    private long reviewedVersion;
    private long reviewedMs;

    PlanRunner(Controller controller, Transport transport, ServerKeeper servers, String ownAddress) {
        this.controller = controller;
        this.transport = transport;
        this.servers = servers;
        this.ownAddress = ownAddress;
        platform = controller.platform;
        ages = new ShardAges(platform);
        transport.serve(HAND_OVER, (request, _) -> handOverHere(request));
    }

    /** Call in each update of the leader. */
    void review(ClusterMap map, Layout layout) {
        long nowMs = platform.nowMs();
        attempts.values().removeIf(attempt -> nowMs - attempt.atMs > 2 * attempt.delayMs + FIRST_RETRY_MS);
        ages.observe(map);
        Planner planner = new Planner(layout, ages::ageMs, platform::newId);
        planner.urgent().stream().filter(this::isDue).forEach(step -> take(step, map));
        if (running.isComplete() && (map.version() != reviewedVersion || nowMs - reviewedMs >= REVIEW_MS)) {
            reviewedVersion = map.version();
            reviewedMs = nowMs;
            planner.steps().filter(this::isDue).findFirst().ifPresent(step -> running = take(step, map));
        }
    }

    private boolean isDue(Step step) {
        Attempt last = attempts.get(step.description());
        return last == null || platform.nowMs() >= last.atMs + last.delayMs;
    }

    private Future<?> take(Step step, ClusterMap map) {
        String description = step.description();
        Attempt last = attempts.get(description);
        attempts.put(
                description,
                new Attempt(
                        platform.nowMs(), last == null ? FIRST_RETRY_MS : Math.min(2 * last.delayMs, RETRY_MS_MAX)));
        Future<?> outcome = switch (step) {
            case Step.HandOver(Node master, Node successor) ->
                handOver(map, master, successor).onSuccess(_ -> platform.info(description));
            case Step.Commit commit ->
                controller
                        .log
                        .propose(new MapChange.Planned(map.version(), commit.changes()))
                        .onSuccess(verdict -> {
                            if (verdict.refusal() == null) {
                                platform.info(description);
                            } else if (verdict.version() != map.version()) {
                                attempts.compute(
                                        description,
                                        (_, _) -> last); // another change came first, so this one was not tried
                            } else {
                                platform.warn(description + " was refused: " + verdict.refusal());
                            }
                        });
        };
        return outcome.onFailure(cause -> platform.info(description + " has failed: " + cause.getMessage()))
                .andThen(_ -> controller.schedule());
    }

    /** Has a master's host start a lossless failover. */
    Future<?> handOver(ClusterMap map, Node master, Node successor) {
        HandOverRequest request = new HandOverRequest(master.id(), successor.endpoint());
        return Objects.requireNonNull(map.group()).members().values().stream()
                .filter(member -> member.host().equals(master.endpoint().host()))
                .findAny()
                .map(member -> member.hasAddress(ownAddress)
                        ? handOverHere(request)
                        : transport.request(member.address(), HAND_OVER, request))
                .orElseGet(() -> Future.failedFuture("The master's host is not a member"));
    }

    private Future<Empty> handOverHere(HandOverRequest request) {
        Host.Server server = servers.server(request.masterId);
        return server == null
                ? Future.failedFuture("The master is not running")
                : server.handOver(request.successor).map(new Empty());
    }
}

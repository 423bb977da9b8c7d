package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport;
import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.voter.Controller;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Collects the other voters' opinions on the nodes that the leader suspects, so that one bad link fails no node. */
public final class Suspicions {

    /** The nodes that a voter does not consider up, by node id. */
    record View(Map<String, Health> nodes) {}

    private static final Topic<Transport.Empty, View> TOPIC =
            new Topic<>("suspicions", Transport.Empty.class, View.class);

    private static final long VALID_MS = 500;
    private static final long ASK_PERIOD_MS = 40;

    private record Answer(View view, long receivedMs) {}

    private final Controller controller;
    private final Transport transport;
    private final Supplier<Map<String, Health>> suspects;
    private final Map<String, Answer> answers = new HashMap<>();
    private final Set<String> asking = new HashSet<>();
    private long askedMs = Long.MIN_VALUE / 2;

    /** @param suspects returns this voter's own opinions */
    public Suspicions(Controller controller, Transport transport, Supplier<Map<String, Health>> suspects) {
        this.controller = controller;
        this.transport = transport;
        this.suspects = suspects;
        transport.serve(TOPIC, (_, _) -> Future.succeededFuture(new View(suspects.get())));
    }

    /** Queries the other voters about the nodes that are not flagged yet. Returns the suspicions that a majority including the leader shares so far. */
    public Map<String, Health> confirm(ClusterMap map) {
        Map<String, Health> own = new HashMap<>(suspects.get());
        own.keySet().removeIf(id -> Objects.requireNonNull(map.nodes().get(id)).failed());
        VoterStatus status = controller.log.status();
        long nowMs = controller.platform.nowMs();
        answers.values().removeIf(answer -> nowMs - answer.receivedMs() > VALID_MS);
        if (own.isEmpty()) {
            return Map.of();
        }
        boolean ask = nowMs - askedMs >= ASK_PERIOD_MS;
        askedMs = ask ? nowMs : askedMs;
        List<View> views = new ArrayList<>();
        for (Voter voter : status.voters()) {
            Answer answer = answers.get(voter.id());
            if (answer != null) {
                views.add(answer.view());
            }
            if (ask && !voter.equals(status.leader()) && asking.add(voter.id())) {
                transport.request(voter.address(), TOPIC, new Transport.Empty()).onComplete(reply -> {
                    asking.remove(voter.id());
                    if (reply.succeeded()) {
                        answers.put(voter.id(), new Answer(reply.result(), controller.platform.nowMs()));
                        controller.schedule();
                    }
                });
            }
        }
        return agreed(own, views, status.voters().size());
    }

    /** Returns for each of the leader's suspects the worst health that a majority of the voters reports. */
    static Map<String, Health> agreed(Map<String, Health> own, List<View> others, int voters) {
        int needed = voters / 2;
        Map<String, Health> agreed = new HashMap<>();
        own.forEach((id, health) -> {
            Health theirs = needed == 0
                    ? health
                    : others.stream()
                            .map(view -> view.nodes().getOrDefault(id, Health.UP))
                            .sorted(Comparator.reverseOrder())
                            .skip(needed - 1L)
                            .findFirst()
                            .orElse(Health.UP);
            if (theirs != Health.UP) {
                agreed.put(id, theirs.compareTo(health) < 0 ? theirs : health);
            }
        });
        return agreed;
    }
}

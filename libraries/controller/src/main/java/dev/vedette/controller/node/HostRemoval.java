package dev.vedette.controller.node;

import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes a host. Once the map records that, its node stops, and the voters forget its processes. So a removal that was committed
 * finishes even if this node fails.
 */
public record HostRemoval(GroupChanges changes, String host) implements GroupChanges.Plan {
    private static final long END_MS = 30_000;

    /** How long a running server may take to get in sync, before the rules decide without it. */
    private static final long CATCH_UP_MS = 12_000;

    /** Completes when this node has forgotten the host. Idempotent. */
    public Future<String> run() {
        long startMs = changes.platform.nowMs();
        return awaitServers(startMs + CATCH_UP_MS)
                .compose(_ -> changes.commit(this))
                .compose(note -> awaitEnd(changes.platform.nowMs() + END_MS).map("Removed " + host + "." + note));
    }

    private Future<Void> awaitServers(long endMs) {
        GroupMap.Image image = changes.map.image();
        boolean waits = image.group().hosts().contains(host)
                && image.majority()
                && RemovalRules.of(image).hasRunningServerBehind();
        return waits && changes.platform.nowMs() < endMs
                ? changes.later(() -> awaitServers(endMs))
                : Future.succeededFuture();
    }

    @Override
    public Future<GroupChanges.Proposal> of(GroupMap.Image image) {
        Group group = image.group();
        String id = group.members().entrySet().stream()
                .filter(member -> member.getValue().host().equals(host))
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(null);
        if (id == null && group.hostsEver().contains(host)) {
            return Future.succeededFuture(new GroupChanges.Proposal(null, host + " has already been removed."));
        } else if (id == null) {
            throw new Refusal(host + " is not a member. The members are " + String.join(", ", group.hosts()) + ".");
        } else if (id.equals(image.self().runId())) {
            throw Redirect.to(image, (_, _) -> true);
        }
        for (Group.Member gone : group.departed().values()) {
            if (remains(image, gone) != null) {
                throw new Refusal("The removal of " + gone.host() + " has not finished. Repeat it first.");
            }
        }
        PeerStatus status = image.statusOf(id);
        if (status != null && status.member() == null) {
            throw new Refusal(
                    host
                            + " runs a plain sentinel or an earlier release, and would not stop when it is removed. Stop it first.");
        }
        String refusal = image.map() == null ? null : RemovalRules.of(image).refusal(host);
        if (refusal != null) {
            throw new Refusal("Not removing " + host + ". " + refusal);
        }
        MapChange change = new MapChange.RemoveMember(id, group.revision() + 1);
        return Future.succeededFuture(new GroupChanges.Proposal(change, "Would remove " + host + "."));
    }

    /** Returns what the group still has of a removed host, or null. */
    private static @Nullable String remains(GroupMap.Image image, Group.Member gone) {
        ClusterMap map = image.map();
        if (image.statuses().stream()
                .anyMatch(status -> gone.hasAddress(status.address())
                        && image.group().removed().containsKey(status.runId()))) {
            return "That host is still running";
        } else if (map != null && map.voters().stream().anyMatch(gone::hasAddress)) {
            return "That host still counts as a voter";
        }
        return map != null && gone.serverIn(map) != null ? "Its server is still in the map" : null;
    }

    private Future<Void> awaitEnd(long endMs) {
        GroupMap.Image image = changes.map.image();
        String obstacle = null;
        for (Map.Entry<String, Group.Member> gone : image.group().departed().entrySet()) {
            if (obstacle == null && gone.getValue().host().equals(host)) {
                obstacle =
                        image.sentinels().containsKey(gone.getKey()) ? "Its sentinel is still being monitored" : null;
                obstacle = Optional.ofNullable(remains(image, gone.getValue())).orElse(obstacle);
            }
        }
        if (obstacle == null) {
            return Future.succeededFuture();
        }
        return changes.platform.nowMs() < endMs
                ? changes.later(() -> awaitEnd(endMs))
                : Future.failedFuture("The removal of " + host
                        + " is recorded, and finishes automatically. It is waiting: " + obstacle);
    }
}

package dev.vedette.sentinel.cluster;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Voter;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of {@link VoterRules} on the leader, one at a time. */
final class VoterKeeper {

    private static final long REVIEW_MS = 500;

    /** A node that could not be added is skipped for this long, so that others get their turn. */
    private static final long SKIP_MS = 3_000;

    private final ConsensusMember member;
    private final Logger log;
    private final Map<String, Long> skippedUntilMs = new HashMap<>();
    private boolean changing;
    private long reviewedVersion;
    private long reviewedMs;
    private String lastFailure = "";

    VoterKeeper(ConsensusMember member, Logger log) {
        this.member = member;
        this.log = log;
    }

    void review(ClusterMap map, Set<String> responsive, Timing timing, long nowMs) {
        if (changing || (map.version() == reviewedVersion && nowMs - reviewedMs < REVIEW_MS)) {
            return;
        }
        reviewedVersion = map.version();
        reviewedMs = nowMs;
        skippedUntilMs.values().removeIf(untilMs -> untilMs < nowMs);
        Set<String> eligible = new HashSet<>(responsive);
        map.nodes().values().stream()
                .filter(node -> skippedUntilMs.containsKey(Peers.addressOf(node)))
                .forEach(node -> eligible.remove(node.id()));
        VoterRules.Change change = VoterRules.next(map, member.status(), eligible, timing);
        if (change == null) {
            return;
        }
        changing = true;
        String add = change.add();
        Future<Void> done = add == null
                ? apply(null, change.remove())
                : member.identify(add).compose(identity -> apply(identity.voter(), change.remove()));
        done.onComplete(result -> {
            changing = false;
            if (result.succeeded()) {
                reviewedVersion = 0;
                return;
            }
            if (add != null) {
                skippedUntilMs.put(add, Timing.nowMs() + SKIP_MS);
            }
            String failure = "Could not change the voters: " + result.cause().getMessage();
            log.log(failure.equals(lastFailure) ? Level.DEBUG : Level.INFO, failure);
            lastFailure = failure;
        });
    }

    private Future<Void> apply(@Nullable Voter add, @Nullable Voter remove) {
        if (add != null
                && member.status().voters().stream()
                        .anyMatch(voter -> voter.id().equals(add.id()))) {
            // The voter has only moved, or is slow. Removing another in its favour would shrink the group.
            return Future.failedFuture(add.address() + " is a voter already");
        }
        return member.changeVoters(add, remove == null ? null : remove.id());
    }
}

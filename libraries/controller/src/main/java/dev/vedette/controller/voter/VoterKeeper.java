package dev.vedette.controller.voter;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Voter;
import dev.vedette.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries out the mode's changes of the voters on the leader, one at a time. */
final class VoterKeeper {
    private static final long REVIEW_MS = 250;

    /** A process that could not be added is skipped for this long, so that others get their turn. */
    private static final long SKIP_MS = 3_000;

    private final Platform platform;
    private final Log log;
    private final Mode mode;
    private final Set<String> skipped = new HashSet<>();
    private Future<Void> changing = Future.succeededFuture();
    private long reviewedVersion;
    private long reviewedMs;
    private String lastLine = "";

    VoterKeeper(Platform platform, Log log, Mode mode) {
        this.platform = platform;
        this.log = log;
        this.mode = mode;
    }

    void review(ClusterMap map) {
        if (!changing.isComplete() || (map.version() == reviewedVersion && platform.nowMs() - reviewedMs < REVIEW_MS)) {
            return;
        }
        reviewedVersion = map.version();
        reviewedMs = platform.nowMs();
        Mode.VoterChange change = mode.nextVoters(map, skipped);
        if (change == null) {
            return;
        }
        String add = change.add();
        Voter remove = change.remove();
        String removeId = remove == null ? null : remove.id();
        changing = add == null
                ? log.changeVoters(null, removeId)
                : log.identify(add).compose(spare -> add(spare, removeId, map));
        changing.onComplete(result -> {
            if (result.failed() && add != null) {
                skipped.add(add);
                platform.after(SKIP_MS, () -> skipped.remove(add));
            }
            String line = result.failed()
                    ? "Could not change the voters: " + result.cause().getMessage()
                    : "Changed the voters:" + (add == null ? "" : " added " + add)
                            + (remove == null ? "" : " removed " + remove.address());
            if (result.succeeded() || !line.equals(lastLine)) {
                platform.info(line);
            }
            lastLine = line;
        });
    }

    private Future<Void> add(Identity spare, @Nullable String removeId, ClusterMap map) {
        Voter voter = spare.voter();
        if (spare.featureLevel() < map.featureLevel()) {
            return Future.failedFuture(RecoveryRules.tooOld(voter.address(), map.featureLevel()));
        }
        // A voter may only have moved, or be slow. Removing another in its favour would shrink the group.
        return log.status().hasVoter(voter.id())
                ? Future.failedFuture(voter.address() + " is a voter already")
                : log.changeVoters(voter, removeId);
    }
}

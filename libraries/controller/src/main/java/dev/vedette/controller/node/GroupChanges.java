package dev.vedette.controller.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.MemberStatus;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Commits changes of a group, one at a time, and waits until the running members have applied them. */
public final class GroupChanges {
    /** Covers an election of the voters, and a concurrent change at another node. */
    private static final long COMMIT_MS = 5000;

    private static final long APPLY_MS = 10_000;
    static final long RETRY_MS = 50;

    /**
     * @param change null if the group already is as wanted
     * @param effect a sentence for a dry run
     */
    public record Proposal(@Nullable MapChange change, String effect) {}

    /** Checks a change without applying it, or fails with a {@link Refusal}. It runs again if the voters refuse the change. */
    public interface Plan {
        Future<Proposal> of(GroupMap.Image image);
    }

    final Platform platform;
    final GroupMap map;
    private Future<String> last = Future.succeededFuture("");

    public GroupChanges(Platform platform, GroupMap map) {
        this.platform = platform;
        this.map = map;
    }

    /** Returns the effect that a change would have. */
    public Future<String> preview(Plan plan) {
        return Future.succeededFuture().compose(_ -> plan.of(map.image())).map(Proposal::effect);
    }

    /** Returns a sentence about the hosts that are down, after a space, or an empty string. */
    public Future<String> commit(Plan plan) {
        last = last.transform(_ -> new Attempt(plan).run());
        return last;
    }

    <T> Future<T> later(Supplier<Future<T>> step) {
        return Future.<Void>future(due -> platform.after(RETRY_MS, due::complete))
                .compose(_ -> step.get());
    }

    private static List<String> down(GroupMap.Image image) {
        return image.group().members().entrySet().stream()
                .filter(member -> image.statusOf(member.getKey()) == null)
                .map(member -> member.getValue().host())
                .sorted()
                .toList();
    }

    private final class Attempt {
        private final Plan plan;
        private long endMs = platform.nowMs() + COMMIT_MS;

        /** Whether a proposal may have been committed. A refusal would then be untrue. */
        private boolean inDoubt;

        /** A map of at least this version has every change from before the request. A sharded group may never stop changing. */
        private long currentVersion = Long.MAX_VALUE;

        Attempt(Plan plan) {
            this.plan = plan;
        }

        Future<String> run() {
            return step().recover(failure -> inDoubt && (failure instanceof Refusal || failure instanceof Redirect)
                    ? Future.failedFuture(
                            "The outcome is unknown, and the change can still take effect. Check 'vedette group show'. "
                                    + (failure instanceof Refusal ? failure.getMessage() : ""))
                    : Future.failedFuture(failure));
        }

        private Future<String> step() {
            GroupMap.Image image = map.image();
            return plan.of(image).compose(proposal -> {
                MapChange change = proposal.change();
                if (image.map() == null) {
                    return retry(
                            "The group has no map yet. It needs three running hosts, and all running hosts must be upgraded.");
                } else if (image.self().votesIn().isEmpty()
                        && image.statuses().stream().anyMatch(PeerStatus::leading)) {
                    throw Redirect.to(image, (_, status) -> !status.votesIn().isEmpty());
                } else if (!image.majority()) {
                    List<String> down = down(image);
                    return retry("A change needs a majority of the voters"
                            + (down.isEmpty()
                                    ? ", and they have no leader."
                                    : ", but these hosts are down: " + String.join(", ", down) + "."));
                } else if (change == null && !image.view().adopted()) {
                    return Future.succeededFuture("");
                } else if (!image.view().adopted()) {
                    return adopt(image);
                } else if (change == null && image.view().mapVersion() >= currentVersion) {
                    endMs = platform.nowMs() + APPLY_MS;
                    return awaitApplied(image.group().revision());
                }
                // This voter's map may be outdated, so even "no change" needs a commit.
                return propose(
                        change == null ? new MapChange.RaiseFeatureLevel(FeatureLevel.GROUP) : change, verdict -> {
                            if (change == null
                                    && verdict.version() > image.view().mapVersion()) {
                                currentVersion = Math.min(currentVersion, verdict.version());
                                return retry("This node's map is outdated.");
                            }
                            endMs = platform.nowMs() + APPLY_MS;
                            return awaitApplied(image.group().revision() + (change == null ? 0 : 1));
                        });
            });
        }

        /** While a node of an earlier release runs, only that can change the group in a way that it understands. */
        private Future<String> adopt(GroupMap.Image image) {
            if (image.statuses().stream().anyMatch(status -> status.featureLevel() < FeatureLevel.GROUP)) {
                throw Redirect.to(
                        image,
                        (member, status) -> status.featureLevel() < FeatureLevel.GROUP && member.server() != null);
            }
            return map.propose(new MapChange.RaiseFeatureLevel(FeatureLevel.GROUP))
                    .transform(_ -> retry("The voters have not finished the upgrade of the map."));
        }

        private Future<String> propose(MapChange change, Function<Verdict, Future<String>> committed) {
            return map.propose(change).transform(result -> {
                inDoubt |= result.failed() && !(change instanceof MapChange.RaiseFeatureLevel);
                String obstacle = result.failed()
                        ? "The voters did not reply: " + result.cause().getMessage()
                        : result.result().refusal();
                return obstacle == null ? committed.apply(result.result()) : retry(obstacle + ".");
            });
        }

        private Future<String> retry(String obstacle) {
            return platform.nowMs() < endMs ? later(this::step) : Future.failedFuture(new Refusal(obstacle));
        }

        private Future<String> awaitApplied(long revision) {
            GroupMap.Image image = map.image();
            List<String> pending = new ArrayList<>();
            for (PeerStatus status : image.statuses()) {
                MemberStatus node = status.member();
                if (node != null
                        && !image.group().removed().containsKey(status.runId())
                        && (node.revision() < revision || !node.problem().isEmpty())) {
                    pending.add(node.member().host() + " (" + (node.problem().isEmpty() ? "no reply" : node.problem())
                            + ")");
                }
            }
            if (pending.isEmpty()) {
                List<String> down = down(image);
                return Future.succeededFuture(
                        down.isEmpty()
                                ? ""
                                : " These hosts are down, and apply it when they return: " + String.join(", ", down)
                                        + ".");
            }
            return platform.nowMs() < endMs
                    ? later(() -> awaitApplied(revision))
                    : Future.failedFuture(
                            "The change is committed, but not in force everywhere. These hosts keep trying to apply it: "
                                    + String.join(", ", pending) + ".");
        }
    }
}

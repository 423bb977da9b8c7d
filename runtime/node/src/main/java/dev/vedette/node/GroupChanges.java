package dev.vedette.node;

import dev.vedette.sentinel.SentinelControl;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Commits changes of the {@link GroupSettings}, one at a time, and has the reachable nodes apply them. In quorum mode, the Raft map commits
 * a change. A group without a map needs a majority of the nodes to store it. Thread-safe.
 */
final class GroupChanges {

    /** Covers an election of the voters, and a concurrent change at another node. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_MILLIS = 200;
    private static final int APPLY_MILLIS = 15_000;

    /**
     * The state on which a change is based.
     *
     * @param reports those of the reachable hosts, including this one
     * @param absent the other hosts
     */
    record Survey(SentinelControl.Group group, GroupSettings settings, List<PeerReport> reports, List<String> absent) {

        boolean isMajority(long hosts) {
            return 2 * hosts > reports.size() + absent.size();
        }
    }

    /** Returns the new texts by entry name, or fails with a {@link Refusal}. It runs again if the voters refuse the change. */
    interface Plan {
        Future<Map<String, String>> of(Survey survey);
    }

    private final Vertx vertx;
    private final String masterName;
    private final SentinelControl sentinel;
    private final PeerExchange exchange;
    private final SettingsKeeper keeper;
    private Future<String> last = Future.succeededFuture("");

    GroupChanges(
            Vertx vertx, String masterName, SentinelControl sentinel, PeerExchange exchange, SettingsKeeper keeper) {
        this.vertx = vertx;
        this.masterName = masterName;
        this.sentinel = sentinel;
        this.exchange = exchange;
        this.keeper = keeper;
    }

    /**
     * Returns a sentence about the hosts that are down, after a space, or an empty string.
     *
     * @param leaving the host that the change removes, or an empty string
     */
    synchronized Future<String> commit(Plan plan, String leaving) {
        last = last.transform(_ -> attempt(plan, leaving, System.nanoTime()));
        return last;
    }

    private Future<String> attempt(Plan plan, String leaving, long startNanos) {
        return survey().compose(survey -> plan.of(survey).compose(texts -> {
            GroupSettings next = survey.settings().with(texts);
            return define(survey, next)
                    .compose(
                            _ -> distribute(survey, next, leaving),
                            failure -> System.nanoTime() - startNanos < RETRY_NANOS
                                    ? vertx.timer(RETRY_MILLIS).compose(_ -> attempt(plan, leaving, startNanos))
                                    : Future.failedFuture(failure));
        }));
    }

    /** Reads the map first, so that a change which is committed during the polls makes this one fail. */
    private Future<Survey> survey() {
        return sentinel.group(masterName)
                .compose(group -> exchange.pollAll().map(polls -> {
                    GroupSettings settings = keeper.settings().merge(ofMap(group));
                    List<PeerReport> reports = new ArrayList<>();
                    List<String> absent = new ArrayList<>();
                    for (Map.Entry<String, Future<PeerReport>> poll : polls.entrySet()) {
                        PeerReport report = poll.getValue().result();
                        if (report == null || report.group() == null) {
                            absent.add(poll.getKey());
                            continue;
                        } else if (report.shared() != null) {
                            settings = settings.merge(report.shared().settings());
                        } else if (report.isNode()) {
                            throw new Refusal(
                                    report.host() + " did not return the group's settings. Check its log, and retry.");
                        }
                        reports.add(report);
                    }
                    Survey survey = new Survey(group, settings, reports, absent);
                    if (group.definitions() == null && !survey.isMajority(reports.size())) {
                        throw new Refusal("A change needs a majority of the hosts, but these are down: "
                                + String.join(", ", absent) + ".");
                    }
                    return survey;
                }));
    }

    static GroupSettings ofMap(SentinelControl.Group group) {
        return new GroupSettings(Objects.requireNonNullElse(group.definitions(), Map.of()));
    }

    /** Also writes the entries that the map lacks, as after a switch to quorum mode. */
    private Future<Void> define(Survey survey, GroupSettings next) {
        GroupSettings committed = ofMap(survey.group());
        Map<String, String> changed = next.without(committed).entries();
        if (survey.group().definitions() == null || changed.isEmpty()) {
            return Future.succeededFuture();
        }
        Map<String, String> expected = new HashMap<>();
        changed.keySet().forEach(name -> expected.put(name, committed.entries().getOrDefault(name, "")));
        return sentinel.define(masterName, expected, changed);
    }

    private Future<String> distribute(Survey survey, GroupSettings next, String leaving) {
        List<List<String>> merge = List.of(List.of("SENTINEL", "NODE", "MERGE", next.toJson()));
        Map<String, Future<?>> applied = new TreeMap<>();
        for (PeerReport report : survey.reports()) {
            if (report.isNode()) {
                applied.put(
                        report.host(),
                        exchange.querySentinel(report.host(), merge, APPLY_MILLIS)
                                .compose(replies -> replies.getFirst() instanceof Reply.Error(String error)
                                        ? Future.failedFuture(error.replaceFirst("^ERR ", ""))
                                        : Future.succeededFuture()));
            }
        }
        return Future.join(List.copyOf(applied.values())).transform(_ -> {
            applied.remove(leaving);
            String failures = applied.entrySet().stream()
                    .filter(host -> host.getValue().failed())
                    .map(host -> host.getKey() + " (" + host.getValue().cause().getMessage() + ")")
                    .collect(Collectors.joining(", "));
            String down = survey.absent().stream()
                    .filter(host -> !host.equals(leaving))
                    .collect(Collectors.joining(", "));
            if (!failures.isEmpty()) {
                return Future.failedFuture(
                        "The change is not in force everywhere. These hosts keep trying to apply it: " + failures
                                + ".");
            }
            return Future.succeededFuture(
                    down.isEmpty() ? "" : " These hosts are down, and apply it when they return: " + down + ".");
        });
    }
}

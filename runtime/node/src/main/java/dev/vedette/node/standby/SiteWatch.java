package dev.vedette.node.standby;

import dev.vedette.client.ConnectFailures;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.PeerSite;
import dev.vedette.controller.node.Refusal;
import dev.vedette.controller.node.SiteRules;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Site;
import dev.vedette.topology.StandbyReport;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a group's {@link Site} in line with the other group's, by the {@link SiteRules}. Every node watches and fences its own servers, and the
 * Raft leader commits. Runs on the node's event loop.
 */
public final class SiteWatch {
    private static final long RETRY_MILLIS = 1000;
    private static final long HANDOVER_POLL_MILLIS = 10;
    static final long REQUEST_MILLIS = 20_000;
    private static final long REPORT_MILLIS = 2000;

    final Platform platform;
    final GroupChanges changes;
    private final GroupMap map;
    private final Supplier<Group> group;
    private final SiteQueries queries;
    private final boolean tls;
    private final AtomicLong supersedingTerm;
    private final Runnable onPeer;
    private final PeerPolls polls;
    private final Set<Promise<Void>> heldPolls = new HashSet<>();
    private boolean busy;
    private String refusal = "";
    private volatile String problem = "";

    /**
     * @param supersedingTerm receives the other group's term, for the servers
     * @param onPeer runs when the other group's state may have changed
     */
    public SiteWatch(
            Platform platform,
            GroupMap map,
            GroupChanges changes,
            Supplier<Group> group,
            SiteQueries queries,
            boolean tls,
            AtomicLong supersedingTerm,
            Runnable onPeer) {
        this.platform = platform;
        this.map = map;
        this.changes = changes;
        this.group = group;
        this.queries = queries;
        this.tls = tls;
        this.supersedingTerm = supersedingTerm;
        this.onPeer = onPeer;
        polls = new PeerPolls(platform, queries, this::update);
    }

    /** Call at the start and after each change of the map. Completes when the other group has been asked, which takes at most two seconds. */
    public Future<?> refresh() {
        List.copyOf(heldPolls).forEach(Promise::tryComplete);
        Site site = group.get().site();
        Future<?> asked = polls.watch(site);
        if (site.hasPeer()) {
            update();
        }
        return asked;
    }

    /** Returns the rules for the present state. Throws a {@link Refusal} before the group has a map. */
    SiteRules rules() {
        SiteRules rules = rulesOrNull();
        if (rules == null) {
            throw new Refusal("The group has no map yet.");
        }
        return rules;
    }

    private @Nullable SiteRules rulesOrNull() {
        ClusterMap current = map.image().map();
        Group own = current == null ? null : current.group();
        return current == null || own == null
                ? null
                : new SiteRules(current, own, polls.latest(), !polls.replying().isEmpty());
    }

    /** Returns the group whose stream this one takes, or null. */
    public @Nullable PeerSite followed() {
        SiteRules rules = rulesOrNull();
        return rules == null ? null : rules.followed();
    }

    /** Returns why this node cannot work with the other group, or an empty string. Thread-safe. */
    public String problem() {
        return problem;
    }

    private void update() {
        PeerSite peer = polls.latest();
        if (peer != null && peer.groupId().equals(group.get().site().peerId())) {
            supersedingTerm.accumulateAndGet(peer.site().term(), Math::max);
        }
        SiteRules rules = rulesOrNull();
        refusal = rules != null && rules.needsPairing() ? refusal : "";
        String now = polls.problem().isEmpty() ? refusal : "cannot reach " + polls.problem();
        if (problem.isEmpty() != now.isEmpty()) {
            platform.warn(now.isEmpty() ? "The other group replies" : "The other group: " + now);
        }
        problem = now.replaceAll("\\s+", " ");
        onPeer.run();
        if (!busy && rules != null) {
            act(rules);
        }
    }

    private void act(SiteRules rules) {
        boolean leads = map.image().self().leading();
        if (rules.needsPairing()) {
            PeerSite own = PeerSite.of(rules.map(), rules.group(), tls);
            continueAfter(
                    askPeer(
                                    "PAIR",
                                    own.groupId(),
                                    String.join(",", own.addresses()),
                                    own.sharded() ? "sharded" : "single")
                            .onFailure(cause -> refusal = "it refuses this standby. " + cause.getMessage()),
                    RETRY_MILLIS);
        } else if (leads && rules.next(System.currentTimeMillis()) != null) {
            continueAfter(commit(current -> current.next(System.currentTimeMillis())), 1);
        } else if (leads && rules.isHandedOver()) {
            continueAfter(
                    masters()
                            .compose(reports -> rules().activation(reports) == null
                                    ? Future.succeededFuture()
                                    : commit(current -> current.activation(reports))),
                    HANDOVER_POLL_MILLIS);
        }
    }

    private void continueAfter(Future<?> step, long pauseMillis) {
        busy = true;
        step.onComplete(result ->
                platform.after(result.succeeded() ? pauseMillis : Math.max(pauseMillis, RETRY_MILLIS / 5), () -> {
                    busy = false;
                    update();
                }));
    }

    /** Commits the change that the rule gives for the latest map. */
    Future<String> commit(Function<SiteRules, @Nullable MapChange> rule) {
        return changes.commit(
                _ -> Future.succeededFuture().map(_ -> new GroupChanges.Proposal(rule.apply(rules()), "")));
    }

    /** Sends an action of SENTINEL NODE to the other group's nodes in turn, until one has run or refused it. */
    Future<String> askPeer(String... action) {
        List<String> command =
                Stream.concat(Stream.of("SENTINEL", "NODE"), Stream.of(action)).toList();
        Future<String> outcome = Future.failedFuture("No node of the other group replies.");
        for (String address : polls.replying()) {
            outcome = outcome.recover(cause -> cause instanceof Refusal
                    ? Future.failedFuture(cause)
                    : queries.text(address, command, REQUEST_MILLIS).recover(SiteWatch::asRefusal));
        }
        return outcome;
    }

    private static Future<String> asRefusal(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        return Future.failedFuture(
                text.startsWith("REFUSED ") ? new Refusal(text.substring("REFUSED ".length())) : cause);
    }

    /** Returns the committed state of this group's masters. */
    Future<List<StandbyReport>> masters() {
        SiteRules rules = rules();
        List<Future<StandbyReport>> reports = PeerSite.of(rules.map(), rules.group(), tls).shards().stream()
                .map(shard -> queries.text(shard.master(), List.of("CONTROL", "STANDBY"), REPORT_MILLIS)
                        .map(json -> MapJson.read(json, StandbyReport.class))
                        .recover(cause -> Future.failedFuture("the master " + shard.master() + " is not serving: "
                                + ConnectFailures.describe(cause))))
                .toList();
        return Future.all(reports).map(_ -> reports.stream().map(Future::result).toList());
    }

    /** Replies to the other group's poll: with this group's state once its map is newer than this, or after a while with an empty string. */
    Future<String> describeAfter(long knownVersion) {
        return describeAfter(knownVersion, Future.future(due -> platform.after(PeerPolls.HOLD_MILLIS, due::complete)));
    }

    private Future<String> describeAfter(long knownVersion, Future<Void> due) {
        SiteRules rules = rules();
        if (rules.map().version() > knownVersion) {
            return Future.succeededFuture(MapJson.write(PeerSite.of(rules.map(), rules.group(), tls)));
        } else if (due.isComplete()) {
            return Future.succeededFuture("");
        }
        Promise<Void> woken = Promise.promise();
        heldPolls.add(woken);
        due.onSuccess(_ -> woken.tryComplete());
        return woken.future().andThen(_ -> heldPolls.remove(woken)).compose(_ -> describeAfter(knownVersion, due));
    }
}

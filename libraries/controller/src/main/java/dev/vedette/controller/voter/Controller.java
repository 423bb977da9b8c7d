package dev.vedette.controller.voter;

import dev.vedette.controller.Log;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.controller.VoterStatus;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A voter's loop. It polls the nodes, relays their proposals and delivers maps. On the leader it also repairs shards and maintains the voters.
 *
 * <p>Every input schedules an update, which compares the current facts with the rules and starts whatever is missing. So a lost message or
 * a failed step is simply repeated, and no queue can grow. Updates also run on a timer, which is slow while nothing is amiss.
 */
public final class Controller {
    private static final long TICK_MS = 50;
    private static final long IDLE_TICK_MS = 500;

    /** The process's platform, with a time that leaves out its pauses. */
    public final Platform platform;

    public final Log log;
    public final NodeLinks nodes;

    private final Mode mode;
    private final ProposalRelay relay = new ProposalRelay();
    private final VoterKeeper voters;
    private final DiskWatch disk;
    private final EventLog events;
    private final ShardAges ages;
    private Runnable cancelTick = () -> {};
    private boolean scheduled;
    private boolean closed;
    private boolean idle;

    /** Creates a controller that starts with the first {@link #schedule}. */
    public Controller(Platform process, Log log, Transport transport, Mode mode) {
        this.platform = process.withoutPauses(IDLE_TICK_MS);
        this.log = log;
        this.mode = mode;
        nodes = new NodeLinks(this, transport, mode);
        voters = new VoterKeeper(platform, log, mode);
        disk = new DiskWatch(platform, log, transport, mode.topicName("disk"));
        events = new EventLog(platform);
        ages = new ShardAges(platform);
    }

    /** Runs an update in the next iteration of the event loop. */
    public void schedule() {
        if (!scheduled) {
            scheduled = true;
            platform.after(0, () -> {
                scheduled = false;
                update();
            });
        }
    }

    private void update() {
        if (closed) {
            return;
        }
        cancelTick.run();
        boolean nothingToDo = false;
        try {
            nothingToDo = compare();
        } finally {
            idle = nothingToDo;
            long tickMs = nodes.isEmpty() ? IDLE_TICK_MS : idle ? Math.min(IDLE_TICK_MS, mode.pollMs()) : TICK_MS;
            cancelTick = platform.clock().after(tickMs, this::update);
        }
    }

    /** Returns whether the last update found a healthy deployment, and nothing to do. */
    public boolean isIdle() {
        return idle;
    }

    /** Returns true if the deployment is healthy, and there is nothing to do. */
    private boolean compare() {
        nodes.watch(mode.discover());
        disk.check(mode.isResting());
        events.statusSeen(log.status());
        ClusterMap map = mode.map();
        if (map == null) {
            return false;
        }
        if (events.mapSeen(map, isLeading())) {
            ages.observe(map);
        }
        List<NodeReport> reports = nodes.reports();
        List<PromotionRules> shards = PromotionRules.ofShards(map, reports);
        for (PromotionRules rules : shards) {
            if (rules.isEnforced() && !rules.replicasCouldCommit()) {
                ages.restart(rules.shard());
            }
        }
        return hasMajority() && decide(map, reports, shards);
    }

    private boolean decide(ClusterMap map, List<NodeReport> reports, List<PromotionRules> shards) {
        List<MapChange> wanted = new ArrayList<>();
        if (isLeading()) {
            shards.forEach(shard -> repair(shard).ifPresent(wanted::add));
            voters.review(map);
        }
        wanted.addAll(mode.verdicts(map, shards));
        for (NodeReport report : reports) {
            if (report.belongsTo(map) && !report.isFencedAgainst(map) && report.featureLevel() >= map.featureLevel()) {
                wanted.addAll(report.proposals());
            }
        }
        relay.due(wanted, map, isLeading(), platform.nowMs()).forEach(log::propose);
        return wanted.isEmpty()
                && shards.stream().allMatch(PromotionRules::isLed)
                && nodes.areHealthy()
                && mode.isIdle();
    }

    /** Returns the change that gives a shard without a master a copy that can be promoted. */
    private Optional<MapChange> repair(PromotionRules rules) {
        if (rules.isLed() || rules.shard().leader().startId().isEmpty()) {
            events.note(rules.shard(), "");
            return Optional.empty();
        }
        MapChange confirmation = rules.confirmation();
        NodeReport best = confirmation == null ? RecoveryRules.automaticChoice(rules) : null;
        if (best != null) {
            events.note(
                    rules.shard(),
                    "No in-sync copy is left, and write-quorum-auto-recover is on. Promoting "
                            + RecoveryRules.describe(rules, best));
            return Optional.of(rules.promotion(best, false, true));
        }
        String objections = confirmation == null ? rules.objections() : "";
        events.note(rules.shard(), objections.isEmpty() ? "" : "Not promoting: " + objections);
        return Optional.ofNullable(confirmation);
    }

    /** Returns the time since the shard's last change or the return of its replicas. Either may unblock its master. */
    public long ageMs(Shard shard) {
        return ages.ageMs(shard);
    }

    /** Returns true if this process belongs to the Raft group of the map in force. */
    public boolean votes() {
        ClusterMap map = mode.map();
        ClusterMap own = log.map();
        return map != null
                && own != null
                && map.clusterId().equals(own.clusterId())
                && own.generation() >= map.generation();
    }

    public boolean isLeading() {
        return log.status().role() == VoterStatus.Role.LEADER && votes();
    }

    public boolean hasMajority() {
        return log.status().leader() != null && votes();
    }

    /** Stops polling and voting. All files stay. */
    public Future<Void> close() {
        closed = true;
        cancelTick.run();
        nodes.watch(Set.of());
        return disk.probe().compose(_ -> log.close());
    }
}

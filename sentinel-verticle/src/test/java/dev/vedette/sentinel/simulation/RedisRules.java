package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.simulation.SentinelTraffic.Attempt;
import dev.vedette.sentinel.simulation.SentinelTraffic.Group;
import dev.vedette.sentinel.simulation.SentinelTraffic.Server;
import dev.vedette.sentinel.simulation.SentinelTraffic.Subject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares one sentinel's decisions with Redis's rules. No promotion may lose writes that those rules would keep. A group may
 * stay without a master only if Redis's would too, or if that saves data and the log says so.
 *
 * <p>It judges by the simulated servers and network, and by the {@link SentinelTraffic}. It never reads the sentinel's state.
 */
final class RedisRules {

    /** How long the sentinels may act on a failure that has ended: the time for one election and its promotion in {@link Chaos}. */
    private static final long FAILURE_NEWS_MS = 3000;

    private final SimSentinel sentinel;
    private final SentinelTraffic traffic;
    /** The writes that each node had at its last INFO reply. */
    private final Map<SimNode, BitSet> reportedWrites = new HashMap<>();
    /** For each selected replica, the writes that its promotion must keep. */
    private final Map<SimNode, BitSet> toKeep = new HashMap<>();

    private BitSet pausedWrites = new BitSet();

    RedisRules(SimSentinel sentinel) {
        this.sentinel = sentinel;
        traffic = new SentinelTraffic(sentinel);
    }

    void observe(Event event, List<Effect> effects) {
        traffic.received(event, effects);
        for (Effect effect : effects) {
            traffic.sent(effect);
            if (effect instanceof Effect.Report report) {
                if (report.type().equals("+selected-slave")) {
                    checkSelection(Objects.requireNonNull(Subject.of(report.text())));
                } else if (report.type().equals("+failover-state-wait-promotion")) {
                    Subject promotion = Objects.requireNonNull(Subject.of(report.text()));
                    checkPlanned(promotion, effects);
                    notePromotionOfAMaster(promotion);
                }
            }
        }
    }

    void reported(SimNode node, BitSet writes) {
        reportedWrites.put(node, writes);
    }

    /** A promotion during a pause must keep all of the master's writes. */
    void paused(SimNode master) {
        pausedWrites = (BitSet) master.writes.clone();
    }

    BitSet keptByPromotionOf(SimNode replica) {
        return Objects.requireNonNullElseGet(toKeep.remove(replica), BitSet::new);
    }

    /** Returns true if this sentinel names the node, also after a restart, and is not replacing it. */
    boolean namesOnly(SimNode node) {
        return traffic.group(node.group).attempt.selected == null
                && traffic.candidates(node.group).allMatch(node.address::equals);
    }

    boolean isPromoting(SimNode node) {
        Attempt attempt = traffic.group(node.group).attempt;
        return attempt.ordered && node.address.equals(attempt.selected);
    }

    boolean mayName(SimNode node) {
        return traffic.candidates(node.group).anyMatch(node.address::equals);
    }

    private SimNode node(Address address) {
        return Objects.requireNonNull(sentinel.world.nodeAt(address));
    }

    private boolean redisAccepts(SimNode master, Info info) {
        long nowMs = sentinel.world.now();
        long downMs = nowMs - traffic.group(master.group).downSinceMs.getOrDefault(master.address, nowMs);
        long downAfterMs = traffic.configuration(master.group).settings().downAfterMs();
        return info.priority() != 0 && info.masterLinkDownMs() <= downMs + 10 * downAfterMs;
    }

    private void checkSelection(Subject selection) {
        Group group = traffic.group(selection.group());
        SimNode master = node(selection.master());
        Info chosen = traffic.server(selection.address()).info;
        // After an empty restart of the master, Redis keeps none of the earlier writes.
        if (chosen == null || group.quorumMode || master.lostData) {
            return;
        }
        require(redisAccepts(master, chosen), "it selected a replica that Redis would refuse");
        if (group.attempt.selections > 1) {
            return; // Redis would have promoted the first selection at once.
        }
        BitSet kept = new BitSet();
        toKeep.put(node(selection.address()), kept);
        for (Address address : traffic.configuration(master.group).replicas()) {
            Server server = traffic.server(address);
            Info other = server.info;
            if (other != null
                    && server.infoMs >= group.attempt.startedMs
                    && server.replied
                    && (group.targets.isEmpty() || group.targets.contains(address))
                    && isRival(other, chosen)
                    && redisAccepts(master, other)) {
                kept.or(reportedWrites.get(node(address)));
                // A linked replica still receives the writes that it lacks.
                require(
                        chosen.masterLinkUp() || other.offset() <= chosen.offset(),
                        "Redis would select " + address + ", which has more writes");
            }
        }
    }

    /** Returns true if Redis would decide between the two by their offsets, or by priority for the first. */
    private static boolean isRival(Info other, Info chosen) {
        return other.role() == Info.Role.REPLICA
                && chosen.role() == Info.Role.REPLICA
                && other.masterLinkDownMs() >= 0
                && other.priority() <= chosen.priority()
                && other.contents().replid().equals(chosen.contents().replid());
    }

    /**
     * Redis also promotes a former master that has not been demoted yet, if the current one has failed, or in a forced failover without a
     * handover. SLAVEOF NO ONE then changes no role.
     */
    private void notePromotionOfAMaster(Subject promotion) {
        SimNode promoted = node(promotion.address());
        SimNode old = node(promotion.master());
        Group group = traffic.group(promotion.group());
        boolean forced = group.requested && (group.attempt.refused || !replies(old));
        if (promoted.master == null && (forced || old.lostData || old.failedWithin(FAILURE_NEWS_MS))) {
            sentinel.world.writes.promoted(promoted, new BitSet());
        }
    }

    private boolean replies(SimNode node) {
        return sentinel.isConnectedTo(node) && sentinel.world.now() - traffic.server(node.address).pongMs < 1000;
    }

    /** A master that replies and offers FAILOVER must hand its writes over. */
    private void checkPlanned(Subject promotion, List<Effect> effects) {
        Group group = traffic.group(promotion.group());
        SimNode old = node(promotion.master());
        Info info = traffic.server(old.address).info;
        boolean healthy = replies(old) && !old.lostData && !old.failedWithin(FAILURE_NEWS_MS);
        boolean offers = old.handsOver && old.master == null && info != null && info.role() == Info.Role.MASTER;
        if (!group.requested || group.quorumMode || !healthy || !offers) {
            return;
        }
        if (group.attempt.paused) {
            toKeep.put(node(promotion.address()), pausedWrites);
        } else {
            require(
                    effects.stream().noneMatch(effect -> effect instanceof Effect.SlaveOf e && e.master() == null),
                    "it bypassed a master that offers FAILOVER");
        }
    }

    SimNode namedMaster(String group) {
        return node(traffic.configuration(group).address());
    }

    /** Returns true if the group rightly has no master, for a reason that waiting does not remove. */
    boolean asksForOperator(String group) {
        String reasons = traffic.group(group).blockedReasons;
        return reasons != null && reasons.matches(".*(too long|is empty|unrelated).*") && missingMaster(group) == null;
    }

    /** Returns why the group should have a master by now, or null if it has one or rightly has none. */
    @Nullable
    String missingMaster(String group) {
        SimNode named = namedMaster(group);
        if (named.up && named.master == null) {
            return null;
        }
        String reasons = traffic.group(group).blockedReasons;
        if (reasons == null) {
            return sentinel.name() + " has neither a master of " + group + " nor a reason";
        }
        for (Address address : traffic.configuration(group).replicas()) {
            SimNode node = node(address);
            boolean savesData = !node.hasWritesOf(named) && reasons.contains(address + " ");
            if (node.up && redisAccepts(named, node.info()) && !savesData) {
                return "Redis would promote " + node.name() + ", but " + sentinel.name() + " does not: " + reasons;
            }
        }
        return null;
    }

    private void require(boolean holds, String otherwise) {
        sentinel.world.invariants.require(holds, sentinel, otherwise);
    }
}

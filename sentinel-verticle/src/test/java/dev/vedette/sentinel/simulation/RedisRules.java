package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.DownState;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Failover;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MasterRestart;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.Replica;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one sentinel's decisions with Redis's rules. No promotion may lose writes that those rules would keep. A group may
 * stay without a master only if Redis's would too, or if that saves data and the log says so.
 */
final class RedisRules {

    private final SimSentinel sentinel;
    private final Map<String, String> loggedReasons = new HashMap<>();
    private final Set<String> selections = new HashSet<>();
    /** The writes that each node had at its last INFO reply. */
    private final Map<SimNode, BitSet> reportedWrites = new HashMap<>();
    /** For each selected replica, the writes that its promotion must keep. */
    private final Map<SimNode, BitSet> toKeep = new HashMap<>();

    private BitSet pausedWrites = new BitSet();
    private long nowMs;

    RedisRules(SimSentinel sentinel) {
        this.sentinel = sentinel;
    }

    void observe(Event event, Iterable<Effect> effects) {
        nowMs = event.at().monotonicMs();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Report report && report.type().equals("-failover-abort-no-good-slave")) {
                loggedReasons.put(report.text().split(" ")[1], report.text());
            } else if (effect instanceof Effect.Report report && report.type().equals("+selected-slave")) {
                checkSelection(master(report.text().split(" ")[5]));
            } else if (effect instanceof Effect.Report report
                    && report.type().equals("+failover-state-wait-promotion")) {
                checkPlanned(master(report.text().split(" ")[5]));
                notePromotionOfAMaster(master(report.text().split(" ")[5]));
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
        Master master = sentinel.state.masters().get(node.group);
        return master != null
                && master.failover().promoted() == null
                && candidates(node.group).allMatch(node.address::equals);
    }

    boolean isPromoting(SimNode node) {
        Master master = sentinel.state.masters().get(node.group);
        return master != null
                && master.failover().state() == Failover.State.WAIT_PROMOTION
                && node.address.equals(master.failover().promoted());
    }

    boolean mayName(SimNode node) {
        return candidates(node.group).anyMatch(node.address::equals);
    }

    /** Returns the addresses that this sentinel names, would name after a restart, or is about to name. */
    private Stream<Address> candidates(String group) {
        Master master = sentinel.state.masters().get(group);
        Stream<Address> saved = sentinel.disk().masters().stream()
                .filter(entry -> entry.name().equals(group))
                .map(Persisted.Entry::address);
        return master == null
                ? saved
                : Stream.concat(
                        saved,
                        Stream.of(master.currentAddress(), master.failover().promoted())
                                .filter(Objects::nonNull));
    }

    private Master master(String group) {
        return Objects.requireNonNull(sentinel.state.masters().get(group));
    }

    private SimNode node(Address address) {
        return Objects.requireNonNull(sentinel.world.nodeAt(address));
    }

    private boolean redisAccepts(Master master, Info info) {
        DownState health = master.node().health();
        long downMs = health.down() ? nowMs - health.downSinceMs() : 0;
        return info.priority() != 0
                && info.masterLinkDownMs() <= downMs + 10 * master.settings().downAfterMs();
    }

    private void checkSelection(Master master) {
        Address promoted = master.failover().promoted();
        MonitoredServer selected = promoted == null ? null : master.nodeAt(promoted);
        Info chosen = selected == null ? null : selected.info();
        MasterRestart restart = master.restart();
        // After an empty restart of the master, Redis keeps none of the earlier writes.
        if (chosen == null
                || master.quorum() != null
                || (restart != null && restart.stage() == MasterRestart.Stage.LOST)) {
            return;
        }
        require(redisAccepts(master, chosen), "it selected a replica that Redis would refuse");
        if (!selections.add(master.name() + " " + master.failover().epoch())) {
            return; // Redis would have promoted the first selection at once.
        }
        BitSet kept = new BitSet();
        toKeep.put(node(Objects.requireNonNull(promoted)), kept);
        for (Replica replica : master.replicas()) {
            Info other = replica.node().info();
            boolean rival = other != null
                    && replica.node().infoMs() >= master.failover().startedMs()
                    && replica.node().link().connected()
                    && replica.node().link().unansweredPingMs() == Moment.NEVER
                    && other.masterLinkDownMs() >= 0
                    && other.role() == Info.Role.REPLICA
                    && redisAccepts(master, other);
            if (other == null
                    || !rival
                    || chosen.role() != Info.Role.REPLICA
                    || other.priority() > chosen.priority()
                    || !other.contents().replid().equals(chosen.contents().replid())
                    || !mayBeTarget(master, replica)) {
                continue;
            }
            kept.or(reportedWrites.get(node(replica.address())));
            // A linked replica still receives the writes that it lacks.
            require(
                    chosen.masterLinkUp() || other.offset() <= chosen.offset(),
                    "Redis would select " + replica.address() + ", which has more writes");
        }
    }

    /** Redis also promotes a former master that has not been demoted yet. SLAVEOF NO ONE then changes no role. */
    private void notePromotionOfAMaster(Master master) {
        Address promoted = master.failover().promoted();
        SimNode old = node(master.node().address());
        boolean seenDown = (master.node().role() == Info.Role.MASTER || old.master == null)
                && (master.down().down()
                        || (master.failover().forced() && master.node().health().down()));
        boolean gone = old.master == null && !(old.up && sentinel.world.reachBothWays(sentinel.host, old.host));
        boolean refused = master.failover().handover() == Failover.Handover.REFUSED;
        if (promoted != null && node(promoted).master == null && (seenDown || gone || refused)) {
            sentinel.world.writes.promoted(node(promoted), new BitSet());
        }
    }

    private static boolean mayBeTarget(Master master, Replica replica) {
        return master.failover().targets().isEmpty()
                || master.failover().targets().contains(replica.address());
    }

    /** A master that replies and offers FAILOVER must hand its writes over. */
    private void checkPlanned(Master master) {
        MonitoredServer old = master.node();
        boolean replies = old.link().connected()
                && nowMs - old.link().availableMs() < 1000
                && !old.health().down();
        if (master.failover().forced()
                && master.quorum() == null
                && replies
                && old.role() == Info.Role.MASTER
                && node(old.address()).handsOver) {
            boolean paused = master.failover().handover() == Failover.Handover.PAUSED;
            require(
                    paused || master.failover().handover() == Failover.Handover.ASKED,
                    "it bypassed a master that offers FAILOVER");
            if (paused) {
                toKeep.put(node(Objects.requireNonNull(master.failover().promoted())), pausedWrites);
            }
        }
    }

    SimNode namedMaster(String group) {
        return node(master(group).currentAddress());
    }

    /** Returns true if the group rightly has no master, for a reason that waiting does not remove. */
    boolean asksForOperator(String group) {
        String reasons = master(group).failover().blockedReasons();
        return reasons != null && reasons.matches(".*(too long|is empty|unrelated).*") && missingMaster(group) == null;
    }

    /** Returns why the group should have a master by now, or null if it has one or rightly has none. */
    @Nullable
    String missingMaster(String group) {
        Master master = master(group);
        SimNode named = namedMaster(group);
        if (named.up && named.master == null) {
            return null;
        }
        if (master.failover().blockedReasons() == null) {
            return sentinel.name() + " has neither a master of " + group + " nor a reason";
        }
        for (Replica replica : master.replicas()) {
            SimNode node = node(replica.address());
            boolean savesData = !node.hasWritesOf(named)
                    && loggedReasons.getOrDefault(group, "").contains(node.address + " ");
            if (node.up && redisAccepts(master, node.info()) && !savesData) {
                return "Redis would promote " + node.name() + ", but " + sentinel.name() + " does not: "
                        + loggedReasons.get(group);
            }
        }
        return null;
    }

    private void require(boolean holds, String otherwise) {
        sentinel.world.invariants.require(holds, sentinel, otherwise);
    }
}

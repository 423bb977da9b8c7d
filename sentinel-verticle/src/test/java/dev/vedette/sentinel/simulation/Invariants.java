package dev.vedette.sentinel.simulation;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Decision;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Failover;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Persisted;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The invariants that must hold after every step of every sentinel. */
final class Invariants {

    private static final long NEWS_MS = 5000;

    private record Election(String master, long epoch) {}

    private record Ballot(String voter, String master, long epoch) {}

    private record Said(String sentinel, String master) {}

    private final World world;
    private final Map<Ballot, String> votes = new HashMap<>();
    private final Map<Election, String> leaders = new HashMap<>();
    private final Map<Election, Address> configurations = new HashMap<>();
    private final Set<Election> decreed = new HashSet<>();
    private final Map<Said, Long> saidConfigEpoch = new HashMap<>();
    private final Map<String, Long> saidCurrentEpoch = new HashMap<>();
    private final Map<String, String> useless = new HashMap<>();
    int promotions;
    int complaints;
    int losses;
    int elections;

    Invariants(World world) {
        this.world = world;
    }

    void stepped(SimSentinel sentinel, State before, Event event, Decision decision) {
        State after = decision.state();
        if (event instanceof Event.Remove removed) {
            saidConfigEpoch.remove(new Said(sentinel.id, removed.name()));
        }
        epochsNeverFall(sentinel, before, after, event instanceof Event.HostMoved);
        sentinel.redisRules.observe(event, decision.effects());
        if (decision.effects().isEmpty()) {
            return;
        }
        savedFirst(sentinel, before, decision);
        for (Effect effect : decision.effects()) {
            check(sentinel, before, after, event, effect);
        }
    }

    private void epochsNeverFall(SimSentinel sentinel, State before, State after, boolean moved) {
        require(after.currentEpoch() >= before.currentEpoch(), sentinel, "its current epoch fell");
        for (Master master : after.masters()) {
            Master was = before.masters().get(master.name());
            if (was == null) {
                continue;
            }
            require(master.configEpoch() >= was.configEpoch(), sentinel, "its configuration epoch fell");
            require(master.vote().epoch() >= was.vote().epoch(), sentinel, "the epoch of its vote fell");
            if (!moved && !master.currentAddress().equals(was.currentAddress())) {
                require(
                        master.configEpoch() > was.configEpoch()
                                || (master.configEpoch() == was.configEpoch()
                                        && decreed.contains(new Election(master.name(), master.configEpoch()))),
                        sentinel,
                        "it replaced configuration " + was.configEpoch() + " (" + was.currentAddress() + ") by "
                                + master.configEpoch() + " (" + master.currentAddress() + ")");
            }
        }
    }

    private void savedFirst(SimSentinel sentinel, State before, Decision decision) {
        boolean saved = decision.effects().getFirst() instanceof Effect.Persist;
        if (!saved) {
            boolean changed = before.currentEpoch() != decision.state().currentEpoch();
            for (Master master : decision.state().masters()) {
                Master was = before.masters().get(master.name());
                changed |= was == null
                        || was.configEpoch() != master.configEpoch()
                        || was.vote().epoch() != master.vote().epoch()
                        || !was.currentAddress().equals(master.currentAddress())
                        || was.replicas().size() != master.replicas().size()
                        || was.sentinels().size() != master.sentinels().size();
            }
            require(!changed, sentinel, "it changed what must survive without saving it first");
        }
        if (saved) {
            require(
                    ((Effect.Persist) decision.effects().getFirst()).persisted().equals(Persisted.of(decision.state())),
                    sentinel,
                    "it saved something else than its state");
        }
    }

    private void check(SimSentinel sentinel, State before, State after, Event event, Effect effect) {
        if (effect instanceof Effect.CastBallot e) {
            vote(sentinel, e.master(), e.epoch(), e.leader());
        } else if (effect instanceof Effect.AnswerMasterDown e && event instanceof Event.MasterDownAsked asked) {
            String leader = e.leader();
            for (Master master : after.masters()) {
                if (leader != null && master.node().address().equals(asked.address())) {
                    vote(sentinel, master.name(), e.leaderEpoch(), leader);
                }
            }
        } else if (effect instanceof Effect.Report e && e.type().equals("+elected-leader")) {
            elected(sentinel, before, after);
        } else if (effect instanceof Effect.Report e && e.type().equals("+lost-data")) {
            lostData(sentinel, e.text().split(" ")[1]);
        } else if (effect instanceof Effect.SlaveOf e && e.master() == null) {
            promoted(sentinel, before, after, e.link().master(), e.link().address());
        } else if (effect instanceof Effect.Handover e) {
            promoted(sentinel, before, after, e.link().master(), e.replica());
        } else if (effect instanceof Effect.PublishHello e) {
            said(sentinel, e.hello());
        } else if (effect instanceof Effect.AnnounceSwitch e) {
            configured(sentinel, e.master(), e.epoch(), e.address());
        }
    }

    /** A sentinel may report lost data only if another node of the group had data within the propagation delay. */
    private void lostData(SimSentinel sentinel, String group) {
        Master watched = sentinel.state.masters().get(group);
        require(watched != null, sentinel, "it missed data in a group that it does not watch");
        Address master = watched == null ? null : watched.node().address();
        losses++;
        require(
                world.nodes.stream()
                        .anyMatch(node -> node.group.equals(group)
                                && !node.address.equals(master)
                                && ((node.up && node.data != 0) || node.heldDataMs >= world.now() - NEWS_MS)),
                sentinel,
                "it missed data in a group that has none");
    }

    private void promoted(SimSentinel sentinel, State before, State after, String name, Address replica) {
        Master was = before.masters().get(name);
        Master master = after.masters().get(name);
        require(was != null && master != null, sentinel, "it promoted in a group that it does not watch");
        if (was == null || master == null) {
            return;
        }
        if (replica.equals(was.node().address())) {
            require(
                    sentinel.id.equals(
                            leaders.get(new Election(name, was.failover().epoch()))),
                    sentinel,
                    "it restored the master without being the leader");
            return;
        }
        // After a planned failover, the new master gets a redundant promotion command, which may end the failover.
        boolean planned = (was.failover().handover() == Failover.Handover.ASKED
                        || was.failover().handover() == Failover.Handover.PAUSED)
                && replica.equals(was.failover().promoted())
                && master.currentAddress().equals(replica);
        Failover failover = planned ? was.failover() : master.failover();
        Election election = new Election(name, failover.epoch());
        require(
                failover.state() == Failover.State.WAIT_PROMOTION
                        && (sentinel.id.equals(leaders.get(election)) || decreed.contains(election)),
                sentinel,
                "it promoted without being the leader of epoch " + election.epoch());
        promotions += planned ? 0 : 1;
        // If the first promotion command was lost, it is repeated even if the node's disk error has become known since.
        boolean chosenBefore = was.failover().state() == Failover.State.WAIT_PROMOTION
                && replica.equals(was.failover().promoted());
        if (!planned && !chosenBefore) {
            helps(sentinel, master, replica);
        }
    }

    /**
     * A master that replies MISCONF is replaced by a node that also cannot save at most once, and never if that is
     * known beforehand. The count restarts when a disk of the group fills up or recovers.
     */
    private void helps(SimSentinel sentinel, Master master, Address replica) {
        SimNode chosen = world.nodeAt(replica);
        Replica known = master.replicas().get(replica);
        if (master.failover().forced()
                || !master.node().health().down()
                || master.node().link().pingError() != Event.Pong.MISCONF
                || chosen == null
                || known == null) {
            return;
        }
        complaints++;
        require(!known.node().persistence().failing(), sentinel, "it promoted a replica that cannot save either");
        if (chosen.diskFull) {
            // An attempt that was aborted before the switch may be repeated with the same replica.
            String failover = "from configuration " + master.configEpoch() + " to " + replica;
            String first = useless.putIfAbsent(master.name(), failover);
            require(first == null || first.equals(failover), sentinel, "it repeated a failover that had not helped");
        }
    }

    /** Notes that a disk of the group has filled up or recovered, so that a failover may help again. */
    void disksChanged(String group) {
        useless.remove(group);
    }

    /** Forgets the epochs and votes that the sentinel could not persist before it crashed. {@link #carriedOut} checks that it sent no such vote. */
    void forgets(SimSentinel sentinel) {
        votes.keySet()
                .removeIf(ballot ->
                        ballot.voter().equals(sentinel.id) && !isOnDisk(sentinel, ballot.master(), ballot.epoch()));
        saidCurrentEpoch.remove(sentinel.id);
        saidConfigEpoch.keySet().removeIf(said -> said.sentinel().equals(sentinel.id));
        useless.clear();
    }

    /** A sentinel must persist its vote before sending it. */
    void carriedOut(SimSentinel sentinel, Effect effect) {
        if (effect instanceof Effect.CastBallot e) {
            onDisk(sentinel, e.master(), e.epoch());
        } else if (effect instanceof Effect.AskMasterDown e && e.candidate() != null) {
            onDisk(sentinel, e.master(), e.epoch());
        } else if (effect instanceof Effect.AnswerMasterDown e && e.leader() != null) {
            require(
                    sentinel.disk().masters().stream().anyMatch(entry -> entry.leaderEpoch() >= e.leaderEpoch()),
                    sentinel,
                    "it sent a vote that is not on its disk");
        }
    }

    private void onDisk(SimSentinel sentinel, String master, long epoch) {
        require(isOnDisk(sentinel, master, epoch), sentinel, "it sent a vote that is not on its disk");
    }

    private static boolean isOnDisk(SimSentinel sentinel, String master, long epoch) {
        return sentinel.disk().masters().stream()
                .anyMatch(entry -> entry.name().equals(master) && entry.leaderEpoch() >= epoch);
    }

    private void vote(SimSentinel sentinel, String master, long epoch, String leader) {
        String earlier = votes.putIfAbsent(new Ballot(sentinel.id, master, epoch), leader);
        require(
                earlier == null || earlier.equals(leader),
                sentinel,
                "it voted twice in epoch " + epoch + ": for " + earlier + " and " + leader);
    }

    private void elected(SimSentinel sentinel, State before, State after) {
        for (Master master : after.masters()) {
            Master was = before.masters().get(master.name());
            Failover.State then =
                    was == null ? Failover.State.NONE : was.failover().state();
            boolean justNow = (then == Failover.State.NONE || then == Failover.State.WAIT_START)
                    && master.failover().state().compareTo(Failover.State.WAIT_START) > 0;
            if (!justNow) {
                continue;
            }
            Election election = new Election(master.name(), master.failover().epoch());
            int votesForIt = 1;
            for (KnownSentinel other : master.sentinels()) {
                if (other.votedEpoch() == election.epoch() && sentinel.id.equals(other.votedLeader())) {
                    votesForIt++;
                }
            }
            if (votesForIt < Math.max(master.majority(), master.settings().quorum())) {
                require(master.failover().forced(), sentinel, "it leads without a majority");
                decreed.add(election);
                continue;
            }
            String other = leaders.putIfAbsent(election, sentinel.id);
            require(
                    other == null || other.equals(sentinel.id),
                    sentinel,
                    "epoch " + election.epoch() + " has two leaders");
            elections++;
        }
    }

    private void said(SimSentinel sentinel, Hello hello) {
        long current = saidCurrentEpoch.merge(sentinel.id, hello.currentEpoch(), Math::max);
        require(hello.currentEpoch() >= current, sentinel, "it said a lower current epoch than before");
        long config = saidConfigEpoch.merge(new Said(sentinel.id, hello.master()), hello.configEpoch(), Math::max);
        require(hello.configEpoch() >= config, sentinel, "it said a lower configuration epoch than before");
        configured(sentinel, hello.master(), hello.configEpoch(), hello.masterAddress());
    }

    private void configured(SimSentinel sentinel, String master, long epoch, Address address) {
        Election election = new Election(master, epoch);
        if (epoch > 0 && !decreed.contains(election)) {
            Address earlier = configurations.putIfAbsent(election, address);
            require(
                    earlier == null || earlier.equals(address),
                    sentinel,
                    "configuration " + epoch + " is both " + earlier + " and " + address);
        }
    }

    void require(boolean holds, SimSentinel sentinel, String otherwise) {
        if (!holds) {
            throw new AssertionError(sentinel.name() + " at " + world.now() + " ms: " + otherwise);
        }
    }
}

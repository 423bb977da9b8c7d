package dev.vedette.controller.simulation;

import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/**
 * One Raft group as an ordered log. As in Ratis, a leader stays while a majority answers its heartbeats, but a commit also needs its own disk and
 * those of a majority. Proposals can be committed late, twice or never.
 */
@NullUnmarked
final class SimulatedRaft {
    static final long ELECTION_MS = 800;

    /** A request that is committed once its sender reaches a leader. Without a sender, it is in a log already. */
    private record Pending(SimulatedLog sender, long sentMs, Runnable commit) {}

    final Founding founding;
    final List<ClusterMap> maps = new ArrayList<>();
    List<Voter> voters;
    SimulatedLog leader;

    private final World world;
    private final List<Pending> pending = new ArrayList<>();
    private final Map<String, Long> repliedMs = new HashMap<>();
    private long term;
    private long ledMs;

    SimulatedRaft(World world, Founding founding) {
        this.world = world;
        this.founding = founding;
        voters = Voter.of(founding);
        maps.add(founding.map());
        ledMs = world.nowMs - ELECTION_MS;
        world.ledger.committed(founding.map(), null);
        world.after(20, this::tick);
    }

    void submit(SimulatedLog sender, Runnable commit) {
        pending.add(new Pending(sender, world.nowMs, commit));
        world.after(world.latencyMs() + 2, this::advance);
    }

    Verdict apply(MapChange change) {
        Outcome outcome = MapRules.apply(maps.getLast(), change);
        if (outcome.map().version() != maps.getLast().version()) {
            maps.add(outcome.map());
            world.log("commit " + outcome.map().version() + ": "
                    + change.getClass().getSimpleName());
            world.ledger.committed(outcome.map(), change);
        }
        return new Verdict(outcome.map().version(), outcome.refusal());
    }

    void setVoters(List<Voter> changed) {
        voters = changed;
        voters.forEach(voter -> repliedMs.putIfAbsent(voter.id(), world.nowMs));
        apply(new MapChange.SetVoters(
                voters.stream().map(Voter::address).sorted().toList()));
    }

    /** Returns the running member with this voter's id, whether or not it has joined. */
    SimulatedLog find(Voter voter) {
        Machine machine = world.at(voter.address());
        return machine.isUp() && machine.process.log.isActive() && voter.id().equals(machine.volume.voterId)
                ? machine.process.log
                : null;
    }

    private boolean hasMajority(SimulatedLog head, boolean withDisks) {
        int count = 0;
        boolean included = false;
        for (Voter voter : voters) {
            SimulatedLog member = find(voter);
            if (head != null
                    && member != null
                    && equals(member.raft())
                    && member.talksWith(head)
                    && (!withDisks || member.canWrite())) {
                count++;
                included |= member.equals(head);
            }
        }
        return included && 2 * count > voters.size();
    }

    private void tick() {
        world.after(200, this::tick);
        advance();
    }

    private void advance() {
        if (!hasMajority(leader, false) && world.nowMs - ledMs >= ELECTION_MS) {
            elect();
        }
        pending.removeIf(request -> request.sentMs + SimulatedLog.TIMEOUT_MS < world.nowMs);
        for (Pending request : List.copyOf(pending)) {
            if (hasMajority(leader, true)
                    && isFsynced(request)
                    && (request.sender == null || request.sender.talksWith(leader))) {
                pending.remove(request);
                request.commit.run();
            }
        }
        boolean led = hasMajority(leader, false);
        ledMs = led ? world.nowMs : ledMs;
        Map<String, Long> unresponsive = new HashMap<>();
        for (Voter voter : led ? voters : List.<Voter>of()) {
            SimulatedLog member = find(voter);
            if (member != null && member.talksWith(leader) && member.enter(this) == null) {
                repliedMs.put(voter.id(), world.nowMs);
            } else if (world.nowMs - repliedMs.get(voter.id()) > ELECTION_MS) {
                unresponsive.put(voter.id(), world.nowMs - repliedMs.get(voter.id()));
            }
        }
        for (Machine machine : world.machines) {
            SimulatedLog member = machine.isRunning() ? machine.process.log : null;
            if (member != null && equals(member.raft())) {
                member.heartbeat(
                        led && member.isActive() && member.talksWith(leader) ? leader : null, term, unresponsive);
            }
        }
    }

    private boolean isFsynced(Pending request) {
        return world.nowMs - request.sentMs
                >= world.at(leader.identity().voter().address()).fsyncMs;
    }

    private void elect() {
        List<SimulatedLog> able = voters.stream()
                .map(this::find)
                .filter(member -> hasMajority(member, true))
                .toList();
        lead(able.isEmpty() ? null : world.any(able));
    }

    /** Elects this voter without a timeout, unless the term has ended or it lacks a majority. */
    void elect(SimulatedLog candidate, long formerTerm) {
        world.after(world.latencyMs(), () -> {
            if (term == formerTerm && hasMajority(candidate, true)) {
                lead(candidate);
                advance();
            }
        });
    }

    private void lead(SimulatedLog elected) {
        leader = elected;
        if (leader != null) {
            term++;
            repliedMs.clear();
            setVoters(voters);
        }
    }
}

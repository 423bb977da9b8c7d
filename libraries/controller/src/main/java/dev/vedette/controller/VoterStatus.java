package dev.vedette.controller;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's view of its group.
 *
 * @param leader null during an election, and while no majority is reachable
 * @param voters the group's newest membership; empty until a new voter has received it
 * @param unresponsive on the leader, the milliseconds since the last reply of each voter that has missed several
 *     heartbeats, by voter id
 * @param error the cause and the remedy if the role is {@link Role#FAILED}
 */
public record VoterStatus(
        Role role,
        @Nullable Voter leader,
        long term,
        List<Voter> voters,
        Map<String, Long> unresponsive,
        @Nullable String error) {

    /** The part that a member plays. */
    public enum Role {
        /** Belongs to no group. */
        SPARE,
        /** A follower, a candidate, or a new leader that has not yet applied the whole log. */
        FOLLOWER,
        /** Leads the group, and its map includes every change committed before its election. */
        LEADER,
        /** Cannot use its files, and does not vote. */
        FAILED
    }

    public static VoterStatus inactive(@Nullable String error) {
        return new VoterStatus(error == null ? Role.SPARE : Role.FAILED, null, 0, List.of(), Map.of(), error);
    }

    public boolean hasVoter(String id) {
        return voters.stream().anyMatch(voter -> voter.id().equals(id));
    }

    public List<String> addresses() {
        return voters.stream().map(Voter::address).sorted().toList();
    }

    /** Compares everything except the durations, which change constantly. */
    public boolean sameAs(VoterStatus other) {
        return unresponsive.keySet().equals(other.unresponsive.keySet())
                && other.equals(new VoterStatus(role, leader, term, voters, other.unresponsive, error));
    }
}

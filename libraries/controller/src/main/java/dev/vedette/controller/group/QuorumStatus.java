package dev.vedette.controller.group;

import java.util.List;

/**
 * The state of one master's Raft group, as this sentinel sees it.
 *
 * @param state off, founding, joining, observing, ok, degraded, blocked, no-majority or error
 * @param role leader, follower or none
 * @param leader the Raft leader's address, or empty
 * @param majority true if the group has a leader, and so can change the map
 * @param peersOnBus the number of other sentinels that reply on the event bus
 * @param advice what an operator should do, or empty
 * @param unreachableServers the servers in the map that do not reply to this sentinel
 * @param zoneWarning the availability zones whose loss would stop the group, with remedies, or empty
 */
public record QuorumStatus(
        String state,
        String role,
        String leader,
        List<String> voters,
        List<String> unreachableVoters,
        boolean majority,
        long peersOnBus,
        String clusterId,
        long mapVersion,
        long epoch,
        String writeQuorum,
        String master,
        List<String> inSync,
        int minInSync,
        int featureLevel,
        String advice,
        List<String> unreachableServers,
        String zoneWarning) {

    /** The status of a master that does not use quorum mode. */
    public static final QuorumStatus OFF = withoutMap("off", "");

    static QuorumStatus withoutMap(String state, String advice) {
        return new QuorumStatus(
                state, "none", "", List.of(), List.of(), false, 0, "", 0, 0, "off", "", List.of(), 0, 0, advice,
                List.of(), "");
    }

    public boolean isOff() {
        return state.equals(OFF.state);
    }

    /** Returns whether this sentinel should vote, but does not. A group with all its voters needs no more. */
    public boolean awaitsVote() {
        return role.equals("none") && !isOff() && !state.equals("observing");
    }

    public int reachableVoters() {
        return voters.size() - unreachableVoters.size();
    }
}

package dev.vedette.topology;

import java.util.List;
import java.util.Map;

/**
 * A group's part in a pair of an active group and its standby. Each change of the active group starts a new term, and the higher term wins.
 *
 * @param since the term in which the group last became a standby
 * @param peerId the other group's ID. Empty until a new standby has reached it, and without another group
 * @param peers the {@code host:port} of the other group's sentinels
 * @param origin after a planned switch, the positions from which the former active group follows this one
 */
public record Site(
        long term, boolean standby, long since, String peerId, List<String> peers, List<StandbyPosition> origin) {
    /** An active group that has never had a standby. */
    public static final Site ALONE = new Site(0, false, 0, "", List.of(), List.of());

    /** The founders' flag, whose value lists the {@link #peers}. */
    public static final String STANDBY_OF = "standby-of";

    public Site {
        peers = List.copyOf(peers);
        origin = List.copyOf(origin);
    }

    static Site founded(Map<String, String> fixed) {
        String peers = fixed.get(STANDBY_OF);
        return peers == null ? ALONE : new Site(0, true, 0, "", List.of(peers.split(",", -1)), List.of());
    }

    public boolean hasPeer() {
        return !peers.isEmpty();
    }

    /** Names the time for which the group with this ID is, or last was, a standby. Its own writes make positions of another period invalid. */
    public String period(String groupId) {
        return groupId + "/" + since;
    }

    public Site withPeer(String id, List<String> addresses) {
        return new Site(term, standby, since, id, addresses, id.equals(peerId) ? origin : List.of());
    }

    public Site asStandby(long newTerm) {
        return new Site(newTerm, true, standby ? since : newTerm, peerId, peers, origin);
    }

    public Site asActive(long newTerm, List<StandbyPosition> start) {
        return new Site(newTerm, false, since, peerId, peers, start);
    }
}

package dev.vedette.consensus;

import dev.vedette.topology.Founding;
import java.util.List;

/**
 * A member that votes, or that can be added as a voter.
 *
 * @param id random, and valid only together with the member's Raft files
 * @param address where the {@link Carrier} reaches the member, such as {@code host:port}
 */
public record Voter(String id, String address) {

    static List<Voter> of(Founding founding) {
        return founding.voters().entrySet().stream()
                .map(voter -> new Voter(voter.getKey(), voter.getValue()))
                .toList();
    }
}

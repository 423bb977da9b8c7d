package dev.vedette.controller;

import dev.vedette.topology.Founding;
import java.util.List;

/**
 * A member that votes, or that can be added as a voter.
 *
 * @param id random, and valid only together with the member's Raft files
 * @param address the member's {@code host:port}
 */
public record Voter(String id, String address) {

    public static List<Voter> of(Founding founding) {
        return founding.voters().entrySet().stream()
                .map(voter -> new Voter(voter.getKey(), voter.getValue()))
                .toList();
    }
}

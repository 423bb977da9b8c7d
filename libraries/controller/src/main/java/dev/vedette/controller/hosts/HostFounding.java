package dev.vedette.controller.hosts;

import dev.vedette.controller.group.MembershipRules;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.placement.Planner;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Group;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Founds the Raft group of a sharded group. Only the first founder proposes, and only while no founder knows of another founding or a map.
 * Each host supports one founding, so two cannot both have a majority.
 */
record HostFounding(Host.Settings settings, PeerStatus self, List<PeerStatus> peers) {
    /** Returns the founding to support: a peer's that names this voter, or else a new one if it is this host's turn. */
    @Nullable
    Founding toAccept(Group group, Supplier<String> newId) {
        for (PeerStatus peer : peers) {
            Founding offered = peer.accepted();
            if (offered != null
                    && offered.voters().containsKey(self.voterId())
                    && offered.map().mayBelongTo(group.id())) {
                return offered;
            }
        }
        List<PeerStatus> founders = Stream.concat(Stream.of(self), peers.stream())
                .filter(status -> settings.founders().contains(status.address()))
                .sorted(Comparator.comparing(PeerStatus::address))
                .toList();
        boolean due = settings.mayFound()
                && self.address().equals(settings.founders().getFirst())
                && founders.size() == settings.founders().size()
                && founders.stream().allMatch(HostFounding::isBlank)
                && peers.stream().allMatch(peer -> peer.follows().isEmpty());
        return due ? propose(group, founders, newId) : null;
    }

    private static boolean isBlank(PeerStatus status) {
        return status.member() != null
                && !status.voterId().isEmpty()
                && status.votesIn().isEmpty()
                && status.accepted() == null;
    }

    private Founding propose(Group group, List<PeerStatus> founders, Supplier<String> newId) {
        Map<String, Group.Member> members = founders.stream()
                .collect(Collectors.toMap(
                        PeerStatus::runId,
                        status -> Objects.requireNonNull(status.member()).member()));
        Map<String, String> voters = founders.stream()
                .limit(MembershipRules.MAX_VOTERS)
                .collect(Collectors.toMap(PeerStatus::voterId, PeerStatus::address));
        return new Founding(voters, Planner.firstMap(group.withMembers(members), settings.ports(), newId));
    }
}

package dev.vedette.controller.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Mode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MembershipRulesTest {

    private final PeerStatus self = Groups.sentinel("a", "x", "x");
    private final PeerStatus spare = Groups.sentinel("n", "", "x");
    private final String added = "n:26379";

    private static List<Voter> voters(String... names) {
        return Stream.of(names)
                .map(name -> new Voter("voter-" + name, name + ":26379"))
                .toList();
    }

    @Test
    void addsSentinelsUpToFive() {
        assertEquals(new Mode.VoterChange(added, null), next("x", voters("a", "b", "c"), self, List.of(spare)));
        assertNull(next("x", voters("a", "b", "c", "d", "e"), self, List.of(spare)));
    }

    @Test
    void replacesTheVoterWhoseAddressWasTaken() {
        List<Voter> voters = List.of(new Voter("voter-a", "a:26379"), new Voter("lost", "n:26379"));
        assertEquals(new Mode.VoterChange(added, voters.getLast()), next("x", voters, self, List.of(spare)));
    }

    @Test
    void keepsAVoterThatHasOnlyMoved() {
        List<Voter> voters = List.of(new Voter("voter-a", "a:26379"), new Voter("voter-b", "n:26379"));
        assertEquals(
                new Mode.VoterChange(added, null),
                next("x", voters, self, List.of(spare, Groups.sentinel("b", "x", "x"))));
    }

    @Test
    void ignoresSentinelsOfOtherGroups() {
        assertNull(
                next("x", voters("a"), self, List.of(Groups.sentinel("n", "", "y"), Groups.sentinel("o", "y", "x"))));
    }

    private static Mode.@Nullable VoterChange next(
            String clusterId, List<Voter> voters, PeerStatus self, List<PeerStatus> peers) {
        return MembershipRules.next(clusterId, voters, self, peers, Set.of());
    }
}

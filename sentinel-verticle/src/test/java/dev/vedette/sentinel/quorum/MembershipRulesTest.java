package dev.vedette.sentinel.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.consensus.Voter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MembershipRulesTest {

    private final PeerStatus self = Groups.sentinel("a", "x", "x");
    private final PeerStatus spare = Groups.sentinel("n", "", "x");
    private final Voter added = new Voter("voter-n", "n:26379");

    private static List<Voter> voters(String... names) {
        return Stream.of(names)
                .map(name -> new Voter("voter-" + name, name + ":26379"))
                .toList();
    }

    @Test
    void addsSentinelsUpToFive() {
        assertEquals(
                new MembershipRules.Change(added, null),
                MembershipRules.next("x", voters("a", "b", "c"), self, List.of(spare)));
        assertNull(MembershipRules.next("x", voters("a", "b", "c", "d", "e"), self, List.of(spare)));
    }

    @Test
    void replacesTheVoterWhoseAddressWasTaken() {
        List<Voter> voters = List.of(new Voter("voter-a", "a:26379"), new Voter("lost", "n:26379"));
        assertEquals(
                new MembershipRules.Change(added, "lost"), MembershipRules.next("x", voters, self, List.of(spare)));
    }

    @Test
    void keepsAVoterThatHasOnlyMoved() {
        List<Voter> voters = List.of(new Voter("voter-a", "a:26379"), new Voter("voter-b", "n:26379"));
        assertEquals(
                new MembershipRules.Change(added, null),
                MembershipRules.next("x", voters, self, List.of(spare, Groups.sentinel("b", "x", "x"))));
    }

    @Test
    void ignoresSentinelsOfOtherGroups() {
        assertNull(MembershipRules.next(
                "x", voters("a"), self, List.of(Groups.sentinel("n", "", "y"), Groups.sentinel("o", "y", "x"))));
    }
}

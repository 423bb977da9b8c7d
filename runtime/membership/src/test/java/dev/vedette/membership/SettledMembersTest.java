package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SettledMembersTest {
    private final SettledMembers settled = new SettledMembers(3);

    private String rounds(int count, Set<String> members, boolean healthy) {
        StringBuilder due = new StringBuilder();
        for (int i = 0; i < count; i++) {
            due.append(settled.skipsRound(members, healthy) ? '.' : 'x');
        }
        return due.toString();
    }

    @Test
    void skipsRoundsOnlyWhileTheMembersAreHealthyAndUnchanged() {
        assertEquals("xxxx..x..x.", rounds(11, Set.of("a", "b"), true));
        assertEquals("xxxx.", rounds(5, Set.of("a"), true));
        assertEquals("xxxxxx", rounds(6, Set.of("a"), false));
    }
}

package dev.vedette.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovalRulesTest {

    /** Each host is the first letter of its server's state, with "!" if it is down and "?" if it does not vote. The first one leaves. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            P M P P      | 2 |
            B! M P P     | 2 |
            M C C P      | 2 |
            N M P P      | 2 |
            B! B! M P P  | 3 |
            P M P N      | 0 |
            P M P        | 2 | three hosts
            B! M P       | 2 | three hosts
            P M P N      | 2 | 3 of them with data
            P M N N      | 0 | 2 of them with data
            P M P B!     | 2 | already without h3
            B! M B! B?   | 2 | no majority
            P M P? P?    | 2 | no majority
            P M P B      | 2 | Only 2
            P M P P      | 4 | Only 3
            P M B N      | 0 | Only 1
            M! P P P     | 2 | Wait for the failover
            M C C C      | 2 | no replica can be promoted
            """)
    void refusesOnlyUnsafeRemovals(String hosts, int minInSync, @Nullable String reason) {
        List<RemovalRules.Member> members = members(hosts);
        String refusal = new RemovalRules(members, minInSync).refusal("h0");
        assertTrue(
                reason == null ? refusal == null : refusal != null && refusal.contains(reason),
                String.valueOf(refusal));
    }

    @ParameterizedTest
    @CsvSource({"M P B N, true", "B M P P, true", "B! M P P, false", "M P C N, false"})
    void waitsOnlyForServersThatCanCatchUp(String hosts, boolean waits) {
        assertEquals(waits, new RemovalRules(members(hosts), 0).hasRunningServerBehind());
    }

    private static List<RemovalRules.Member> members(String hosts) {
        List<RemovalRules.Member> members = new ArrayList<>();
        for (String host : hosts.split(" +", -1)) {
            RemovalRules.Server server = Stream.of(RemovalRules.Server.values())
                    .filter(each -> each.name().charAt(0) == host.charAt(0))
                    .findAny()
                    .orElseThrow();
            members.add(
                    new RemovalRules.Member("h" + members.size(), !host.contains("!"), !host.contains("?"), server));
        }
        return members;
    }
}

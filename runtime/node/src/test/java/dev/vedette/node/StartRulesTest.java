package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The rules for nodes that start beside an existing group. {@link FirstStartTest} covers the founding. */
class StartRulesTest {

    private static GroupView view(boolean writeQuorum, String clusterId) {
        return new GroupView(
                Endpoint.of("10.0.0.9", 1),
                1,
                List.of(),
                writeQuorum,
                2,
                Map.of("id", Endpoint.of("10.0.0.9", 2)),
                clusterId);
    }

    private static PeerReport node(String host, @Nullable GroupView group, String... secrets) {
        PeerReport.Shared shared = new PeerReport.Shared(List.of(secrets), GroupSettings.NONE);
        return new PeerReport(
                host, "--peers " + host + " --port 1", false, host, "", DataSummary.EMPTY, true, group, shared);
    }

    private static StartRules rules(List<String> absent, PeerReport... present) {
        return new StartRules(1, present[0], List.of(present), absent);
    }

    @Test
    void aMapOverridesAStaleRecordOfTheMode() {
        assertTrue(rules(List.of("c"), node("a", view(false, "")), node("b", view(true, "id")))
                .writeQuorum());
        assertTrue(rules(List.of("b", "c"), node("a", view(false, "id"))).writeQuorum());
    }

    @Test
    void aLostRecordDoesNotTurnQuorumModeOn() {
        assertFalse(rules(List.of("c"), node("a", view(true, "")), node("b", view(false, "")))
                .writeQuorum());
        assertTrue(rules(List.of("b", "c"), node("a", view(true, ""))).next() instanceof StartRules.Wait);
    }

    @Test
    void aNodeJoinsOnlyOneGroupAndOnlyWithItsSecret() {
        PeerReport member = node("10.0.0.1", view(true, "one"), "old", "new");
        assertTrue(rules(List.of(), node("10.0.0.4", null, "new"), member).next() instanceof StartRules.Join);
        assertConflict("cluster-secret-file", node("10.0.0.4", null, "other"), member);
        assertConflict("cluster-secret-file", node("10.0.0.4", null), member);
        assertConflict(
                "different groups", node("10.0.0.4", null, "new"), member, node("10.0.0.2", view(true, "two"), "new"));
        assertConflict("resolves no names", node("fourth", null, "new"), member);
    }

    private static void assertConflict(String text, PeerReport... present) {
        StartRules.Step step = rules(List.of(), present).next();
        assertTrue(step instanceof StartRules.Conflict(String message) && message.contains(text), step::toString);
    }
}

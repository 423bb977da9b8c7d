package dev.vedette.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.group.GroupView;
import dev.vedette.topology.Group;
import dev.vedette.topology.WriteQuorum;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The rules for nodes that start beside an existing group. {@link FirstStartTest} covers the founding. */
class StartRulesTest {
    private static final Group.Member OWN = new Group.Member("10.0.0.4:2", "10.0.0.4:1");

    private static GroupView view(Group group, String clusterId) {
        boolean hasMap = !clusterId.isEmpty();
        return new GroupView(
                group,
                hasMap && !group.id().isEmpty(),
                clusterId,
                hasMap ? 5 : 0,
                hasMap ? WriteQuorum.MAJORITY : null,
                "10.0.0.9:1",
                1,
                2,
                List.of());
    }

    private static Hello node(
            String host, @Nullable GroupView view, Map<String, String> durability, String... secrets) {
        Hello.Configuration configuration = new Hello.Configuration(
                new Group.Member(host + ":2", host + ":1"),
                List.of("10.0.0.1", "10.0.0.2", "10.0.0.4"),
                "--port 1",
                List.of(secrets),
                durability);
        return new Hello(
                configuration, "id-" + host, host, "", DataSummary.EMPTY, true, view, view != null && view.hasMap());
    }

    private static Hello node(String host, @Nullable GroupView view, String... secrets) {
        return node(host, view, Map.of(), secrets);
    }

    private static StartRules.Step next(List<String> absent, Hello... present) {
        return new StartRules(present[0], List.of(present), absent).next();
    }

    private static void assertConflict(String text, Hello... present) {
        StartRules.Step step = next(List.of(), present);
        assertTrue(step instanceof StartRules.Conflict(String message) && message.contains(text), step::toString);
    }

    @Test
    void aMapOverridesAStaleRecordOfTheMode() {
        Hello stale = node("a", view(Group.NONE, ""), Map.of("write-quorum", "off"));
        assertEquals(
                new StartRules.Serve("10.0.0.9:1", WriteQuorum.MAJORITY),
                next(List.of("c"), stale, node("b", view(Group.NONE, "id"))));
    }

    @Test
    void aLostRecordDoesNotTurnQuorumModeOn() {
        Hello forgetful = node("a", view(Group.NONE, ""));
        Hello asynchronous = node("b", view(Group.NONE, ""), Map.of("write-quorum", "off"));
        assertEquals(new StartRules.Serve("10.0.0.9:1", WriteQuorum.OFF), next(List.of("c"), forgetful, asynchronous));
        assertInstanceOf(StartRules.Wait.class, next(List.of("b", "c"), forgetful));
    }

    @Test
    void aNodeJoinsOnlyOneGroupAndOnlyWithItsSecret() {
        Hello member = node("10.0.0.1", view(Group.founded("one", Map.of()), "x"), "old", "new");
        assertInstanceOf(StartRules.Join.class, next(List.of(), node("10.0.0.4", null, "new"), member));
        assertConflict("cluster-secret-file", node("10.0.0.4", null, "other"), member);
        assertConflict("cluster-secret-file", node("10.0.0.4", null), member);
        assertConflict(
                "different groups",
                node("10.0.0.4", null, "new"),
                member,
                node("10.0.0.2", view(Group.founded("two", Map.of()), "y"), "new"));
        assertConflict("resolves no names", node("fourth", null, "new"), member);
    }

    @Test
    void foundersNeedOneSecretAndOneDurability() {
        Hello first = node("10.0.0.1", null, "secret");
        Hello second = node("10.0.0.2", null, "secret");
        assertConflict("differs from that of 10.0.0.4", first, second, node("10.0.0.4", null, "other"));
        assertConflict(
                "10.0.0.4 has '--appendfsync no'",
                first,
                second,
                node("10.0.0.4", null, Map.of("appendfsync", "no"), "secret"));
    }

    @Test
    void shardsAreChosenAtTheFoundingAndByAllFounders() {
        Map<String, String> three = Map.of("shards", "3");
        assertConflict(
                "--shards differ",
                node("10.0.0.1", null, three),
                node("10.0.0.2", null, three),
                node("10.0.0.4", null));
        Map<String, String> lossy = Map.of("shards", "3", "write-quorum", "off");
        assertConflict(
                "always 'majority'",
                node("10.0.0.1", null, lossy),
                node("10.0.0.2", null, lossy),
                node("10.0.0.4", null, lossy));
        Map<String, String> many = Map.of("shards", "33");
        assertConflict("32", node("10.0.0.1", null, many), node("10.0.0.2", null, many), node("10.0.0.4", null, many));
        assertConflict("is not sharded", node("10.0.0.4", null, three), node("10.0.0.1", view(Group.NONE, "x")));

        Hello sharded = node("10.0.0.1", view(Group.founded("one", three), "x"), three);
        assertEquals(three, ((StartRules.Join) next(List.of(), node("10.0.0.4", null), sharded)).durability());
    }

    @Test
    void aNewMemberTakesTheGroupsDurabilityWhateverItsFlags() {
        Hello member = node("10.0.0.1", view(Group.NONE, "x"), Map.of("appendfsync", "always"));
        StartRules.Step step = next(List.of(), node("10.0.0.4", null, Map.of("appendfsync", "no")), member);
        assertEquals(Map.of("appendfsync", "always"), ((StartRules.Join) step).durability());
    }

    @Test
    void aServerStartsOnlyAsAMemberOfItsOwnGroup() {
        Group empty = Group.founded("one", Map.of());
        Group admitted = empty.withMembers(Map.of("id-10.0.0.4", OWN));
        Group removed = new Group("one", 1, Map.of(), admitted.members(), Map.of(), Group.Settings.NONE, List.of());
        Hello self = node("10.0.0.4", view(admitted, "x"));
        Hello foreign = node("10.0.0.1", view(Group.founded("two", Map.of()), "y"));
        assertInstanceOf(StartRules.Wait.class, next(List.of(), node("10.0.0.4", view(empty, "x"))));
        assertInstanceOf(StartRules.Serve.class, next(List.of("10.0.0.2"), self, foreign));
        assertConflict("belong to another group", self, foreign);
        assertConflict("has been removed", self, node("10.0.0.1", view(removed, "x")));
    }

    @Test
    void aDirectoryStartsOnlyOnItsHostAndWithItsGroupsPeers() {
        Group group =
                Group.founded("one", Map.of()).withMembers(Map.of("a", OWN, "b", new Group.Member("10.0.0.7:2", null)));
        DirectoryOwner owner =
                new DirectoryOwner("one", "10.0.0.4", List.of("10.0.0.1", "10.0.0.4"), Map.of(), true, false);
        Function<List<String>, String> refusal = peers ->
                String.valueOf(owner.refusal(new Hello.Configuration(OWN, peers, "", List.of(), Map.of()), group));
        assertEquals("null", refusal.apply(List.of("10.0.0.1", "10.0.0.4")));
        assertEquals("null", refusal.apply(List.of("10.0.0.4", "10.0.0.7")));
        assertTrue(refusal.apply(List.of("10.0.0.4", "10.9.0.1")).contains("lists no other host of that group"));
        assertTrue(String.valueOf(owner.refusal(node("10.0.0.2", null).configuration(), group))
                .contains("'vedette group remove 10.0.0.4'"));
        assertTrue(String.valueOf(owner.refusal(node("10.0.0.4", null).configuration(), Group.founded("two", Map.of())))
                .contains("the map of group two"));
    }
}

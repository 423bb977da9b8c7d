package dev.vedette.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Layout;
import dev.vedette.topology.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The plans of {@code create}, {@code reconcile} and {@code shrink} for servers in three zones. */
class SpreadingTest {
    private static final int SEEDS = 500;

    /** Returns servers on hosts of their own, in random order. */
    private static ServerZones servers(int count, Random random) {
        List<String> names = new ArrayList<>(
                IntStream.range(0, count).mapToObj(i -> "z" + i % 3).toList());
        Collections.shuffle(names, random);
        Map<Endpoint, String> zones = new LinkedHashMap<>();
        names.forEach(zone -> zones.put(Endpoint.of("h" + zones.size(), 1), zone));
        return new ServerZones(zones);
    }

    private static Member member(Endpoint node, Endpoint master, SlotSet slots) {
        boolean leads = node.equals(master);
        return new Member(
                node.host(),
                node,
                2,
                Set.of(leads ? "master" : "slave"),
                master.host(),
                1,
                leads ? slots : SlotSet.EMPTY,
                SlotSet.EMPTY);
    }

    private static void assertShape(List<Endpoint> servers, int replicas, List<Placement.Group> shards, int seed) {
        String context = "seed " + seed + ": " + shards;
        List<Endpoint> placed =
                shards.stream().flatMap(shard -> shard.nodes().stream()).toList();
        assertEquals(servers.size(), placed.size(), context);
        assertEquals(Set.copyOf(servers), Set.copyOf(placed), context);
        assertEquals(servers.size() / (replicas + 1), shards.size(), context);
        assertTrue(shards.stream().allMatch(shard -> shard.replicas().size() >= replicas), context);
    }

    @Test
    void noZoneHasMoreThanItsShareOfANewShard() throws ToolException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int size = random.nextInt(1, 6);
            ServerZones zones = servers(size * random.nextInt(1, 8), random);
            List<Endpoint> servers = List.copyOf(zones.byAddress().keySet());
            List<Member> lone = servers.stream()
                    .map(server -> member(server, server, SlotSet.EMPTY))
                    .toList();
            for (List<Placement.Group> plan : List.of(
                    Placement.of(servers, size - 1, Endpoint::host, zones), Completion.plan(lone, size - 1, zones))) {
                assertShape(servers, size - 1, plan, seed);
                for (Placement.Group shard : plan) {
                    assertTrue(
                            shard.nodes().stream()
                                    .allMatch(node -> zones.neighbors(node, shard.nodes()) < Math.ceilDiv(size, 3)),
                            "seed " + seed + ": " + plan);
                }
            }
        }
    }

    @Test
    void anySubsetOfTheNodesFormsWholeShardsAndMastersKeepTheirRoles() throws ToolException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int size = random.nextInt(1, 6);
            int count = random.nextInt(1, 8);
            ServerZones zones = servers(size * count, random);
            List<Endpoint> servers = List.copyOf(zones.byAddress().keySet());
            Layout layout = new Layout(Placement.of(servers, size - 1, Endpoint::host, zones).stream()
                    .flatMap(shard -> shard.nodes().stream().map(node -> member(node, shard.master(), shard.slots())))
                    .toList());
            int replicas = random.nextInt(size);
            List<Endpoint> staying = servers.subList(0, (replicas + 1) * random.nextInt(1, count + 1));

            ShrinkPlan plan = ShrinkPlan.of(layout, staying, replicas, zones);

            assertShape(staying, replicas, plan.shards(), seed);
            assertEquals(plan.shards().size() == count, plan.shares().isEmpty(), "seed " + seed);
            for (Map.Entry<Member, Placement.Group> shard : plan.kept().entrySet()) {
                Endpoint master = shard.getKey().address();
                assertEquals(staying.contains(master), shard.getValue().master().equals(master), "seed " + seed);
            }
        }
    }
}

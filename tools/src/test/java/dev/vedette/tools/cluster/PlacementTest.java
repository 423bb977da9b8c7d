package dev.vedette.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.servers.BackupManifest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {
    private static final ServerZones NO_ZONES = new ServerZones(Map.of());

    private static List<Endpoint> nodes(int... perHost) {
        List<Endpoint> nodes = new ArrayList<>();
        for (int host = 0; host < perHost.length; host++) {
            for (int i = 0; i < perHost[host]; i++) {
                nodes.add(Endpoint.of("h" + host, 7000 + i));
            }
        }
        return nodes;
    }

    @Test
    void threeShardsGetTheRangesOfRedisCli() {
        assertEquals(
                List.of("0-5460", "5461-10922", "10923-16383"),
                Placement.of(nodes(6), 1, Endpoint::host, NO_ZONES).stream()
                        .map(group -> group.slots().toString())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 1", "3, 3, 2", "4, 2, 1", "5, 2, 1", "5, 3, 2", "3, 4, 1", "2, 4, 1"})
    void equalHostsGetEqualNumbersOfMasters(int hosts, int perHost, int replicas) {
        int[] sizes = new int[hosts];
        Arrays.fill(sizes, perHost);
        List<Placement.Group> groups = Placement.of(nodes(sizes), replicas, Endpoint::host, NO_ZONES);
        Map<String, Long> masters = groups.stream()
                .collect(Collectors.groupingBy(group -> group.master().host(), Collectors.counting()));
        assertEquals(Set.of((long) groups.size() / hosts), Set.copyOf(masters.values()));
    }

    @Test
    void aShardSharesAHostOnlyIfThatCannotBeAvoided() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<Endpoint> nodes =
                    nodes(random.ints(1 + random.nextInt(6), 1, 6).toArray());
            Collections.shuffle(nodes, random);
            int replicas = random.nextInt(Math.min(3, nodes.size()));
            List<Placement.Group> groups = Placement.of(nodes, replicas, Endpoint::host, NO_ZONES);

            String context = "seed " + seed + ": " + groups;
            List<Endpoint> placed =
                    groups.stream().flatMap(group -> group.nodes().stream()).toList();
            assertEquals(nodes.size(), placed.size(), context);
            assertEquals(Set.copyOf(nodes), Set.copyOf(placed), context);
            assertEquals(nodes.size() / (replicas + 1), groups.size(), context);
            assertTrue(
                    BackupManifest.partition(
                            groups.stream().map(Placement.Group::slots).toList()),
                    context);
            for (Placement.Group group : groups) {
                assertTrue(group.replicas().size() >= replicas, context);
                for (Endpoint node : group.nodes()) {
                    assertTrue(
                            onHost(group.nodes(), node) <= Math.ceilDiv(onHost(nodes, node), groups.size()), context);
                }
            }
        }
    }

    private static long onHost(List<Endpoint> nodes, Endpoint of) {
        return nodes.stream().filter(node -> node.host().equals(of.host())).count();
    }
}

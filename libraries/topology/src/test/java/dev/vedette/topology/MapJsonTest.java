package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MapJsonTest {

    private static final Leader LEADER = new Leader("n\"ö", "s", "c");
    private static final Endpoint ENDPOINT = new Endpoint("::1", 6379, 6380, 16379, "a.example");
    private static final ClusterMap MAP = ClusterMap.ofGroup("g", WriteQuorum.MAJORITY, LEADER, ENDPOINT, true, 3, 1)
            .refounded(9000);
    private static final NodeReport REPORT = MapJson.read(
            """
            {"nodeId":"n","startId":"s","copyId":"c","endpoint":%s,"wantedQuorum":{"copies":-1},"clusterId":"g","later":1,
             "lineage":{"replid":"r","epochs":[]},"fitness":{"risks":[],"slowReplicas":[]},
             "founding":%s,"proposals":[%s]}""".formatted(
                    MapJson.write(ENDPOINT),
                    MapJson.write(new Founding(Map.of("v", "host:26379"), MAP)),
                    MapJson.write(new MapChange.Submit("n", "s", 1, new MapChange.AddSlots("g", SlotSet.of(1, 5))))),
            NodeReport.class);

    @Test
    void valuesSurviveARoundTrip() {
        assertEquals(MAP, Objects.requireNonNull(REPORT.founding()).map());
        assertEquals(
                List.of(new MapChange.Submit("n", "s", 1, new MapChange.AddSlots("g", SlotSet.of(1, 5)))),
                REPORT.proposals());
        assertEquals(REPORT, MapJson.read(MapJson.write(REPORT), NodeReport.class));
    }

    @Test
    void missingFieldsAndUnknownChangesAreErrors() {
        assertEquals(
                "invalid Copy: copyId is missing",
                assertThrows(IllegalArgumentException.class, () -> MapJson.read("{\"nodeId\":\"n\"}", Copy.class))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> MapJson.read("{\"type\":\"Later\"}", MapChange.class));
    }

    @Test
    void scatteredSlotsAreOneShortString() {
        for (int seed = 0; seed < 50; seed++) {
            BitSet bits = new BitSet();
            new SplittableRandom(seed).ints(50L * seed, 0, SlotSet.SLOTS).forEach(bits::set);
            String json = MapJson.write(SlotSet.of(bits));

            assertEquals(bits, MapJson.read(json, SlotSet.class).bits(), "seed " + seed);
            assertTrue(json.length() <= 2 + 6 * bits.cardinality(), json);
        }
        assertEquals(SlotSet.of(1, 5), MapJson.read("{\"ranges\":[{\"first\":1,\"last\":5}]}", SlotSet.class));
        for (String invalid : List.of("-1", "1-", "5-1", "1-2-3", "16384", " 1", "1  2", "a")) {
            assertThrows(
                    IllegalArgumentException.class, () -> MapJson.read('"' + invalid + '"', SlotSet.class), invalid);
        }
    }

    @Test
    void everyTruncationIsAnError() {
        String json = MapJson.write(MAP);
        for (int length = 0; length < json.length(); length++) {
            String prefix = json.substring(0, length);
            assertThrows(IllegalArgumentException.class, () -> MapJson.read(prefix, ClusterMap.class), prefix);
        }
    }

    @Test
    void damagedTextGivesAnErrorOrACompleteValue() {
        String json = MapJson.write(REPORT);
        List<String> noise = List.of("", "null", "{", "]", "\"", ",", "-1", "1e99", "[]", "x");
        int rejected = 0;
        for (int seed = 0; seed < 3000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int at = random.nextInt(json.length() - 8);
            String damaged = json.substring(0, at)
                    + noise.get(random.nextInt(noise.size()))
                    + json.substring(at + random.nextInt(8));
            NodeReport report;
            try {
                report = MapJson.read(damaged, NodeReport.class);
            } catch (IllegalArgumentException expected) {
                rejected++;
                continue;
            }
            assertEquals(report, MapJson.read(MapJson.write(report), NodeReport.class), "seed " + seed);
        }
        assertTrue(rejected > 1500, "only " + rejected + " were rejected");
    }
}

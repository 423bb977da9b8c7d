package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MapDeltaTest {

    private static MapChange randomChange(Random random) {
        String id = "n" + random.nextInt(8);
        String other = "n" + random.nextInt(8);
        int slot = random.nextInt(20);
        return switch (random.nextInt(8)) {
            case 0, 1 ->
                new MapChange.Join(new Leader(id, "s", "c"), new Endpoint(id, 1, 0, 0, ""), id, SlotSet.of(slot, slot));
            case 2 -> new MapChange.Forget(id);
            case 3 -> new MapChange.Replicate(id, other);
            case 4 -> new MapChange.SetFailed(id, random.nextBoolean());
            case 5 -> new MapChange.DeleteSlots(SlotSet.of(slot, slot));
            case 6 -> new MapChange.SetWriteQuorum(random.nextBoolean() ? WriteQuorum.OFF : WriteQuorum.MAJORITY);
            default -> new MapChange.SetVoters(List.of(id));
        };
    }

    @Test
    void aDeltaFromAnyEarlierMapGivesTheNewest() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<ClusterMap> maps = new ArrayList<>();
            maps.add(ClusterMap.ofLoneNode(
                    "c", "n0", WriteQuorum.OFF, new Leader("n0", "s", "c"), new Endpoint("n0", 1, 0, 0, ""), 1));
            for (int step = 0; step < 100; step++) {
                ClusterMap base = maps.get(random.nextInt(maps.size()));
                ClusterMap next =
                        MapRules.apply(maps.getLast(), randomChange(random)).map();
                maps.add(next);
                MapDelta delta = MapJson.read(MapJson.write(MapDelta.between(base, next)), MapDelta.class);
                assertEquals(next, delta.applyTo(base), "seed " + seed);
                if (next.version() != base.version()) {
                    assertThrows(IllegalArgumentException.class, () -> delta.applyTo(next));
                }
            }
        }
    }
}

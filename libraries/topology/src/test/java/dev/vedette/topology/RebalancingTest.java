package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.topology.Rebalancing.Move;
import dev.vedette.topology.Rebalancing.Share;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RebalancingTest {

    @Test
    void aNewShardTakesTheHighestSlotsOfEachOther() {
        List<Share> shares = List.of(
                new Share("a", SlotSet.of(0, 5460), 1),
                new Share("b", SlotSet.of(5461, 10922), 1),
                new Share("c", SlotSet.of(10923, 16383), 1),
                new Share("d", SlotSet.EMPTY, 1));
        assertEquals(
                List.of(
                        new Move("a", "d", SlotSet.of(4096, 5460)),
                        new Move("b", "d", SlotSet.of(9557, 10922)),
                        new Move("c", "d", SlotSet.of(15019, 16383))),
                Rebalancing.plan(shares, 4096));
    }

    @Test
    void everyPlanReachesTheWeightsAndNeedsNoSecondPlan() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<Share> shares = randomShares(random);
            int batch = 100 + random.nextInt(5000);
            Map<String, SlotSet> owned = new HashMap<>();
            shares.forEach(share -> owned.put(share.id(), share.slots()));
            List<Move> moves = Rebalancing.plan(shares, batch);
            String context = "seed " + seed;
            for (Move move : moves) {
                SlotSet ofSource = Objects.requireNonNull(owned.get(move.sourceId()));
                assertTrue(
                        move.slots().minus(ofSource).isEmpty() && move.slots().size() <= batch, context);
                assertTrue(moves.stream().noneMatch(other -> other.sourceId().equals(move.targetId())), context);
                owned.put(move.sourceId(), ofSource.minus(move.slots()));
                owned.merge(move.targetId(), move.slots(), SlotSet::plus);
            }
            double weights = shares.stream().mapToDouble(Share::weight).sum();
            List<Share> after = shares.stream()
                    .map(share -> new Share(share.id(), Objects.requireNonNull(owned.get(share.id())), share.weight()))
                    .toList();
            for (Share share : after) {
                double tolerance = share.weight() == 0 ? 0 : 1;
                assertEquals(
                        SlotSet.SLOTS * share.weight() / weights, share.slots().size(), tolerance, context);
            }
            assertEquals(List.of(), Rebalancing.plan(after, batch), context);
        }
    }

    private static List<Share> randomShares(Random random) {
        BitSet[] slots =
                Stream.generate(BitSet::new).limit(1 + random.nextInt(8)).toArray(BitSet[]::new);
        for (int first = 0; first < SlotSet.SLOTS; first += 1024) {
            slots[random.nextInt(slots.length)].set(first, first + 1024);
        }
        return IntStream.range(0, slots.length)
                .mapToObj(i -> new Share("n" + i, SlotSet.of(slots[i]), (i == 0 ? 0.5 : 0) + random.nextInt(4)))
                .toList();
    }
}

package dev.vedette.store.type.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the redelivery order of pending entries with a model. */
class StreamGroupTest {

    private static final long SEED = 7;

    @Test
    void releasedEntriesComeFirstAndTheOthersByDeliveryTime() {
        Random random = new Random(SEED);
        StreamValue stream = new StreamValue();
        StreamGroup group = Objects.requireNonNull(stream.createGroup(new byte[0], StreamId.MIN, 0));
        List<StreamId> released = new ArrayList<>();
        Map<StreamId, Long> delivered = new TreeMap<>();
        for (int step = 0; step < 3000; step++) {
            StreamId id = new StreamId(random.nextInt(step < 1500 ? 40 : 600), 0);
            long position = group.findPending(id);
            byte[] name = {(byte) random.nextInt(3)};
            group.createConsumer(name, 0);
            StreamConsumer consumer = Objects.requireNonNull(group.consumer(name));
            released.remove(id);
            delivered.remove(id);
            if (position >= 0 && random.nextInt(3) == 0) {
                group.release(position, 1);
                released.add(id);
            } else if (position >= 0 && random.nextInt(3) == 0) {
                group.removePending(position);
            } else {
                long at = random.nextInt(20);
                position = position < 0 ? group.addPending(id, at, 1) : position;
                group.deliver(position, at, 1);
                group.assign(position, consumer);
                delivered.put(id, at);
            }
            if (random.nextInt(step < 1500 ? 50 : 600) == 0) {
                StreamIds owned = consumer.owned();
                for (long next = owned.first(); next >= 0; next = owned.next(next)) {
                    delivered.remove(new StreamId(owned.millis(next), owned.sequence(next)));
                }
                group.deleteConsumer(consumer);
            }
            if (random.nextInt(100) == 0) {
                stream = stream.copy();
                group = stream.groups().getFirst();
            }
            List<StreamId> expected = new ArrayList<>(released);
            delivered.entrySet().stream()
                    .sorted(Comparator.comparingLong(Map.Entry::getValue))
                    .forEach(entry -> expected.add(entry.getKey()));
            List<StreamId> actual = new ArrayList<>();
            group.longestIdleFirst().forEachRemaining(actual::add);
            assertEquals(expected, actual, "seed " + SEED + ", step " + step);
            actual.clear();
            group.releasedIds().forEachRemaining(actual::add);
            assertEquals(released, actual);
        }
    }
}

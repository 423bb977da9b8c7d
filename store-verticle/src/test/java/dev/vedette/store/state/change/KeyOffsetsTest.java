package dev.vedette.store.state.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyOffsetsTest {

    private static final List<KeyPositions.Key> FIRST = List.of(new KeyPositions.Key(1, List.of()));
    private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ChangeStream changes = new ChangeStream(() -> {});
    private final KeyOffsets offsets = new KeyOffsets(changes);

    KeyOffsetsTest() {
        changes.open(100);
        offsets.reset();
    }

    private long write(String key) {
        long before = offsets.beforeCommand();
        Args args = Args.of("SET", key, "v");
        changes.add(0, args);
        changes.endUnit(false);
        offsets.attribute(before, args, FIRST);
        return changes.offset();
    }

    private void remove(String key) {
        changes.add(0, Args.of("DEL", key));
        offsets.removed(key.getBytes(StandardCharsets.US_ASCII));
    }

    private long boundOf(String key) {
        return offsets.of(Args.of("GET", key), FIRST);
    }

    @Test
    void otherKeysAndSignalsDoNotRaiseABound() {
        long first = write("a");
        long second = write("b");
        changes.appendSignal(PING);
        assertEquals(List.of(first, second, 100L), List.of(boundOf("a"), boundOf("b"), boundOf("c")));
        assertEquals(second, offsets.ofAll());
    }

    @Test
    void aCommandThatSearchesKeysConcernsEveryKey() {
        long named = write("a");
        offsets.beforeCommand();
        offsets.searchedKeys();
        assertEquals(named, boundOf("b"), "a read");

        long before = offsets.beforeCommand();
        offsets.searchedKeys();
        Args args = Args.of("TS.ADD", "a", "1", "1");
        changes.add(0, args);
        changes.endUnit(false);
        offsets.attribute(before, args, FIRST);
        offsets.beforeCommand();
        assertEquals(changes.offset(), boundOf("b"), "a write");
    }

    @Test
    void anUnnamedKeyCountsLikeANamedOne() {
        byte[] unnamed = {'u'};
        long before = offsets.beforeCommand();
        offsets.usedUnnamedKey(unnamed);
        Args args = Args.of("TS.ADD", "a", "1", "1");
        changes.add(0, args);
        changes.endUnit(false);
        offsets.attribute(before, args, FIRST);
        long end = changes.offset();
        write("later");
        assertEquals(List.of(end, end, 100L), List.of(boundOf("a"), boundOf("u"), boundOf("b")));

        offsets.beforeCommand();
        offsets.usedUnnamedKey(unnamed);
        assertEquals(end, boundOf("b"), "a read");
    }

    @Test
    void removalsRaiseOnlyTheBoundsOfTheirKeys() {
        remove("a");
        remove("b");
        offsets.endRemovals();
        long end = changes.offset();

        assertEquals(List.of(end, end, 100L, end), List.of(boundOf("a"), boundOf("b"), boundOf("c"), offsets.ofAll()));
    }

    @Test
    void aBoundIsNeverBelowTheKeysLastChange() {
        Map<String, Long> lastChange = new HashMap<>();
        Random random = new Random(1);
        for (int step = 0; step < 20_000; step++) {
            String key = "k".repeat(random.nextInt(10) == 0 ? 300 : 1) + random.nextInt(20);
            switch (random.nextInt(20)) {
                case 0 -> { // an eviction by a timer
                    changes.add(0, Args.of("DEL", key));
                    changes.endUnit(false);
                    lastChange.put(key, changes.offset());
                }
                case 1 -> { // an eviction that joins the next command's unit
                    changes.add(0, Args.of("DEL", key));
                    lastChange.put(key, write("other"));
                }
                case 12 -> { // active expiry
                    remove(key);
                    offsets.endRemovals();
                    lastChange.put(key, changes.offset());
                }
                case 13 -> { // a removal that a command's unit has taken
                    remove(key);
                    lastChange.put(key, write("other"));
                }
                case 14 -> { // removals that end a unit with another change
                    changes.add(0, Args.of("SET", key, "v"));
                    if (random.nextBoolean()) {
                        remove("other");
                    }
                    offsets.endRemovals();
                    lastChange.put(key, changes.offset());
                }
                case 2 -> offsets.reset();
                case 3, 4, 5 -> changes.appendSignal(PING);
                case 6, 7, 8, 9, 10, 11 -> lastChange.put(key, write(key));
                default -> {
                    long last = lastChange.getOrDefault(key, 0L);
                    assertTrue(last <= boundOf(key) && last <= offsets.ofAll(), "step " + step);
                    assertTrue(boundOf(key) <= changes.offset(), "step " + step);
                }
            }
        }
    }
}

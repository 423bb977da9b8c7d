package dev.vedette.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangedKeysTest {

    private final ChangedKeys changes = new ChangedKeys(10_000, _ -> false);

    private void record(String command) {
        changes.record(new StreamCommand(ByteText.bytes(List.of(command.split(" ", -1)))));
    }

    @Test
    void namesEveryKeyThatACommandCanChange() {
        changes.restart();
        List.of("RENAME a b", "MOVE c 1", "DEL d e", "SMOVE f g member", "XGROUP DESTROY h group")
                .forEach(this::record);
        assertEquals(Set.of("a", "b", "c", "d", "e", "f", "g", "h"), Set.copyOf(changes.take()));
        assertFalse(changes.mayContain("a"));
    }

    @Test
    void isIncompleteAfterACommandThatCanChangeAnyKey() {
        for (String command : List.of("FLUSHALL", "FLUSHDB", "SWAPDB 1 2", "EVAL script 0")) {
            changes.restart();
            assertNull(changes.gap());
            record(command);
            assertNotNull(changes.gap(), command);
        }
    }

    @Test
    void dropsItsNamesAtTheLimitButNotForRepeatedWrites() {
        changes.restart();
        IntStream.range(0, 1000).forEach(i -> changes.add("key" + i % 50));
        assertTrue(changes.isFillingUp());
        assertNull(changes.gap());

        IntStream.range(0, 1000).forEach(i -> changes.add("key" + i));
        assertEquals(List.of(), changes.take());
        assertTrue(changes.mayContain("any"));
    }
}

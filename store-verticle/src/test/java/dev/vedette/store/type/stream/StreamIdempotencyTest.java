package dev.vedette.store.type.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Covers behaviour that commands cannot show: isolation from snapshots, and freeing of expired records. */
class StreamIdempotencyTest {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void aCopyAndItsOriginalDoNotSeeEachOthersWrites() {
        StreamIdempotency original = new StreamIdempotency();
        original.configure(10, 1);
        original.record(bytes("p"), bytes("shared"), new StreamId(1, 0));
        StreamIdempotency copy = original.copy();

        copy.record(bytes("p"), bytes("copy"), new StreamId(2, 0));
        assertEquals(new StreamId(1, 0), original.find(bytes("p"), bytes("shared"), 0));
        assertNull(original.find(bytes("p"), bytes("copy"), 0));

        StreamIdempotency second = original.copy();
        original.record(bytes("p"), bytes("original"), new StreamId(3, 0));
        assertEquals(new StreamId(1, 0), second.find(bytes("p"), bytes("shared"), 0));
    }

    @Test
    void producersThatStopWritingAreFreed() {
        StreamIdempotency state = new StreamIdempotency();
        state.inherit(1, 2);
        for (int now = 0; now < 50_000; now += 10) {
            state.expire(now);
            state.record(bytes("p" + now / 50), bytes("i" + now), new StreamId(now, 0));
            assertTrue(state.producers().size() <= 21);
        }
        state.expire(51_000);
        assertEquals(0, state.memoryBytes());
        assertTrue(state.isPlain());
    }
}

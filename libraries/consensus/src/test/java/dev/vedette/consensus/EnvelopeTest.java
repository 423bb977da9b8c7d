package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.controller.Voter;
import io.vertx.core.buffer.Buffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EnvelopeTest {

    @Test
    void randomRequestsRoundTripAndTruncatedHeadersAreRejected() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            byte[] payload = new byte[random.nextInt(50)];
            random.nextBytes(payload);
            Envelope request = new Envelope(
                    Envelope.Kind.values()[random.nextInt(Envelope.Kind.values().length)],
                    "t".repeat(random.nextInt(40)),
                    "g".repeat(random.nextInt(40)),
                    new Voter("f".repeat(random.nextInt(40)), "hôte:".repeat(random.nextInt(80))),
                    Buffer.buffer(payload));
            Buffer bytes = request.encode();
            assertEquals(request, Envelope.decode(bytes), "seed " + seed);
            Buffer truncated = bytes.getBuffer(0, random.nextInt(bytes.length() - payload.length));
            assertThrows(IllegalArgumentException.class, () -> Envelope.decode(truncated), "seed " + seed);
        }
    }
}

package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventuallyTest {

    private final AtomicInteger asked = new AtomicInteger();

    @Test
    void failsAtOnceOnAnUnexpectedException() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> Eventually.equal("the number", 1, () -> Integer.valueOf("x" + asked.incrementAndGet())));
        assertEquals(
                NumberFormatException.class,
                Objects.requireNonNull(failure.getCause()).getClass());
        assertEquals(1, asked.get());
    }

    @Test
    void retriesAWrappedConnectionError() {
        Eventually.holds("it connects", () -> {
            if (asked.incrementAndGet() < 3) {
                throw new UncheckedIOException(new ConnectException());
            }
        });
        assertEquals(3, asked.get());
    }

    @Test
    void asksAgainWhereNobodyAnswersYet() {
        Eventually.equal("the answer", 3, () -> {
            if (asked.incrementAndGet() < 3) {
                throw new IOException("nobody listens");
            }
            return asked.get();
        });
        assertEquals(3, asked.get());
    }

    @Test
    void saysWhatItWaitedForAndWhatWasThere() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> Eventually.holds(Duration.ZERO, "the link is up", () -> assertEquals("up", "down")));
        assertEquals(
                "Waited 0 s until the link is up, but there was: org.opentest4j.AssertionFailedError: expected: <up> but"
                        + " was: <down>",
                failure.getMessage());
    }

    @Test
    void doesNotWaitForWhatCannotCome() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> Eventually.match(
                        "it serves",
                        () -> {
                            asked.incrementAndGet();
                            throw new Eventually.Hopeless("it has ended");
                        },
                        answer -> true));
        assertEquals("Waited until it serves, but it has ended", failure.getMessage());
        assertEquals(1, asked.get());
    }
}

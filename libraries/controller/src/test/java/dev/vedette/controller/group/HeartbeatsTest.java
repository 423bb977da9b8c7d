package dev.vedette.controller.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.Clock;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Transport;
import dev.vedette.file.LocalDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** One watched host, on a virtual clock. */
class HeartbeatsTest implements Clock, Transport {
    private static final String HOST = "host:26379";

    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
    private final Platform platform =
            new Platform(this, new LocalDisk(Runnable::run, Runnable::run), new Random(0), (_, _) -> {});
    private final Heartbeats heartbeats = new Heartbeats(
            platform, this, "m", () -> 0, new GroupPeers(platform, this, "m", 0, _ -> {}, () -> {}), this::changed);
    private long nowMs;
    private LongSupplier roundTripMs = () -> 1;

    /** The host replies to nothing before this time. */
    private long pausedUntilMs;

    private boolean kernelReplies = true;
    private boolean directLinkRefused;
    private boolean directLinkDropped;
    private long expectedPauseMs;
    private int verdicts;

    private void changed() {
        verdicts += heartbeats.lostAfterMs(HOST) > 0 ? 1 : 0;
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
        List<Runnable> due = timers.computeIfAbsent(nowMs + delayMs, _ -> new ArrayList<>());
        due.add(task);
        return () -> due.remove(task);
    }

    private void run(long durationMs) {
        long endMs = nowMs + durationMs;
        while (!timers.isEmpty() && timers.firstKey() <= endMs) {
            nowMs = Math.max(nowMs, timers.firstKey());
            List<Runnable> due = timers.pollFirstEntry().getValue();
            while (!due.isEmpty()) {
                due.removeFirst().run();
            }
        }
        nowMs = endMs;
    }

    @Override
    public <Q, R> Future<R> request(String address, Topic<Q, R> topic, Q request) {
        Promise<R> reply = Promise.promise();
        if (topic.direct() && directLinkRefused) {
            reply.fail(new PortClosed("Connection refused"));
        } else if (!(topic.direct() && directLinkDropped)) {
            R beat = topic.reply().cast(new Heartbeats.Beat(expectedPauseMs, null));
            var _ = after((topic.direct() ? Heartbeats.PERIOD_MS : 0) + roundTripMs.getAsLong(), () -> {
                var _ = after(Math.max(0, pausedUntilMs - nowMs), () -> reply.complete(beat));
            });
        }
        return reply.future();
    }

    @Override
    public Future<Void> probePort(String address) {
        return kernelReplies ? Future.succeededFuture() : Future.failedFuture("no reply");
    }

    @Override
    public <Q, R> void serve(Topic<Q, R> topic, BiFunction<Q, String, Future<R>> handler) {}

    @Override
    public NodeChannel connect(String address) {
        throw new UnsupportedOperationException();
    }

    private void watch() {
        heartbeats.watch(Set.of(HOST), false);
        run(10_000);
    }

    /** Pauses the host, and returns whether it was declared lost. */
    private boolean isLostByPause(long pauseMs) {
        int before = verdicts;
        pausedUntilMs = nowMs + pauseMs;
        run(pauseMs + 1000);
        assertEquals(0, heartbeats.lostAfterMs(HOST), "the host has returned");
        return verdicts > before;
    }

    @Test
    void aSilentHostIsLostWithinOnePeriodAndTheShortestDelay() {
        watch();
        assertTrue(isLostByPause(Heartbeats.PERIOD_MS + Heartbeats.MIN_DELAY_MS + 1));
    }

    @Test
    void aHostIsNotJudgedBeforeItsDelaysAreKnown() {
        heartbeats.watch(Set.of(HOST), false);
        run(Heartbeats.PERIOD_MS * (Heartbeats.FIRST_BEATS - 1));
        assertFalse(isLostByPause(4000));
    }

    @Test
    void thePermittedDelayFollowsTheMeasuredOnesUpAndDown() {
        watch();
        assertFalse(isLostByPause(290));
        assertFalse(isLostByPause(290));
        assertTrue(isLostByPause(60_000));
        assertFalse(isLostByPause(1200));
        run(1_200_000);
        assertTrue(isLostByPause(600));
    }

    @Test
    void aLargeHeapMayPauseButItsLostHostIsFoundAsSoon() {
        expectedPauseMs = 4000;
        watch();
        kernelReplies = false;
        assertTrue(isLostByPause(600));
        kernelReplies = true;
        assertFalse(isLostByPause(3900));
    }

    /** A lost packet costs TCP's retransmission timeout, which doubles with each further loss. */
    @Test
    void aDayOnASlowAndLossyNetworkLosesNoHost() {
        Random random = new Random(1);
        roundTripMs = () -> {
            long delayMs = random.nextLong(80, 120);
            for (long timeoutMs = 300; random.nextInt(100) < 2; timeoutMs *= 2) {
                delayMs += timeoutMs;
            }
            return delayMs;
        };
        watch();
        run(24 * 3_600_000L);
        assertEquals(0, verdicts);
    }

    @Test
    void aHostThatRepliesOnTheEventBusAloneIsNotLost() {
        watch();
        directLinkDropped = true;
        run(60_000);
        assertEquals(0, verdicts);
    }

    @Test
    void aRefusedConnectionShowsAnExitUntilTheHostRepliesAnotherWay() {
        watch();
        directLinkRefused = true;
        run(nowMs % 251 == 0 ? 251 : 251 - nowMs % 251);
        assertTrue(heartbeats.hasExited(HOST));
        run(10_000);
        assertFalse(heartbeats.hasExited(HOST));
    }

    @Test
    void aPauseOfTheWatcherCountsAgainstNoHost() {
        watch();
        pausedUntilMs = nowMs + 5100;
        nowMs += 5000;
        run(1000);
        assertEquals(0, verdicts);
    }
}

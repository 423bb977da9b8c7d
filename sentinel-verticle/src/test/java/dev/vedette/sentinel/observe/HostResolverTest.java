package dev.vedette.sentinel.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.net.HostNames;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.RecordingLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostResolverTest {

    private static final long LIMIT_MS = Eventually.LIMIT.toMillis();

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger hostNumber = new AtomicInteger(1);
    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore replies = new Semaphore(1);
    private final RecordingLog log = new RecordingLog();

    @AfterEach
    void end() throws Exception {
        replies.release(100);
        vertx.close().await(LIMIT_MS, TimeUnit.MILLISECONDS);
    }

    /** Calls on the event loop, as the sentinel does, a minute after the last call. */
    private Optional<Address> locate(HostResolver names, String host) throws Exception {
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        return Future.<Optional<Address>>future(found ->
                        vertx.runOnContext(_ -> names.locate(host, 6379).onComplete(found)))
                .await(LIMIT_MS, TimeUnit.MILLISECONDS);
    }

    /** A lookup may take longer than the sentinel waits. */
    private void awaitIp(HostResolver names, String ip) {
        Eventually.equal(
                "the IP", Optional.of(ip), () -> locate(names, "redis.example").map(Address::ip));
    }

    private HostResolver names(HostNames.Lookup lookup) {
        return new HostResolver(vertx, () -> true, log, new HostNames(lookup, nanos::get, Thread::startVirtualThread));
    }

    @Test
    void aNameServerThatDoesNotAnswerHoldsNothingUp() throws Exception {
        HostResolver names = names(_ -> {
            replies.acquireUninterruptibly();
            return List.of(InetAddress.ofLiteral("10.0.0.1"));
        });
        awaitIp(names, "10.0.0.1");
        for (int i = 0; i < 3; i++) {
            assertEquals(
                    "10.0.0.1", locate(names, "redis.example").orElseThrow().ip());
        }
        assertEquals(Optional.empty(), locate(names, "new.example"));
    }

    @Test
    void aNameThatLeadsElsewhereIsFollowed() {
        HostResolver names = names(_ -> List.of(InetAddress.ofLiteral("10.0.0." + hostNumber.get())));
        awaitIp(names, "10.0.0.1");
        hostNumber.incrementAndGet();
        awaitIp(names, "10.0.0.2");
    }

    @Test
    void aNameThatWasNeverFoundIsNowhereAndLoggedOnce() throws Exception {
        HostResolver names = names(host -> {
            throw new UnknownHostException(host);
        });
        assertEquals(Optional.empty(), locate(names, "redis.example"));
        assertEquals(Optional.empty(), locate(names, "redis.example"));
        assertEquals(1, log.toString().lines().count());
        assertEquals("10.0.0.9", locate(names, "10.0.0.9").orElseThrow().ip(), "an IP needs no looking up");
    }
}

package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The clock is virtual, and a background lookup runs only when the test lets the name server reply. */
class HostNamesTest {

    private static final String HOST = "db.test";
    private static final int PORT = 7000;
    private static final List<InetAddress> OLD = addresses("10.0.0.1");
    private static final List<InetAddress> NEW = addresses("10.0.0.2");

    private final Queue<Runnable> pending = new ArrayDeque<>();
    private long nanos;
    private int queries;
    private List<InetAddress> records = OLD;
    private final HostNames names = new HostNames(this::query, () -> nanos, pending::add);

    private static List<InetAddress> addresses(String... literals) {
        return Stream.of(literals).map(InetAddress::ofLiteral).toList();
    }

    private List<InetAddress> query(String host) throws UnknownHostException {
        queries++;
        if (records.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return records;
    }

    private void reply() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    private List<InetAddress> replied(CompletableFuture<List<InetAddress>> result) {
        reply();
        return result.join();
    }

    private void pass(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Tries to connect ten times per second, and returns the number of queries. */
    private int connectFor(int seconds, boolean connected) {
        int before = queries;
        for (int i = 0; i < 10 * seconds; i++) {
            pass(100);
            replied(names.beforeConnect(HOST, PORT));
            replied(names.afterConnect(HOST, PORT, connected));
        }
        return queries - before;
    }

    @BeforeEach
    void learnTheName() {
        assertEquals(OLD, replied(names.resolve(HOST)));
    }

    @Test
    void anAddressOutlivesAnyOutage() throws UnknownHostException {
        records = List.of();
        connectFor(3600, false);
        assertEquals(OLD, replied(names.beforeConnect(HOST, PORT)));
        assertEquals(OLD, names.resolveBlocking("DB.test"));
    }

    @Test
    void aLostPacketDelaysNobodyForLongAndCausesNoFurtherQuery() {
        pass(60_000);
        assertEquals(OLD, names.resolve(HOST).resultNow());
        assertEquals(OLD, names.beforeConnect(HOST, PORT).join());
        pass(250);
        assertEquals(OLD, names.beforeConnect(HOST, PORT).resultNow());
        assertEquals(OLD, names.afterConnect(HOST, PORT, false).resultNow());
        assertEquals(1, pending.size());
    }

    @Test
    void isQuietWhileNothingChanges() {
        connectFor(1, true);
        assertEquals(10, connectFor(301, true));
    }

    @Test
    void aHostThatStaysDownIsQueriedRarelyButFound() {
        assertEquals(30, connectFor(60, false), "queries for 600 attempts");
        assertEquals(12, connectFor(60, false));
        records = NEW;
        connectFor(5, false);
        assertEquals(NEW, names.resolve(HOST).resultNow());
    }

    @Test
    void aBusyNameIsFollowedAtTheFirstFailure() {
        connectFor(10, true);
        records = NEW;
        assertEquals(NEW, replied(names.afterConnect(HOST, PORT, false)));
    }

    @Test
    void aBusyNameIsFollowedEvenIfTheOldAddressStillAccepts() {
        connectFor(10, true);
        records = NEW;
        connectFor(30, true);
        assertEquals(NEW, names.resolve(HOST).resultNow());
    }

    @Test
    void anOccasionalConnectionGetsTheCurrentAddress() {
        records = NEW;
        assertEquals(NEW, replied(names.beforeConnect(HOST, PORT)));
    }

    @Test
    void theFirstSuccessAfterFailuresIsChecked() {
        connectFor(60, false);
        records = NEW;
        assertEquals(NEW, replied(names.afterConnect(HOST, PORT, true)));
    }

    @Test
    void rotatedRecordsKeepTheirOrder() {
        List<InetAddress> both = addresses("10.0.0.1", "10.0.0.2");
        records = both;
        replied(names.beforeConnect(HOST, PORT));
        records = both.reversed();
        assertEquals(both, replied(names.beforeConnect(HOST, PORT)));
    }

    @Test
    void anUnknownNameFailsAndIsRetriedWithBackoff() throws UnknownHostException {
        records = List.of();
        for (int i = 0; i < 600; i++) {
            pass(100);
            CompletableFuture<?> result = names.resolve("late.test");
            reply();
            assertInstanceOf(UnknownHostException.class, result.exceptionNow());
            assertThrows(UnknownHostException.class, () -> names.resolveBlocking("late.test"));
        }
        assertTrue(queries < 40, queries + " queries");
        assertFalse(names.isKnown("late.test"));
        records = NEW;
        pass(5000);
        assertEquals(NEW, names.resolveBlocking("late.test"));
    }

    @Test
    void anIpAddressNeedsNoQuery() {
        assertEquals(NEW, names.beforeConnect("10.0.0.2", PORT).resultNow());
        assertEquals(addresses("::1"), names.resolve("[::1]").resultNow());
        assertEquals(1, queries);
    }
}

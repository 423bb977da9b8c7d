package dev.vedette.store.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.machine.MemoryBounds;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.state.stats.Counter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client that sends faster than the server can serve it, on a heap of 64 MB. */
class BackpressureTest {

    private static final int MB = 1 << 20;
    /** A request and its reply have about 1 KB each. */
    private static final String ECHO = "ECHO " + "x".repeat(1000);

    private static final int PER_READ = 64;

    private final GatedServer server = new GatedServer();
    private final List<String> received = new ArrayList<>();
    private final GatedServer.Peer client = server.new Peer(line -> received.add(line.startsWith("x") ? "x" : line));
    private int sent;

    BackpressureTest() throws FatalConfigException {
        server.store.memory.headroom.setBounds(new MemoryBounds(64 * MB, 1024 * MB));
    }

    @AfterEach
    void nobodyIsEvicted() {
        assertEquals(0, server.store.stats.get(Counter.EVICTED_CLIENTS));
    }

    @Test
    void aPipelineBeyondBothAllowancesIsServed() {
        client.stall();
        sendUntilReadingStops(ECHO);
        int withinAllowances = sent;
        server.advance(Backpressure.PROBE_MILLIS);
        sendUntilReadingStops(ECHO);
        assertTrue(sent > withinAllowances + 1000, sent + " after " + withinAllowances);
        client.readAll();
        assertEquals(sent, received.size());
        assertEquals("x", received.getLast());
        assertTrue(isReading());
    }

    @Test
    void aPipelineThatCannotFitGetsItsRepliesAndAnError() {
        client.stall();
        for (int probe = 0; probe < 100 && !client.connection.session().isClosing(); probe++) {
            sendUntilReadingStops(ECHO);
            server.advance(Backpressure.PROBE_MILLIS);
        }
        assertTrue(isReading(), "the client must be able to finish sending");
        client.readAll();
        String error = received.removeLast();
        assertTrue(error.matches("-ERR .*not executed.*memory left for clients \\(16 MB.*64 MB of Java heap.*"), error);
        assertEquals(client.connection.session().traffic.commands(), received.size());
        assertFalse(client.channel.isOpen());
    }

    @Test
    void aClientThatReadsGetsNoMoreMemory() {
        client.stall();
        sendUntilReadingStops(ECHO);
        for (int probe = 0; probe < 2 * Backpressure.STALLED_PROBES_MAX; probe++) {
            client.read(1);
            server.advance(Backpressure.PROBE_MILLIS);
            assertFalse(isReading());
        }
        client.readAll();
        assertEquals(sent, received.size());
    }

    @Test
    void aClientThatOnlyWaitsIsNotDisconnected() {
        client.send("SETRANGE large 999999 x");
        client.stall();
        client.send("STRLEN large\r\nGET large\r\n".repeat(100) + "PING");
        for (int probe = 0; probe < 2 * Backpressure.STALLED_PROBES_MAX; probe++) {
            server.advance(Backpressure.PROBE_MILLIS);
        }
        assertTrue(client.connection.pendingOutputBytes() < 10 * MB);
        client.readAll();
        assertEquals("+PONG", received.getLast());
    }

    @Test
    void aSlowDiskStopsTheReadingInsteadOfExceedingALimit() {
        client.send("CONFIG SET client-query-buffer-limit 1mb", "CLIENT REPLY OFF");
        server.disk.start();
        sendUntilReadingStops("APPEND log " + "x".repeat(1000));
        for (int fsync = 0; fsync < 100; fsync++) {
            server.advance(Backpressure.PROBE_MILLIS);
            server.syncAll();
        }
        assertTrue(isReading());
        client.send("CLIENT REPLY ON", "STRLEN log");
        assertEquals(":" + sent * 1000, received.getLast());
    }

    private boolean isReading() {
        return client.channel.config().isAutoRead();
    }

    private void sendUntilReadingStops(String command) {
        while (isReading()) {
            client.send((command + "\r\n").repeat(PER_READ - 1) + command);
            server.runTasks();
            sent += PER_READ;
            assertTrue(sent < 100_000 && client.channel.isOpen(), "no backpressure");
        }
    }
}

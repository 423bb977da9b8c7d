package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.OneSlot;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses.Purpose;
import io.netty.buffer.Unpooled;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every complete command that arrived before the end of a connection runs, up to the first that is blocked or paused. */
class EndOfInputTest {

    enum End {
        FIN,
        /** A write fails, and the transport then reads to the end. */
        RESET,
        /** The transport closes the channel without another event. */
        CLOSE
    }

    private static final List<byte[]> HELD_KEYS = List.of(new byte[] {'n'});

    private final GatedServer server = new GatedServer();
    private final ClientState state = server.store.clients;
    private final List<String> received = new ArrayList<>();
    private final List<String> adminReceived = new ArrayList<>();
    private final GatedServer.Peer client = server.new Peer(received::add);
    private final GatedServer.Peer admin = server.new Peer(adminReceived::add);

    EndOfInputTest() throws FatalConfigException {}

    @AfterEach
    void theConnectionIsGone() {
        server.runTasks();
        assertFalse(client.channel.isOpen());
        assertEquals(1, server.store.clients.registry.count());
        assertEquals(0, server.clients.writeBuffers.takenCount());
    }

    @ParameterizedTest
    @EnumSource
    void commandsBehindAHeldReplyRun(End end) {
        server.disk.start();
        for (int i = 0; i < 3; i++) {
            client.send("INCR n");
        }
        end(end);
        server.syncAll();
        server.syncAll();
        assertEquals("3", query("GET n"));
        assertEquals(end == End.FIN ? List.of(":1", ":2", ":3") : List.of(), received);
    }

    @ParameterizedTest
    @EnumSource
    void aPausedWriteIsDroppedWithItsSuccessors(End end) {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("EXISTS n", "INCR n", "INCR n");
        client.send("INCR n");
        end(end);
        assertFalse(client.channel.isOpen());
        query("CLIENT UNPAUSE");
        assertEquals(":0", query("EXISTS n"));
        assertEquals(List.of(":0"), received);
    }

    @ParameterizedTest
    @EnumSource
    void onlyAPauseForTheServersOwnWorkKeepsACommand(Purpose purpose) {
        state.pauses.begin(purpose, Long.MAX_VALUE, false);
        client.send("INCR n", "INCR n");
        end(End.FIN);
        state.pauses.end(purpose);
        boolean kept = Set.of(Purpose.FIRST_FILE, Purpose.RELOAD, Purpose.REPLICA_LAG, Purpose.PROCESS_PAUSE)
                .contains(purpose);
        assertEquals(kept ? ":3" : ":1", query("INCR n"));
        assertEquals(kept ? List.of(":1", ":2") : List.of(), received);
    }

    @Test
    void aWriteThatWaitsForAPromotionIsDropped() {
        state.pauses.setPromoting(true);
        client.send("INCR n");
        end(End.FIN);
        state.pauses.setPromoting(false);
        assertEquals(":0", query("EXISTS n"));
    }

    @Test
    void aWriteThatWaitsForItsSlotIsDropped() {
        server.store.dispatcher.setRouting(new OneSlot());
        state.heldSlots.set(BitSet.valueOf(new long[] {1}), new BitSet());
        client.send("INCR k");
        end(End.FIN);
        state.heldSlots.set(new BitSet(), new BitSet());
        state.heldSlots.resumeClients();
        assertEquals(":0", query("EXISTS k"));
    }

    /** The end of the input arrives only after all bytes before it, so they must be read or refused. */
    @Test
    void aPausedClientIsReadUntilItsLimit() {
        admin.send("CONFIG SET client-query-buffer-limit 1mb", "CLIENT PAUSE 100000 WRITE");
        for (int i = 0; i < 100 && client.channel.isOpen(); i++) {
            assertTrue(client.channel.config().isAutoRead());
            client.send("APPEND n " + "x".repeat(30_000));
            server.runTasks();
        }
        assertFalse(client.channel.isOpen());
        query("CLIENT UNPAUSE");
        assertEquals(":0", query("EXISTS n"));
    }

    @Test
    void aPausedTransactionIsDropped() {
        client.send("MULTI", "INCR n");
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("EXEC");
        end(End.FIN);
        query("CLIENT UNPAUSE");
        assertEquals(":0", query("EXISTS n"));
    }

    @ParameterizedTest
    @EnumSource
    void aWriteThatIsPausedAfterTheEndIsDropped(End end) {
        holdWrites();
        client.send("INCR n");
        end(end);
        admin.send("CLIENT PAUSE 100000 WRITE");
        releaseWrites();
        query("CLIENT UNPAUSE");
        assertEquals(":0", query("EXISTS n"));
    }

    @ParameterizedTest
    @EnumSource
    void commandsThatWaitForMigrateRun(End end) {
        holdWrites();
        client.send("INCR n", "INCR n");
        end(end);
        assertEquals(":0", query("EXISTS n"));
        releaseWrites();
        assertEquals("2", query("GET n"));
    }

    @ParameterizedTest
    @EnumSource
    void aDeferredCommandCompletesAndItsSuccessorsRun(End end) {
        List<DeferredCall> calls = new ArrayList<>();
        server.store.commands.add(List.of(List.of(Command.command("slow", "Replies later.")
                .arity(1)
                .runs(call -> calls.add(call.defer(DeferredCall.Work.ADMIN))))));
        client.send("SLOW", "INCR n", "SLOW");
        end(end);
        for (int i = 0; i < 2; i++) {
            calls.get(i).finish(null);
            server.runTasks();
        }
        assertEquals("1", query("GET n"));
        assertEquals(end == End.FIN ? List.of("+OK", ":1", "+OK") : List.of(), received);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESET", "CLOSE"})
    void commandsBehindUnreadRepliesRun(End end) {
        query("SETRANGE large 20000000 x");
        client.stall();
        client.send("GET large\r\n".repeat(10) + "INCR n");
        assertEquals(":0", query("EXISTS n"));
        end(end);
        assertEquals("1", query("GET n"));
    }

    @Test
    void inputThatIsReadAfterAFailedWriteRuns() {
        client.channel.pipeline().fireExceptionCaught(new IOException("Broken pipe"));
        client.send("INCR n");
        end(End.FIN);
        assertEquals("1", query("GET n"));
    }

    @ParameterizedTest
    @EnumSource
    void anIncompleteCommandOrTransactionDoesNotRun(End end) {
        holdWrites();
        client.send("INCR n", "MULTI", "INCR n");
        client.channel.writeInbound(Unpooled.copiedBuffer("*1\r\n$4\r\nEXEC", US_ASCII));
        end(end);
        releaseWrites();
        assertEquals("1", query("GET n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP jobs 0", "WAIT 1 0", "XREAD BLOCK 0 STREAMS s $"})
    void aCommandThatBlocksAfterTheEndIsCancelledWithItsSuccessors(String blocking) {
        holdWrites();
        client.send("INCR n", blocking, "INCR n");
        end(End.FIN);
        releaseWrites();
        query("RPUSH jobs x");
        assertEquals(List.of("1", ":1"), List.of(query("GET n"), query("LLEN jobs")));
        assertEquals(List.of(":1"), received);
    }

    @ParameterizedTest
    @EnumSource
    void aPausedWorkerThatHasGoneTakesNoJob(End end) {
        admin.send("RPUSH jobs x");
        state.pauses.pausePops(Purpose.FAILOVER, true);
        client.send("BLPOP jobs 0");
        end(end);
        state.pauses.pausePops(Purpose.FAILOVER, false);
        assertEquals(":1", query("LLEN jobs"));
    }

    @ParameterizedTest
    @CsvSource({"sentinel-01234567-cmd, 0", "application, 1"})
    void onlyASentinelWithdrawsACommandThatAReloadPostpones(String name, int published) {
        admin.send("SUBSCRIBE __sentinel__:hello");
        client.send("CLIENT SETNAME " + name);
        state.pauses.begin(Purpose.RELOAD, Long.MAX_VALUE, true);
        client.send("PUBLISH __sentinel__:hello outdated");
        assertTrue(client.connection.session().isPostponed());
        end(End.FIN);
        state.pauses.end(Purpose.RELOAD);
        server.runTasks();
        assertEquals(published, Collections.frequency(adminReceived, "outdated"));
        assertEquals(published, Collections.frequency(received, ":1"));
    }

    @Test
    void aReplicaThatHasGoneIsNotHandedOver() {
        holdWrites();
        client.send("INCR n", "PSYNC ? -1");
        end(End.FIN);
        releaseWrites();
        assertEquals("1", query("GET n"));
        assertFalse(client.connection.isHandedOver());
    }

    @Test
    void aLongBacklogLetsOtherClientsRun() {
        holdWrites();
        client.send("CLIENT REPLY OFF", "INCR n");
        client.send("INCR n\r\n".repeat(99_999) + "INCR n");
        end(End.FIN);
        releaseWrites();
        server.runTask();
        admin.send("GET n");
        assertTrue(Integer.parseInt(adminReceived.getLast()) < 50_000, adminReceived.getLast());
        assertEquals("100001", query("GET n"));
    }

    @Test
    void theIdleTimeoutSparesAPostponedClient() {
        admin.send("CONFIG SET timeout 1");
        holdWrites();
        client.send("INCR n");
        end(End.FIN);
        server.advance(5000);
        server.clients.check(client.connection.session());
        releaseWrites();
        server.runTasks();
        assertEquals(List.of(":1"), received);
    }

    @Test
    void nothingRunsOnceTheServerHasClosedTheSocket() {
        holdWrites();
        client.send("INCR n");
        server.clients.stop();
        end(End.CLOSE);
        releaseWrites();
        assertEquals(":0", query("EXISTS n"));
    }

    /** Postpones the writes to {@code n}, as MIGRATE does. */
    private void holdWrites() {
        state.migrations.begin(0, HELD_KEYS);
    }

    private void releaseWrites() {
        state.migrations.end(0, HELD_KEYS);
    }

    private void end(End end) {
        if (end == End.RESET) {
            client.channel.pipeline().fireExceptionCaught(new IOException("Broken pipe"));
        }
        if (end == End.CLOSE) {
            client.channel.close();
        } else {
            client.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
        server.runTasks();
    }

    private String query(String command) {
        server.runTasks();
        admin.send(command);
        server.runTasks();
        return adminReceived.getLast();
    }
}

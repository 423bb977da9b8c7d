package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.config.FatalConfigException;
import io.netty.buffer.Unpooled;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every complete command that arrived before the end of a connection runs, whatever it had to wait for. */
class EndOfInputTest {

    enum End {
        FIN,
        /** A write fails, and the transport then reads to the end. */
        RESET,
        /** The transport closes the channel without another event. */
        CLOSE
    }

    private final GatedServer server = new GatedServer();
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
    void postponedCommandsRun(End end) {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("INCR n", "INCR n");
        end(end);
        assertEquals(":0", query("EXISTS n"));
        query("CLIENT UNPAUSE");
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
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("INCR n", "MULTI", "INCR n");
        client.channel.writeInbound(Unpooled.copiedBuffer("*1\r\n$4\r\nEXEC", US_ASCII));
        end(end);
        query("CLIENT UNPAUSE");
        assertEquals("1", query("GET n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP jobs 0", "WAIT 1 0", "XREAD BLOCK 0 STREAMS s $"})
    void aCommandThatBlocksAfterTheEndIsCancelledWithItsSuccessors(String blocking) {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("INCR n", blocking, "INCR n");
        end(End.FIN);
        query("CLIENT UNPAUSE");
        query("RPUSH jobs x");
        assertEquals(List.of("1", ":1"), List.of(query("GET n"), query("LLEN jobs")));
        assertEquals(List.of(":1"), received);
    }

    @ParameterizedTest
    @EnumSource
    void aPausedWorkerThatHasGoneTakesNoJob(End end) {
        admin.send("RPUSH jobs x", "CLIENT PAUSE 100000 WRITE");
        client.send("BLPOP jobs 0");
        end(end);
        query("CLIENT UNPAUSE");
        assertEquals(":1", query("LLEN jobs"));
    }

    @Test
    void aSentinelWithdrawsAPostponedCommand() {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("CLIENT SETNAME sentinel-01234567-cmd", "PUBLISH __sentinel__:hello outdated");
        end(End.FIN);
    }

    @Test
    void aReplicaThatHasGoneIsNotHandedOver() {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("INCR n", "PSYNC ? -1");
        end(End.FIN);
        query("CLIENT UNPAUSE");
        assertFalse(client.connection.isHandedOver());
    }

    @Test
    void aLongBacklogLetsOtherClientsRun() {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("CLIENT REPLY OFF", "INCR n");
        client.send("INCR n\r\n".repeat(99_999) + "INCR n");
        end(End.FIN);
        admin.send("CLIENT UNPAUSE");
        server.runTask();
        admin.send("GET n");
        assertTrue(Integer.parseInt(adminReceived.getLast()) < 50_000, adminReceived.getLast());
        assertEquals("100001", query("GET n"));
    }

    @Test
    void theIdleTimeoutSparesAPostponedClient() {
        admin.send("CONFIG SET timeout 1", "CLIENT PAUSE 100000 WRITE");
        client.send("INCR n");
        end(End.FIN);
        server.advance(5000);
        server.clients.check(client.connection.session());
        query("CLIENT UNPAUSE");
        assertEquals(List.of(":1"), received);
    }

    @Test
    void nothingRunsOnceTheServerHasClosedTheSocket() {
        admin.send("CLIENT PAUSE 100000 WRITE");
        client.send("INCR n");
        server.clients.stop();
        end(End.CLOSE);
        query("CLIENT UNPAUSE");
        assertEquals(":0", query("EXISTS n"));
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

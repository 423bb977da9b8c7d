package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.Handover;
import dev.vedette.net.HostPort;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the clients of a master see during and after its demotion. */
class FormerMasterTest {

    private static final int OLD = 6379;
    private static final int NEW = 6380;
    private static final long HOUR = 3_600_000;

    private final MemoryServer server = new MemoryServer();

    private MemoryClient client(String... commands) {
        MemoryClient client = server.client();
        for (String command : commands) {
            client.command(command.split(" "));
        }
        return client;
    }

    private void hello(int sentinel, int master) {
        client("PUBLISH __sentinel__:hello 10.0.0.9,%d,%08d,1,m,10.0.0.1,%d,%d"
                        .formatted(sentinel, sentinel, master, master - OLD))
                .close();
    }

    private void replicaAt(long offset) {
        server.store.reports.take(new ToStore.ReplicaProgress(
                999,
                "10.0.0.1",
                NEW,
                ToStore.ReplicaStatus.ONLINE,
                offset,
                -1,
                server.store.instance.clock.nowMillis(),
                0));
    }

    private void beginFailover() {
        client("SET unreplicated v");
        replicaAt(0);
        client("MULTI", "FAILOVER", "EXEC");
        server.store.reports.take(new ToStore.FailoverPrepared(new HostPort("10.0.0.1", NEW), null));
    }

    private void endFailover() {
        replicaAt(server.store.dataset.changes.offset());
        assertTrue(server.store.dataset.replication.isReplica());
    }

    private void demoteWhileSentinel2Lags() {
        hello(1, OLD);
        hello(2, OLD);
        MemoryClient sentinel = client("CLIENT SETNAME sentinel-0123abcd-cmd", "SLAVEOF 10.0.0.1 " + NEW);
        hello(1, NEW);
        server.advance(1);
        assertFalse(sentinel.isClosed());
    }

    private static void assertReadOnly(MemoryClient client) {
        assertTrue(String.valueOf(client.command("SET", "k", "v")).contains("READONLY"));
    }

    private static void assertClosedWithoutReply(MemoryClient client) {
        assertEquals(List.of(), client.all());
        assertTrue(client.isClosed());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BLPOP q 0",
                "BRPOP q 0",
                "BRPOPLPUSH q r 0",
                "BLMOVE q r LEFT LEFT 0",
                "BLMPOP 0 1 q LEFT",
                "BZPOPMIN q 0",
                "BZPOPMAX q 0",
                "BZMPOP 0 1 q MIN",
                "XREAD BLOCK 0 STREAMS s $",
                "XREADGROUP GROUP g c BLOCK 0 STREAMS s >"
            })
    void aPlannedFailoverSendsNoError(String command) {
        hello(1, OLD);
        MemoryClient blocked = client("XGROUP CREATE s g $ MKSTREAM", command);
        MemoryClient idle = client();
        beginFailover();
        server.advance(Handover.WORKERS_MS);
        MemoryClient paused = client("SET k v");
        endFailover();
        assertNull(idle.command("SET", "k", "v"));
        List.of(blocked, paused, idle).forEach(FormerMasterTest::assertClosedWithoutReply);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsAreDisconnectedOnlyOnceTheSentinelsNameTheSuccessor(boolean lastSentinelHangs) {
        MemoryClient leader = client("CLIENT SETNAME sentinel-00000001-cmd");
        MemoryClient other = client("CLIENT SETNAME sentinel-00000002-cmd");
        IntStream.rangeClosed(1, 3).forEach(sentinel -> hello(sentinel, OLD)); // the third has exited
        MemoryClient idle = client();
        beginFailover();
        MemoryClient paused = client("SET k v");
        endFailover();
        MemoryClient late = client("CLIENT SETINFO LIB-NAME redis-py");
        assertNull(late.command("SADD", "bindings", "q"));
        hello(1, NEW);
        leader.command("CLIENT", "KILL", "TYPE", "normal");
        server.advance(FormerMaster.HOLD_MILLIS - 1);
        assertTrue(Stream.of(idle, paused, late, other).noneMatch(MemoryClient::isClosed));
        if (lastSentinelHangs) {
            server.advance(1);
        } else {
            hello(2, NEW);
        }
        List.of(idle, paused, late).forEach(FormerMasterTest::assertClosedWithoutReply);
    }

    @Test
    void aMasterThatWasReplacedEarlierDisconnectsItsClientsAtOnce() {
        MemoryClient sentinel = client("CLIENT SETNAME sentinel-00000001-cmd");
        hello(1, NEW);
        MemoryClient blocked = client("BLPOP q 0");
        sentinel.command("SLAVEOF", "10.0.0.1", String.valueOf(NEW));
        assertClosedWithoutReply(blocked);
    }

    @Test
    void popsStopBeforeOtherWritesAndResumeAfterAnAbort() {
        hello(1, OLD);
        MemoryClient worker = client("LPUSH q a b", "BRPOP q 0");
        beginFailover();
        replicaAt(server.store.dataset.changes.offset());
        assertNull(worker.command("BRPOP", "q", "0"));
        assertEquals(new Reply.Int(1), client().command("HSET", "unacked", "a", "a"));
        client("FAILOVER ABORT");
        assertEquals(1, worker.all().size());
        server.advance(HOUR);
        assertFalse(server.store.clients.pauses.isActive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"FAILOVER", "SHUTDOWN"})
    void aBlockedWorkerGetsNoJobUntilTheAbort(String command) {
        hello(1, OLD);
        replicaAt(0);
        MemoryClient worker = client("BRPOP other q 0");
        client(command);
        server.advance(Handover.WORKERS_MS / 2);
        assertEquals(new Reply.Int(1), client().command("LPUSH", "q", "job"));
        server.advance(200);
        assertEquals(List.of(), worker.all());
        client(command + " ABORT");
        server.advance(200);
        assertEquals(1, worker.all().size());
        assertFalse(worker.isClosed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesResumeIfTheSuccessorFreezes(boolean afterCatchingUp) {
        beginFailover();
        if (afterCatchingUp) {
            endFailover();
        }
        server.advance(afterCatchingUp ? Handover.SWITCH_MS : 60_000);
        assertEquals(new Reply.Int(1), client().command("INCR", "n"));
    }

    @Test
    void aCurrentReplicaIsNotPromotedWithoutProof() {
        replicaAt(server.store.dataset.changes.offset());
        client("FAILOVER");
        server.advance(1000);
        replicaAt(server.store.dataset.changes.offset());
        assertFalse(server.store.dataset.replication.isReplica());
    }

    @Test
    void aShutdownWaitsForTheFailover() {
        AtomicBoolean saved = new AtomicBoolean();
        server.store.shutdown.onSaved(() -> saved.set(true));
        beginFailover();
        endFailover();
        client("SHUTDOWN NOSAVE");
        server.advance(1000);
        assertFalse(saved.get());
        server.store.reports.take(
                new ToStore.FailoverAnswered(server.store.dataset.replication.term(), true, "+CONTINUE"));
        server.advance(100);
        assertTrue(saved.get());
    }

    @Test
    void aSuccessorThatWasFrozenRefusesItsPromotion() {
        MemoryClient master = client("REPLICAOF 10.0.0.1 " + OLD);
        server.advance(4001);
        assertEquals(
                new Reply.Error("ERR PSYNC FAILOVER has arrived too late."),
                master.command("PSYNC", server.store.dataset.replication.replid(), "1", "FAILOVER", "MAXAGE", "4000"));
        assertTrue(server.store.dataset.replication.isReplica());
    }

    @Test
    void waitGetsItsCount() {
        hello(1, OLD);
        MemoryClient waiting = client("SET k v", "WAIT 2 0");
        beginFailover();
        endFailover();
        assertEquals(List.of(new Reply.Int(1)), waiting.all());
    }

    @Test
    void withoutSentinelsAFailoverUnblocksAsInRedis() {
        MemoryClient blocked = client("BLPOP q 0");
        beginFailover();
        endFailover();
        assertEquals(List.of(new Reply.Error(Roles.UNBLOCKED)), blocked.all());
        assertReadOnly(blocked);
        assertFalse(blocked.isClosed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET k", "PFCOUNT k", "EVAL return(redis.call('get','k')) 0"})
    void aDeadSentinelCostsAReaderTwoDisconnections(String read) {
        demoteWhileSentinel2Lags();
        int connections = 0;
        for (int second = 0; second < 120; connections++) {
            MemoryClient reader = client("CLIENT SETINFO LIB-NAME Lettuce");
            for (; second < 120 && !reader.isClosed(); second++) {
                assertNotNull(reader.command(read.split(" ")));
                hello(1, NEW);
                server.advance(1000);
            }
        }
        assertEquals(3, connections);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k v", "EVAL redis.call('del','k') 0"})
    void aLibraryThatIsSentBackSeesNoError(String write) {
        demoteWhileSentinel2Lags();
        MemoryClient library = client("CLIENT SETINFO LIB-NAME Lettuce");
        assertNull(library.command(write.split(" ")));
        assertClosedWithoutReply(library);
    }

    @Test
    void writersAreDisconnectedForAsLongAsASentinelLags() {
        demoteWhileSentinel2Lags();
        server.advance(HOUR);
        hello(2, OLD);
        MemoryClient writer = client();
        assertReadOnly(writer);
        assertTrue(writer.isClosed());
        assertTrue(client("EVAL redis.call('del','k') 0").isClosed());
        MemoryClient worker = client();
        assertNull(worker.command("BRPOP", "q", "0"));
        assertClosedWithoutReply(worker);
        MemoryClient publisher = client("PUBLISH news x");
        hello(2, NEW);
        server.advance(FormerMaster.CONNECT_MILLIS);
        assertTrue(publisher.isClosed());
    }

    @Test
    void readersAndSubscribersAreDisconnectedOnceWhenTheSentinelCatchesUp() {
        demoteWhileSentinel2Lags();
        server.advance(HOUR);
        List<MemoryClient> stranded =
                List.of(client("GET k"), client("SUBSCRIBE c"), client("XREAD BLOCK 0 STREAMS s $"));
        List<MemoryClient> deliberate =
                List.of(client("INFO"), client("CLIENT CAPA redirect", "READONLY", "GET k", "SET k v"));
        server.advance(HOUR);
        assertTrue(stranded.stream().noneMatch(MemoryClient::isClosed));
        hello(2, NEW);
        server.advance(FormerMaster.CONNECT_MILLIS + 1);
        assertTrue(stranded.stream().allMatch(MemoryClient::isClosed));
        MemoryClient later = client("GET k");
        hello(2, NEW);
        server.advance(HOUR);
        assertFalse(later.isClosed());
        assertTrue(deliberate.stream().noneMatch(MemoryClient::isClosed));
    }

    @Test
    void aSubscriberIsDisconnectedIfTheSentinelNeverCatchesUp() {
        demoteWhileSentinel2Lags();
        server.advance(2 * FormerMaster.CONNECT_MILLIS);
        MemoryClient subscriber = client("SUBSCRIBE c");
        server.advance(FormerMaster.SWITCH_MILLIS);
        assertTrue(subscriber.isClosed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaDisconnectsClientsOnlyIfItStartedAfterAFailover(boolean afterFailover) {
        int master = afterFailover ? NEW : OLD;
        client("REPLICAOF 10.0.0.1 " + master);
        hello(1, master);
        MemoryClient subscriber = client("SUBSCRIBE c");
        MemoryClient writer = client();
        server.advance(HOUR);
        assertReadOnly(writer);
        assertEquals(afterFailover, writer.isClosed());
        hello(2, master);
        server.advance(FormerMaster.CONNECT_MILLIS);
        assertEquals(afterFailover, subscriber.isClosed());
    }

    @Test
    void aNewPromotionEndsTheDisconnections() {
        demoteWhileSentinel2Lags();
        MemoryClient writer = client("GET k", "REPLICAOF NO ONE", "SET k v");
        server.advance(HOUR);
        assertFalse(writer.isClosed());
    }

    @Test
    void aMasterThatCanNeitherCommitNorReachItsSentinelsDisconnectsItsClients() {
        hello(1, OLD);
        MemoryClient blocked = client("BRPOP q 0");
        server.advance(HOUR);
        hello(1, OLD);
        server.store.dataset.control.refuse("NOREPLICAS test", false);
        server.advance(FormerMaster.ISOLATION_CHECK_MILLIS);
        assertFalse(blocked.isClosed());
        server.advance(3 * FormerMaster.ISOLATION_CHECK_MILLIS);
        assertClosedWithoutReply(blocked);
        MemoryClient writer = client("SET k v");
        server.advance(FormerMaster.ISOLATION_CHECK_MILLIS);
        assertTrue(writer.isClosed());
    }
}

package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore;
import dev.vedette.bus.local.ToStore.MasterLostData.Evidence;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.syntax.RandomId;
import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmptyMasterPolicyTest {

    private static final String REPLID = "eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee";
    private static final String AS_SENTINEL = "CLIENT SETNAME sentinel-0123abcd-cmd";
    private static final String FOLLOW = "REPLICAOF 10.0.0.1 6379";

    // A test may end while the refusal is still being written, so the directory is left in the build's output.
    private final Path directory =
            Path.of("target", "refusals", RandomId.next()).toAbsolutePath();
    private final Path file = directory.resolve("dump.rdb.refusal");
    private MemoryServer server = new MemoryServer(directory, System.getLogger("test"));
    private ReplicationState state = server.store.dataset.replication;

    private MemoryClient client(String... commands) {
        MemoryClient client = server.client();
        for (String command : commands) {
            client.command(command.split(" "));
        }
        return client;
    }

    private void link(ToStore.LinkState next) {
        server.store.reports.take(new ToStore.MasterLink(state.term(), next, 0, 0, 0, null));
    }

    private AtomicLong judge() {
        return judge(Evidence.CERTAIN);
    }

    private void hello(int sentinel) {
        client("PUBLISH __sentinel__:hello 10.0.0.9,%d,id%d,0,m,10.0.0.1,6379,0".formatted(sentinel, sentinel))
                .close();
    }

    private AtomicLong judge(Evidence evidence) {
        AtomicLong keys = new AtomicLong(-1);
        server.store.roles.emptyMaster.judge(new ToStore.MasterLostData(state.term(), REPLID, evidence), keys::set);
        return keys;
    }

    @ParameterizedTest
    @CsvSource({
        "auto, true, true, 1, true",
        "auto, true, false, 0, false",
        "auto, false, true, 0, false",
        "yes, false, true, 1, true",
        "yes, true, false, 1, false",
        "no, true, true, 0, false"
    })
    void aReplicaKeepsItsKeys(String mode, boolean monitored, boolean synced, long keys, boolean reported) {
        client("CONFIG SET replica-refuse-empty-master " + mode, "SET k v", FOLLOW);
        if (monitored) {
            client(AS_SENTINEL);
        }
        if (synced) {
            link(ToStore.LinkState.CONNECTED);
            link(ToStore.LinkState.CONNECT);
        }
        server.advance(EmptyMasterPolicy.RECONNECT_MILLIS);
        assertEquals(keys, judge().get());
        assertEquals(reported ? REPLID : "", state.refusedReplid());
        link(ToStore.LinkState.SYNC);
        assertEquals("", state.refusedReplid());
    }

    @Test
    void aReplicaThatHasJustStartedWaitsForItsSentinels() {
        client("SET k v", AS_SENTINEL, FOLLOW).close();
        server.store.roles.emptyMaster.started();
        AtomicLong keys = judge();
        server.advance(1000);
        client(AS_SENTINEL);
        server.advance(1001);
        assertEquals(1, keys.get());
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void aRefusalBeginsDuringARestartOfTheSentinelsButNotAfterTheirRemoval(long lateMillis, long keys) {
        client("SET k v", AS_SENTINEL, FOLLOW).close();
        hello(1);
        server.advance(FormerMaster.ABSENCE_MILLIS + lateMillis);
        assertEquals(keys, judge().get());
    }

    @ParameterizedTest
    @CsvSource({"auto, true", "auto, false", "yes, true"})
    void aRefusalLastsUntilTheMasterIsAccepted(String mode, boolean sentinelsStay) {
        client("CONFIG SET replica-refuse-empty-master " + mode, "SET k v", AS_SENTINEL, FOLLOW)
                .close();
        hello(1);
        server.advance(EmptyMasterPolicy.RECONNECT_MILLIS);
        assertEquals(1, judge().get());

        server.advance(10 * EmptyMasterPolicy.FAILOVER_MILLIS);
        if (sentinelsStay) {
            IntStream.rangeClosed(1, 3).forEach(this::hello);
        }
        client(FOLLOW, "REPLICAOF " + "f".repeat(40) + " ACCEPT");
        assertEquals(1, judge(Evidence.NONE).get());
        assertEquals(REPLID, state.refusedReplid());

        client("REPLICAOF " + REPLID + " ACCEPT");
        assertEquals(0, judge(Evidence.NONE).get());
    }

    private void monitoredReplica(String... commands) {
        client(commands);
        client(AS_SENTINEL, FOLLOW);
        hello(1);
        server.advance(EmptyMasterPolicy.RECONNECT_MILLIS);
    }

    /** Starts another server in the same directory, which no sentinel monitors. */
    private void restartAfter(long awayMillis) {
        server = new MemoryServer(directory, System.getLogger("test"), "replicaof 10.0.0.1 6379");
        state = server.store.dataset.replication;
        client("SET k v");
        server.advance(EmptyMasterPolicy.RECONNECT_MILLIS + awayMillis);
        server.store.roles.begin(true);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void aRefusalOutlastsARestartUnlessTheReplicaWasAwayForLong(long lateMillis, long keys) {
        monitoredReplica("SET k v");
        assertEquals(1, judge().get());
        Eventually.equal("the file exists", true, () -> Files.exists(file));

        restartAfter(RefusalFile.VALID_MILLIS + lateMillis);
        assertEquals(keys == 0 ? "" : REPLID, state.refusedReplid());
        assertEquals(keys, judge(Evidence.NONE).get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"REPLICAOF NO ONE", "REPLICAOF " + REPLID + " ACCEPT", ""})
    void theFileIsDeletedWhenTheRefusalEnds(String command) {
        monitoredReplica("SET k v");
        judge();
        Eventually.equal("the file exists", true, () -> Files.exists(file));
        if (command.isEmpty()) {
            link(ToStore.LinkState.CONNECTED);
        } else {
            client(command);
        }
        Eventually.equal("the file exists", false, () -> Files.exists(file));
    }

    @Test
    void aDamagedFileDoesNotStopTheServer() throws IOException {
        Files.write(file, new byte[] {-1, 0, '\n'});
        restartAfter(0);
        assertEquals(0, judge(Evidence.NONE).get());
    }

    @Test
    void aSentinelTurnsASuspicionIntoARefusalWithoutTimeLimit() {
        monitoredReplica("SET k v");
        assertEquals(1, judge(Evidence.SUSPECTED).get());
        client("REPLICAOF nonsense REFUSE");
        assertEquals("", state.refusedReplid());

        client("REPLICAOF " + REPLID + " REFUSE");
        assertEquals(1, judge(Evidence.SUSPECTED).get());
        assertEquals(1, judge(Evidence.NONE).get());
        assertEquals(REPLID, state.refusedReplid());
    }

    @Test
    void anAcceptedMasterIsNotRefusedAgainInItsFirstMinute() {
        monitoredReplica("SET k v");
        judge();
        client("REPLICAOF " + REPLID + " ACCEPT", "REPLICAOF " + REPLID + " REFUSE");
        assertEquals("", state.refusedReplid());
        assertEquals(0, judge().get());
    }

    @Test
    void aReplicaWithoutKeysReportsWhereItsHistoryWasEmpty() {
        monitoredReplica("SET k v", "FLUSHALL");
        judge(Evidence.NONE);
        assertEquals("", state.emptyHistoryReplid());
        assertEquals(0, judge().get());
        assertEquals(state.replid(), state.emptyHistoryReplid());
        assertEquals(server.store.dataset.changes.offset(), state.emptyHistoryOffset());
    }

    @Test
    void aMasterWithholdsTheSyncOfTheLastCopyUntilItIsAccepted() {
        EmptyMasterPolicy policy = server.store.roles.emptyMaster;
        state.setStartedEmpty(true);
        server.store.reports.take(new ToStore.LastCopyFound(REPLID));
        server.advance(10 * EmptyMasterPolicy.FAILOVER_MILLIS);
        client("REPLICAOF " + REPLID + " ACCEPT");
        assertTrue(policy.withholdsSync(REPLID));
        assertFalse(policy.withholdsSync("f".repeat(40)));

        client("REPLICAOF " + state.replid() + " ACCEPT", "REPLICAOF " + REPLID + " REFUSE");
        assertFalse(policy.withholdsSync(REPLID));
    }

    @Test
    void aReplicaThatJoinsLongAfterTheRestartAcceptsTheMaster() {
        client("SET k v", AS_SENTINEL, FOLLOW);
        hello(1);
        server.advance(10_000);
        assertEquals(0, judge(Evidence.NONE).get());
    }

    @ParameterizedTest
    @CsvSource({
        "auto, default, other, 59999, true",
        "auto, default, other, 60000, false",
        "no, default, other, 0, false",
        "auto, application, other, 0, false",
        "auto, default, ?, 0, false",
        "auto, default, , 0, false"
    })
    void aMasterChecksItsReplicasForAMinuteAfterAnEmptyStart(
            String mode, String user, @Nullable String replid, long ageMillis, boolean checked) {
        client("CONFIG SET replica-refuse-empty-master " + mode);
        EmptyMasterPolicy policy = server.store.roles.emptyMaster;
        state.setStartedEmpty(true);
        policy.started();
        server.advance(ageMillis);
        assertEquals(checked, policy.mayHoldLostData(user, replid == null ? state.replid() : replid));
        client(FOLLOW);
        assertFalse(policy.mayHoldLostData(user, REPLID));
    }

    @Test
    void onlyTheFirstHistoryCountsAsStartedEmpty() {
        ReplicationState fresh = new ReplicationState();
        fresh.setStartedEmpty(true);
        fresh.renew();
        fresh.keepStream();
        assertTrue(fresh.startedEmpty());
        fresh.renew();
        assertFalse(fresh.startedEmpty());
    }
}

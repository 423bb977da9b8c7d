package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.ToStore;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.state.change.ReplicationState;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyMasterPolicyTest {

    private static final String REPLID = "e".repeat(40);
    private static final String AS_SENTINEL = "CLIENT SETNAME sentinel-0123abcd-cmd";
    private static final String FOLLOW = "REPLICAOF 10.0.0.1 6379";

    private final MemoryServer server = new MemoryServer();
    private final ReplicationState state = server.store.dataset.replication;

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
        return judge(true);
    }

    private void hello(int sentinel) {
        client("PUBLISH __sentinel__:hello 10.0.0.9,%d,id%d,0,m,10.0.0.1,6379,0".formatted(sentinel, sentinel))
                .close();
    }

    private AtomicLong judge(boolean recent) {
        AtomicLong keys = new AtomicLong(-1);
        server.store.roles.emptyMaster.judge(new ToStore.MasterLostData(state.term(), REPLID, recent), keys::set);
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
        assertEquals(1, judge(false).get());
        assertEquals(REPLID, state.refusedReplid());

        client("REPLICAOF " + REPLID + " ACCEPT");
        assertEquals(0, judge(false).get());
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

        client("REPLICAOF " + state.replid() + " ACCEPT");
        assertFalse(policy.withholdsSync(REPLID));
    }

    @Test
    void aReplicaThatJoinsLongAfterTheRestartAcceptsTheMaster() {
        client("SET k v", AS_SENTINEL, FOLLOW);
        hello(1);
        server.advance(10_000);
        assertEquals(0, judge(false).get());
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

package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.local.StreamIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterInfoTest {

    private static final String A = "a".repeat(40);
    private static final String B = "b".repeat(40);
    private static final String C = "c".repeat(40);
    private static final String NONE = StreamIdentity.NO_REPLID;

    private static String replication(String replid, String replid2, long second) {
        return "# Replication\r\nrole:master\r\nmaster_replid:" + replid + "\r\nmaster_replid2:" + replid2
                + "\r\nmaster_repl_offset:7\r\nsecond_repl_offset:" + second + "\r\n";
    }

    @Test
    void areReadOutOfInfo() {
        MasterInfo facts = MasterInfo.of(replication(A, B, 901) + "# Keyspace\r\ndb3:keys=1,expires=0,avg_ttl=0\r\n");
        assertFalse(facts.empty());
        assertEquals(900, shared(facts, B, NONE, -1));
        assertTrue(MasterInfo.of(replication(A, NONE, -1) + "# Keyspace\r\n").empty());
        assertTrue(MasterInfo.of(replication(A, NONE, -1)).empty());
        assertFalse(MasterInfo.of(replication(A, NONE, -1) + "db0:keys=1\r\n").empty());
        assertThrows(IllegalArgumentException.class, () -> MasterInfo.of("role:master\r\n"));
    }

    private static boolean emptyWithKeys(String loaded, String appendOnly, String seconds) {
        return MasterInfo.of(replication(A, NONE, -1) + "uptime_in_seconds:" + seconds + "\r\naof_enabled:" + appendOnly
                        + "\r\nrdb_last_load_keys_loaded:" + loaded + "\r\ndb0:keys=1\r\n")
                .empty();
    }

    /** A write right after the start must not make it look like a master with data. */
    @Test
    void aMasterIsEmptyForAMinuteAfterItStartedSo() {
        assertTrue(emptyWithKeys("0", "0", "5"));
        assertFalse(emptyWithKeys("7", "0", "5"), "it has loaded a dump");
        assertFalse(emptyWithKeys("0", "1", "5"), "it may have loaded an append-only file");
        assertFalse(emptyWithKeys("0", "0", "60"));
    }

    /** The replica is at offset 1000 of history B, and the master at offset 7. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an empty restart, started_empty:1, 0, true",
        "an empty restart long ago, started_empty:1 uptime_in_seconds:600, 0, true",
        "early writes with an AOF, started_empty:1 aof_enabled:1 uptime_in_seconds:1 db0:keys=1, 0, true",
        "writes for a minute, started_empty:1 uptime_in_seconds:60 db0:keys=1, 0, true",
        "an old empty dump, started_empty:1, 8, true",
        "a dump that has every write, started_empty:1, 1001, false",
        "a promoted replica or a new ID, started_empty:0, 0, false",
        "an empty Redis, aof_enabled:1, 0, true",
        "Redis with early writes, rdb_last_load_keys_loaded:0 aof_enabled:0 uptime_in_seconds:1 db0:keys=1, 0, true",
        "Redis after loading its AOF, rdb_last_load_keys_loaded:0 aof_enabled:1 uptime_in_seconds:1 db0:keys=1, 0, false",
        "a promoted Redis, aof_enabled:0, 8, false"
    })
    void onlyARestartLosesData(String name, String fields, long secondOffset, boolean lost) {
        String history = secondOffset == 0 ? replication(A, NONE, -1) : replication(A, B, secondOffset);
        MasterInfo info = MasterInfo.of(history + fields.replace(" ", "\r\n") + "\r\n");
        assertEquals(lost, info.lostDataOf(new StreamIdentity(B, NONE, -1, 1000)));
    }

    private static long shared(MasterInfo facts, String replid, String replid2, long second) {
        return facts.sharedWith(new StreamIdentity(replid, replid2, second, 1000));
    }

    @Test
    void sayWhereHistoriesPart() {
        assertEquals(1000, shared(MasterInfo.of(replication(A, NONE, -1)), A, NONE, -1), "the same one");
        assertEquals(
                900, shared(MasterInfo.of(replication(B, A, 901)), A, NONE, -1), "it was promoted, this node was not");
        assertEquals(
                800, shared(MasterInfo.of(replication(A, NONE, -1)), B, A, 801), "this node was promoted, it was not");
        assertEquals(800, shared(MasterInfo.of(replication(C, A, 901)), B, A, 801), "both were, this one first");
        assertEquals(700, shared(MasterInfo.of(replication(C, A, 701)), B, A, 801), "both were, that one first");
        assertEquals(MasterInfo.UNRELATED, shared(MasterInfo.of(replication(C, NONE, -1)), A, NONE, -1));
        assertEquals(MasterInfo.UNRELATED, shared(MasterInfo.of(replication(C, B, 5)), A, NONE, -1));
    }
}

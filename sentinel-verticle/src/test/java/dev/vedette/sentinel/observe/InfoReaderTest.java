package dev.vedette.sentinel.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.sentinel.decide.DatasetSummary;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.Persistence;
import org.junit.jupiter.api.Test;

class InfoReaderTest {

    private static final String ONE = "1".repeat(40);
    private static final String TWO = "2".repeat(40);

    private static DatasetSummary contents(String... lines) {
        return InfoReader.read(String.join("\r\n", lines), Info.Role.MASTER).contents();
    }

    @Test
    void whatANodeHoldsIsReadFromFourSections() {
        assertEquals(
                new DatasetSummary(ONE, TWO, 99, 500, 12, false, "", false, null),
                contents(
                        "# Persistence",
                        "loading:0",
                        "rdb_last_load_keys_expired:0",
                        "rdb_last_load_keys_loaded:7",
                        "aof_enabled:0",
                        "# Replication",
                        "role:slave",
                        "slave_repl_offset:1",
                        "master_replid:" + ONE,
                        "master_replid2:" + TWO,
                        "master_repl_offset:500",
                        "second_repl_offset:100",
                        "# Keyspace",
                        "db0:keys=10,expires=0,avg_ttl=0",
                        "db15:keys=2,expires=1,avg_ttl=3"));
    }

    @Test
    void aMasterThatStartedWithNothingSaysSo() {
        assertEquals(
                new DatasetSummary(ONE, "", -2, 0, 0, true, "", true, new DatasetSummary.Position(TWO, 70)),
                contents(
                        "empty_history_replid:" + TWO,
                        "empty_history_offset:70",
                        "uptime_in_seconds:3",
                        "loading:0",
                        "rdb_last_load_keys_expired:0",
                        "rdb_last_load_keys_loaded:0",
                        "aof_enabled:0",
                        "master_replid:" + ONE,
                        "master_replid2:" + "0".repeat(40),
                        "master_repl_offset:0",
                        "second_repl_offset:-1",
                        "# Keyspace"));
    }

    @Test
    void withAnAppendOnlyFileNothingLoadedFromADumpMeansNothing() {
        assertEquals(
                false,
                contents("rdb_last_load_keys_loaded:0", "aof_enabled:1", "# Keyspace", "db0:keys=1,expires=0")
                        .loadedNothing());
    }

    @Test
    void whileItLoadsAndWhereItDoesNotSayTheNumberOfKeysIsUnknown() {
        assertEquals(
                DatasetSummary.KEYS_UNKNOWN,
                contents("loading:1", "# Keyspace", "db0:keys=3,expires=0").keys());
        assertEquals(DatasetSummary.KEYS_UNKNOWN, contents("role:master").keys());
    }

    private static Persistence persistence(String... lines) {
        return InfoReader.read(String.join("\r\n", lines), Info.Role.MASTER).persistence();
    }

    @Test
    void aDiskThatFailsIsSeenByTheLastSnapshotAndByTheAppendOnlyFile() {
        assertEquals(
                new Persistence(false, false, 1700000000, false, false),
                persistence(
                        "loading:0",
                        "async_loading:0",
                        "rdb_last_save_time:1700000000",
                        "rdb_last_bgsave_status:ok",
                        "aof_last_write_status:ok"));
        assertEquals(true, persistence("rdb_last_bgsave_status:err").failing());
        assertEquals(true, persistence("aof_last_write_status:err").failing());
        assertEquals(true, persistence("async_loading:1").loading());
        assertEquals(Persistence.UNKNOWN, persistence("role:master"));
    }
}

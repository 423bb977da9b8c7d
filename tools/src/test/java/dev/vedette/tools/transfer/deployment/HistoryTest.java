package dev.vedette.tools.transfer.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private static final History AT_100 = new History("process", "a", 100, true);

    private static InfoFields master(String runId, String id, String previousId, long secondOffset) {
        return InfoFields.parse(String.join(
                "\n",
                "# Replication",
                "run_id:" + runId,
                "master_replid:" + id,
                "master_replid2:" + previousId,
                "second_repl_offset:" + secondOffset,
                "master_repl_offset:500"));
    }

    @Test
    void aProcessKeepsItsHistoryUnlessItHasBeenAReplica() {
        assertTrue(AT_100.isContinuedBy(master("process", "a", "z", 7)));
        assertTrue(AT_100.isContinuedBy(master("process", "b", "000", -1)));
        assertFalse(AT_100.isContinuedBy(master("process", "c", "b", 400)));
    }

    @Test
    void aPromotedReplicaMustHaveTheLastByte() {
        assertTrue(AT_100.isContinuedBy(master("other", "b", "a", 101)));
        assertFalse(AT_100.isContinuedBy(master("other", "b", "a", 100)));
    }

    @Test
    void aRestartOrAnOffsetWithoutABacklogProvesNothing() {
        assertEquals(History.UNRELATED, AT_100.sharedBy(master("other", "b", "000", -1)));
        assertFalse(new History("process", "a", 0, false).isContinuedBy(master("other", "b", "a", 1)));
    }
}

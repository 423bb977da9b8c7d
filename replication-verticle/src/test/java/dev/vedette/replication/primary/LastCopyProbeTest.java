package dev.vedette.replication.primary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastCopyProbeTest {

    private static Reply bulk(String text) {
        return new Reply.Bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a monitored replica with keys, 0, db3:keys=1, 1, true",
        "an empty cache, 0, '', 3, false",
        "no sentinels, 0, db0:keys=1, 0, false",
        "a server that has just joined, -1, db0:keys=1, 3, false"
    })
    void onlyDataThatSentinelsCanPromoteIsProtected(
            String name, long downSeconds, String keyspace, long sentinels, boolean protect) {
        List<Reply> replies = List.of(
                bulk("# Replication\r\nmaster_link_down_since_seconds:" + downSeconds + "\r\n"),
                bulk("# Keyspace\r\n" + keyspace),
                new Reply.Array(List.of(bulk("__sentinel__:hello"), new Reply.Int(sentinels))));
        assertEquals(protect, LastCopyProbe.needsProtection(replies));
    }

    @Test
    void aReplicaThatRefusesTheProbeIsServed() {
        assertFalse(LastCopyProbe.needsProtection(Collections.nCopies(3, new Reply.Error("NOPERM"))));
    }
}

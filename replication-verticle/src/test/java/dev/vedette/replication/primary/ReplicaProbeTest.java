package dev.vedette.replication.primary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaProbeTest {

    private static final Reply DENIED = new Reply.Error("NOPERM");

    private static Reply bulk(String text) {
        return new Reply.Bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A missing value stands for a command that masteruser may not run. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a monitored replica with keys, 0, db3:keys=1, 1, PROMOTABLE",
        "an empty cache, 0, '', 3, EMPTY",
        "no sentinels, 0, db0:keys=1, 0, EXPENDABLE",
        "a server that has just joined or restarted, -1, db0:keys=1, 3, UNKNOWN",
        "no permissions, 0, , , UNKNOWN",
        "no +info, 0, , 1, UNKNOWN",
        "no +info and no sentinels, 0, , 0, EXPENDABLE",
        "no +pubsub, 0, db0:keys=1, , UNKNOWN",
        "no +pubsub and no keys, 0, '', , EMPTY"
    })
    void onlyDataThatSentinelsCannotPromoteIsExpendable(
            String name,
            long downSeconds,
            @Nullable String keyspace,
            @Nullable Long sentinels,
            ReplicaProbe.Data expected) {
        List<Reply> replies = List.of(
                keyspace == null
                        ? DENIED
                        : bulk("# Replication\r\nmaster_link_down_since_seconds:" + downSeconds + "\r\n"),
                keyspace == null ? DENIED : bulk("# Keyspace\r\n" + keyspace),
                sentinels == null
                        ? DENIED
                        : new Reply.Array(List.of(bulk("__sentinel__:hello"), new Reply.Int(sentinels))));
        assertEquals(expected, ReplicaProbe.data(replies));
    }
}

package dev.vedette.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.info.InfoFields;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ListedReplicaTest {

    private static final String LINE = "ip=[0:0:0:0:0:0:0:1],port=6380,state=online,offset=14,lag=1";

    @Test
    void readsEveryForm() {
        List<ListedReplica> replicas = ListedReplica.allIn(InfoFields.parse("# Replication\nslave_priority:1\nslave0:"
                + LINE + "\nslave1:a,6381,send_bulk\nslave2:ip=b,port=0,state=online,offset=0,lag=0\n"));
        assertEquals(
                List.of(
                        new ListedReplica("[0:0:0:0:0:0:0:1]", 6380, "online", 14, 1),
                        new ListedReplica("a", 6381, "send_bulk", -1, -1),
                        new ListedReplica("b", 0, "online", 0, 0)),
                replicas);
        assertEquals("[::1]:6380", replicas.getFirst().address().bracketed());
        assertEquals(2, replicas.stream().filter(ListedReplica::listens).count());
    }

    @Test
    void aDamagedLineNeverGivesAnInvalidPort() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder line = new StringBuilder(LINE);
            for (int edits = random.nextInt(6); edits > 0; edits--) {
                int at = random.nextInt(line.length());
                line.replace(at, at + random.nextInt(3), "" + ",=:9-".charAt(random.nextInt(5)));
            }
            int port = Objects.requireNonNull(ListedReplica.parse("slave0", line.toString()))
                    .address()
                    .port();
            assertTrue(port >= 0 && port <= 65535, line.toString());
        }
    }
}

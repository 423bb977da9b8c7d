package dev.vedette.store.replication.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.net.HostPort;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.persistence.aof.StoredPosition;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TailRecoveryTest {

    private static final String INCR = "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";

    private static List<String> taken(int replicas, OtherServers network, String... configuration) {
        List<String> tails = new ArrayList<>();
        new TailRecovery(
                        new MemoryServer(configuration).store.instance,
                        new MemoryServer(configuration).store.commands,
                        network,
                        new StoredPosition.TailRequest(
                                IntStream.range(0, replicas)
                                        .mapToObj(port -> new HostPort("replica", port))
                                        .toList(),
                                "id",
                                7,
                                0),
                        tail -> tails.add(ByteText.of(tail)))
                .start();
        return tails;
    }

    @Test
    void theLongestTailIsTakenOnceAllHaveAnsweredOrFailed() {
        List<List<Reply>> answers = List.of(
                List.of(Reply.Bulk.of(INCR)),
                List.of(Reply.Bulk.of(INCR + INCR)),
                List.of(),
                List.of(new Reply.Error("ERR Unrecognized REPLCONF option: tail")),
                List.of(Reply.Bulk.of("")));
        assertEquals(
                List.of(INCR + INCR),
                taken(answers.size(), (to, _, opening, commands, replies) -> replies.accept(answers.get(to.port()))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*1\r\n$8\r\nSHUTDOWN\r\n",
                "*1\r\n$4\r\nNOPE\r\n",
                "*1\r\n$5\r\nMULTI\r\n",
                "*2\r\n$4\r\nIN",
                "INCR n\r\n",
                "*x\r\n"
            })
    void whatNoMasterSendsIsNotTaken(String end) {
        assertEquals(
                List.of(""),
                taken(1, (to, _, opening, commands, replies) -> replies.accept(List.of(Reply.Bulk.of(INCR + end)))));
    }

    @Test
    void itLogsInWithWhatItsReplicasKnow() {
        OtherServers guarded = (to, _, opening, commands, replies) -> replies.accept(List.of(
                ByteText.of(opening.getFirst().getLast()).equals("secret")
                        ? Reply.Bulk.of(INCR)
                        : new Reply.Error("NOAUTH Authentication required.")));
        assertEquals(List.of(INCR), taken(1, guarded, "masterauth secret", "requirepass other"));
        assertEquals(List.of(INCR), taken(1, guarded, "requirepass secret"));
        assertEquals(List.of(""), taken(1, guarded, "requirepass secret", "user replica on >own +psync +replconf"));
    }
}

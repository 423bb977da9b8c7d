package dev.vedette.store.family.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** SORT ALPHA replies in the locale's order, but STORE uses byte order. */
class SortLocaleTest {

    private final MemoryClient client = new MemoryServer("locale-collate de_DE.UTF-8").client();

    private List<String> ask(String... words) {
        Reply reply = Objects.requireNonNull(client.command(words));
        return reply.elements().stream()
                .map(element -> ByteText.decode(ByteText.of(((Reply.Bulk) element).bytes())))
                .toList();
    }

    private void add(String... words) {
        for (String word : words) {
            client.command("RPUSH", "words", ByteText.of(word.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void answersFollowTheLocale() {
        add("Zebra", "äpfel", "apfel", "b", "B");
        assertEquals(List.of("apfel", "äpfel", "b", "B", "Zebra"), ask("SORT", "words", "ALPHA"));
        assertEquals(List.of("Zebra", "B", "b", "äpfel", "apfel"), ask("SORT_RO", "words", "ALPHA", "DESC"));
        assertEquals(List.of("äpfel", "b"), ask("SORT", "words", "ALPHA", "LIMIT", "1", "2"));
    }

    @Test
    void whatIsStoredIsTheSameOnEveryReplica() {
        add("Zebra", "äpfel", "apfel", "b", "B");
        client.command("SORT", "words", "ALPHA", "STORE", "sorted");
        assertEquals(List.of("B", "Zebra", "apfel", "b", "äpfel"), ask("LRANGE", "sorted", "0", "-1"));
    }

    @Test
    void weightsAreWordsToo() {
        add("1", "2", "3", "4");
        client.command("MSET", "name:1", "b", "name:2", "C", "name:3", "a");
        assertEquals(List.of("4", "3", "1", "2"), ask("SORT", "words", "ALPHA", "BY", "name:*"));
    }

    @Test
    void scoresAndRangesStayBytewise() {
        client.command("ZADD", "set", "0", "b", "0", "B", "0", "a");
        assertEquals(List.of("B", "a", "b"), ask("ZRANGE", "set", "-", "+", "BYLEX"));
    }
}

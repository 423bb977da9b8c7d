package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A connection that sends the model's writes and reads whole datasets. Commands are given as space-separated text. */
final class Client implements AutoCloseable {

    private final TestClient client;

    Client(int port) throws IOException {
        client = new TestClient(port);
    }

    static byte[] encode(String command) {
        return RespEncoder.commandBytes(arguments(command));
    }

    private static byte[][] arguments(String command) {
        return Stream.of(command.split(" ", -1)).map(ByteText::bytes).toArray(byte[][]::new);
    }

    private List<Reply> pipeline(List<String> commands) throws IOException {
        return client.pipeline(commands.stream().map(Client::arguments).toList());
    }

    /** Runs commands that must succeed, and returns the last reply. */
    Reply run(String... commands) throws IOException {
        List<Reply> replies = pipeline(List.of(commands));
        assertFalse(replies.stream().anyMatch(Reply::isError), () -> List.of(commands) + ": " + replies);
        return replies.getLast();
    }

    /** Sends a write and returns its reply, which may be an error. Returns only after a short-lived key has expired. */
    Reply send(Write write) throws IOException {
        List<String> commands = new ArrayList<>(write.commands());
        if (commands.size() > 1) {
            commands.addFirst("MULTI");
            commands.add("EXEC");
        }
        commands.addFirst("SELECT " + write.database());
        Reply reply = pipeline(commands).getLast();
        if (write.expiresKey()) {
            long expiryMillis = System.currentTimeMillis() + 1;
            Eventually.match("the key has expired", System::currentTimeMillis, now -> now > expiryMillis);
        }
        return reply;
    }

    Map<String, String> info(String section) throws IOException {
        return client.info(section);
    }

    String info(String section, String field) throws IOException {
        return client.info(section, field);
    }

    /** Reads all live keys. Expired keys are not accessed, so they stay in the server's memory and files. */
    Dataset dataset() throws IOException {
        Iterator<Reply> listings = pipeline(Write.DATABASES.stream()
                        .flatMap(database -> Stream.of("SELECT " + database, "KEYS *"))
                        .toList())
                .iterator();
        Dataset dataset = Dataset.empty();
        for (int database : Write.DATABASES) {
            listings.next();
            Reply listing = listings.next();
            assertFalse(listing.isError(), listing::toString);
            List<String> keys = texts(listing).toList();
            List<String> reads = new ArrayList<>(List.of("SELECT " + database));
            for (String key : keys) {
                reads.add(key.startsWith("l") ? "LRANGE " + key + " 0 -1" : "MGET " + key);
                reads.add("PEXPIRETIME " + key);
            }
            Iterator<Reply> replies = pipeline(reads).listIterator(1);
            for (String key : keys) {
                String text = texts(replies.next()).collect(Collectors.joining(","));
                dataset.keys(database).put(key, new Dataset.Value(text, ((Reply.Int) replies.next()).value()));
            }
        }
        return dataset;
    }

    private static Stream<String> texts(Reply array) {
        return array.elements().stream().map(element -> String.valueOf(element.text()));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

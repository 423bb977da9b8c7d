package dev.vedette.tools.connection;

import static dev.vedette.tools.fixture.ScriptedServer.bulk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.client.Endpoint;
import dev.vedette.tools.compare.ValueHash;
import dev.vedette.tools.fixture.ScriptedServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads values that grow faster than they are read: every page is full, unless the request limits it. */
class PagedValueIT {

    private static final int SIZE = 700;
    private static final int PAGE = 500;
    private static final int COMMANDS_MAX = 100;

    private final AtomicInteger commands = new AtomicInteger();

    @Test
    void theReadingOfAGrowingValueEnds() throws Exception {
        try (ScriptedServer fake = new ScriptedServer(this::reply, () -> "");
                Connector connector = new Connector(new CredentialOptions())) {
            ServerReader server = ServerReader.open(connector, Endpoint.of("127.0.0.1", fake.port()));
            for (String type : List.of("string", "list", "zset", "set", "hash", "stream")) {
                commands.set(0);
                ValueHash hash = new ValueHash();
                assertTrue(new PagedValue(server, type, hash, _ -> false).read(type, new ValueSize(SIZE, SIZE)));
                assertEquals(type, hash.state(-1).type());
            }
        }
    }

    /** Each key is named after its type. */
    private String reply(List<String> command) {
        if (commands.incrementAndGet() > COMMANDS_MAX) {
            return "-ERR the reading does not end\r\n";
        }
        String lastId = bulk(SIZE + "-0");
        return switch (command.getFirst()) {
            case "INFO" -> bulk("# Replication\r\nrole:master\r\n");
            case "TYPE" -> bulk(command.get(1));
            case "STRLEN", "LLEN", "ZCARD", "SCARD", "HLEN", "XLEN" -> ":" + SIZE + "\r\n";
            case "GETRANGE" -> bulk("1".repeat(rangeLength(command)));
            case "LRANGE" -> ones(rangeLength(command));
            case "ZRANGE" -> ones(2 * rangeLength(command));
            case "SSCAN", "HSCAN" -> array(bulk("1"), ones(PAGE));
            case "XINFO" ->
                command.get(1).equals("STREAM")
                        ? array(bulk("last-generated-id"), lastId)
                        : array(array(bulk("name"), bulk("group")));
            case "XRANGE" -> entries(command.get(2), command.get(3));
            case "XPENDING" ->
                command.size() == 3
                        ? array(":" + SIZE + "\r\n", bulk("1-0"), lastId, array())
                        : entries(command.get(3), command.get(4));
            default -> "-ERR unknown command\r\n";
        };
    }

    private static int rangeLength(List<String> command) {
        return Integer.parseInt(command.get(3)) - Integer.parseInt(command.get(2)) + 1;
    }

    private static String entries(String from, String to) {
        int first = from.equals("-") ? 1 : millis(from) + 1;
        return array(IntStream.rangeClosed(first, to.equals("+") ? Integer.MAX_VALUE : millis(to))
                .limit(PAGE)
                .mapToObj(millis -> array(bulk(millis + "-0"), bulk("x")))
                .toArray(String[]::new));
    }

    private static int millis(String id) {
        return Integer.parseInt(id.replaceAll("\\(|-0", ""));
    }

    private static String ones(int count) {
        return array(Stream.generate(() -> bulk("1")).limit(count).toArray(String[]::new));
    }

    private static String array(String... elements) {
        return "*" + elements.length + "\r\n" + String.join("", elements);
    }
}

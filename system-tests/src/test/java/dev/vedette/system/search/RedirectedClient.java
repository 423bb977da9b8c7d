package dev.vedette.system.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A client that follows MOVED, with one connection per server. Not thread-safe. */
final class RedirectedClient implements AutoCloseable {

    private final Map<Integer, TestClient> connections = new HashMap<>();

    /** Like {@link #attempt}, and asserts that the reply is not an error. */
    Reply call(int port, Object... command) throws IOException {
        Reply reply = attempt(port, command);
        assertFalse(reply.isError(), () -> describe(command) + " failed: " + reply.text());
        return reply;
    }

    /** Flattens lists, and sends byte arrays as they are and other arguments as UTF-8 text. */
    Reply attempt(int port, Object... command) throws IOException {
        byte[][] arguments = flatten(command)
                .map(argument -> argument instanceof byte[] bytes
                        ? bytes
                        : argument.toString().getBytes(UTF_8))
                .toArray(byte[][]::new);
        // During a handover, the source and the target can redirect to each other, and a search can find no owner.
        int[] target = {port};
        return Eventually.match("a final reply", () -> connection(target[0]).call(arguments), reply -> {
            String error = reply instanceof Reply.Error(String text) ? text : "";
            if (error.startsWith("MOVED ")) {
                target[0] = Integer.parseInt(error.substring(error.lastIndexOf(':') + 1));
            }
            return !error.startsWith("MOVED ") && !error.startsWith("TRYAGAIN Cannot search shard");
        });
    }

    static String describe(Object... command) {
        return flatten(command)
                .map(argument -> argument instanceof byte[] bytes ? Arrays.toString(bytes) : argument)
                .toList()
                .toString();
    }

    private static Stream<Object> flatten(Object... command) {
        return Stream.of(command)
                .flatMap(argument -> argument instanceof List<?> list ? list.stream() : Stream.of(argument));
    }

    private TestClient connection(int port) throws IOException {
        TestClient connection = connections.get(port);
        if (connection == null) {
            connection = new TestClient(port);
            connections.put(port, connection);
        }
        return connection;
    }

    @Override
    public void close() throws IOException {
        for (TestClient connection : connections.values()) {
            connection.close();
        }
    }
}

package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/**
 * Runs {@code vedette cluster} and test clients against a cluster.
 *
 * @param password the password that the servers require, or null
 */
public record ClusterTool(@Nullable String password) {

    public ClusterTool() {
        this(null);
    }

    /** Prepares {@code vedette cluster} as a process. */
    Program tool(Object... arguments) {
        return Program.bin("vedette", "cluster", words(arguments));
    }

    /** Runs the tool in this JVM, which is faster. It must exit with this status and print this text. */
    public void expect(int status, String text, Object... arguments) {
        StringWriter printed = new StringWriter();
        assertEquals(status, ClusterCommand.execute(words(arguments), new PrintWriter(printed)), printed::toString);
        assertTrue(printed.toString().contains(text), printed::toString);
    }

    /** Flattens lists, replaces nodes by their addresses, and adds the password. */
    private List<String> words(Object... arguments) {
        return Stream.concat(Stream.of(arguments), password == null ? Stream.empty() : Stream.of("-a", password))
                .flatMap(argument -> argument instanceof List<?> list ? list.stream() : Stream.of(argument))
                .map(argument -> argument instanceof Node node ? node.address() : String.valueOf(argument))
                .toList();
    }

    Reply call(Node node, String... command) throws IOException {
        try (TestClient client = node.connect()) {
            if (password != null) {
                client.call("AUTH", password);
            }
            return client.call(command);
        }
    }

    String text(Node node, String... command) throws IOException {
        return String.valueOf(call(node, command).text());
    }

    /** Sums DBSIZE. An error such as LOADING fails an assertion, so that a wait retries. */
    long keys(List<Node> masters) throws IOException {
        long keys = 0;
        for (Node master : masters) {
            Reply size = call(master, "DBSIZE");
            keys += assertInstanceOf(Reply.Int.class, size, size::toString).value();
        }
        return keys;
    }

    RedisClusterClient client(Node seed) {
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort("127.0.0.1", seed.port())))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .password(password)
                        .socketTimeoutMillis(60_000)
                        .build())
                .build();
    }

    /** Writes {@code key:N} with the value N and padding. */
    static void fill(RedisClusterClient client, int count, int paddingBytes) {
        try (var pipeline = client.pipelined()) {
            for (int i = 0; i < count; i++) {
                pipeline.set("key:" + i, i + " ".repeat(paddingBytes));
            }
        }
    }

    static void assertFilled(RedisClusterClient client, int count) {
        List<redis.clients.jedis.Response<String>> values = new ArrayList<>();
        try (var pipeline = client.pipelined()) {
            for (int i = 0; i < count; i++) {
                values.add(pipeline.get("key:" + i));
            }
        }
        for (int i = 0; i < count; i++) {
            assertEquals(
                    Integer.toString(i), String.valueOf(values.get(i).get()).strip(), "key:" + i);
        }
    }
}

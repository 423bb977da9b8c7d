package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.launcher.node.ServerNode;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.tools.shards.ClusterCommand;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Starts cluster-mode servers, and runs {@code vedette cluster} and test clients against them. */
public final class ManagedCluster implements AutoCloseable {

    final Servers servers;

    private final Path directory;
    private final List<Runnable> stops = new ArrayList<>();

    /** The password that the servers require, or null. */
    private final @Nullable String password;

    public ManagedCluster(Path directory, @Nullable String password) {
        this.servers = new Servers(directory);
        this.directory = directory;
        this.password = password;
    }

    private String[] configuration(String... more) {
        List<String> lines = new ArrayList<>(List.of(
                "cluster-enabled yes",
                "cluster-port " + Ports.reserve(),
                "save \"\"",
                "repl-diskless-sync-delay 0",
                "enable-debug-command yes"));
        if (password != null) {
            lines.addAll(List.of("requirepass " + password, "masterauth " + password));
        }
        lines.addAll(List.of(more));
        return lines.toArray(String[]::new);
    }

    List<Node> startProcesses(Maker maker, int count, String... config) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(servers.start(maker, configuration(config)));
        }
        return nodes;
    }

    /** Starts servers in this JVM, which is faster. The nodes returned have no process to signal or to wait for. */
    public List<Node> start(int count, String... config) throws IOException, FatalConfigException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Path home = directory.resolve("embedded" + stops.size());
            Node node = new Node(Maker.VEDETTE, Node.Kind.SERVER, home, Ports.reserve());
            node.configure(List.of(configuration(config)));
            NodeLog log = new NodeLog("server");
            log.writeTo(node.file("log"));
            Vertx vertx = Vertx.vertx(NodeVertx.options(1));
            ServerConfig parsed =
                    ServerConfig.parse(node.file("node.conf"), "shutdown-on-sigint nosave now force", home, false);
            ServerNode server = ServerNode.of(vertx, parsed, log, status -> {});
            stops.add(() -> {
                server.shutdown("INT").otherwiseEmpty().await();
                vertx.close().await();
            });
            server.start().await();
            nodes.add(node);
        }
        return nodes;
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
                .map(argument -> argument instanceof Node node ? address(node) : String.valueOf(argument))
                .toList();
    }

    static String address(Node node) {
        return "127.0.0.1:" + node.port();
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

    long keys(List<Node> masters) throws IOException {
        long keys = 0;
        for (Node master : masters) {
            keys += Long.parseLong(text(master, "DBSIZE"));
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

    @Override
    public void close() throws IOException {
        stops.forEach(Runnable::run);
        servers.close();
    }
}

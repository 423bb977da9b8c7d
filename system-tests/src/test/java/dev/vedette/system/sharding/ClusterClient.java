package dev.vedette.system.sharding;

import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.NpmProject;
import dev.vedette.testkit.Program;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.util.JedisURIHelper;

/**
 * One library's cluster client. Each is given a single seed node and finds the others itself.
 *
 * @param get returns the value, or "null" for a missing key
 */
record ClusterClient(String name, Setter set, Getter get, Runnable close) {

    private static final int TIMEOUT_MILLIS = 15_000;

    interface Setter {
        void call(String key, String value) throws Exception;
    }

    interface Getter {
        String call(String key) throws Exception;
    }

    static ClusterClient jedis(URI seed) {
        RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(JedisURIHelper.getHostAndPort(seed)))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .password(JedisURIHelper.getPassword(seed))
                        .build())
                .build();
        return new ClusterClient("Jedis", client::set, key -> String.valueOf(client.get(key)), client::close);
    }

    /** Has the default cluster options. */
    static ClusterClient lettuce(URI seed) {
        RedisURI uri = RedisURI.create(seed);
        uri.setTimeout(Duration.ofMillis(TIMEOUT_MILLIS));
        return lettuce(io.lettuce.core.cluster.RedisClusterClient.create(uri));
    }

    static ClusterClient refreshingLettuce(int port) {
        var client = io.lettuce.core.cluster.RedisClusterClient.create(RedisURI.builder()
                .withHost("127.0.0.1")
                .withPort(port)
                .withTimeout(Duration.ofMillis(TIMEOUT_MILLIS))
                .build());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .enablePeriodicRefresh(Duration.ofSeconds(1))
                        .build())
                // Lettuce would refuse a redirection to a node that has joined since its last refresh.
                .validateClusterNodeMembership(false)
                .build());
        return lettuce(client);
    }

    private static ClusterClient lettuce(io.lettuce.core.cluster.RedisClusterClient client) {
        RedisAdvancedClusterCommands<String, String> commands = client.connect().sync();
        return new ClusterClient("Lettuce", commands::set, key -> String.valueOf(commands.get(key)), client::shutdown);
    }

    static ClusterClient vertx(int port) {
        Vertx vertx = Vertx.vertx();
        Redis client = Redis.createClient(
                vertx,
                new RedisOptions().setType(RedisClientType.CLUSTER).addConnectionString("redis://127.0.0.1:" + port));
        return new ClusterClient(
                "Vert.x",
                (key, value) -> client.send(Request.cmd(Command.SET).arg(key).arg(value))
                        .await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS),
                key -> String.valueOf(
                        client.send(Request.cmd(Command.GET).arg(key)).await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)),
                () -> vertx.close().await());
    }

    /** Runs src/test/ioredis/cluster.js. */
    static ClusterClient ioredis(URI seed) throws Exception {
        Path script = NpmProject.install("ioredis", "cluster.js");
        return script(
                "ioredis",
                Program.of("node", script, seed, TIMEOUT_MILLIS),
                script.resolveSibling("stderr-cluster-" + seed.getPort()));
    }

    static ClusterClient redisPy(URI seed, Path directory) throws Exception {
        Path script = Checkout.file("system-tests/src/test/redis-py/cluster_client.py");
        return script("redis-py", Program.of("redis-py-python", script, seed), directory.resolve("stderr-redis-py"));
    }

    /** The script reads one command per line, and prints "ok REPLY" or "failed REASON". */
    private static ClusterClient script(String name, Program program, Path errors) throws IOException {
        Process process = program.startPiped(errors);
        Writer commands = process.outputWriter(StandardCharsets.UTF_8);
        BufferedReader replies = process.inputReader(StandardCharsets.UTF_8);
        Getter command = line -> {
            commands.write(line + "\n");
            commands.flush();
            String reply = replies.readLine();
            if (reply == null || !reply.startsWith("ok ")) {
                throw new IOException(name + ": " + reply);
            }
            return reply.substring("ok ".length());
        };
        return new ClusterClient(
                name,
                (key, value) -> command.call("SET " + key + " " + value),
                key -> command.call("GET " + key),
                () -> process.destroyForcibly().onExit().join());
    }
}

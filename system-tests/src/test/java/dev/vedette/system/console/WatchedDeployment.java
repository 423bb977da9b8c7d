package dev.vedette.system.console;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.system.inprocess.InProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** An in-process deployment, and a console that watches it. */
record WatchedDeployment(VedetteDeployment redis, ConsoleOptions options, ConsoleClient console)
        implements AutoCloseable {

    private static final String PASSWORD = "@secret word";
    private static final int TIMEOUT_MILLIS = 60_000;

    static VedetteOptions quorum() {
        return new VedetteOptions().setReplicas(2).setWriteQuorum(true);
    }

    static WatchedDeployment group(Path directory) {
        return group(quorum(), directory);
    }

    static WatchedDeployment group(VedetteOptions servers, Path directory) {
        VedetteDeployment redis = InProcess.deployment(servers.setSentinels(3));
        return watch(redis, new ConsoleOptions().withSentinels(List.copyOf(redis.sentinelAddresses())), directory);
    }

    /** The console is given only the first master. */
    static WatchedDeployment cluster(VedetteOptions shards, Path directory) {
        VedetteDeployment redis = InProcess.deployment(shards.setPassword(PASSWORD));
        return watch(
                redis,
                new ConsoleOptions()
                        .withNodes(List.of(redis.master().address()))
                        .withNodeLogin("", PASSWORD),
                directory);
    }

    private static WatchedDeployment watch(VedetteDeployment redis, ConsoleOptions nodes, Path directory) {
        ConsoleOptions options =
                nodes.withHistoryFile(directory.resolve("failovers.json").toString());
        return new WatchedDeployment(redis, options, ConsoleClient.withDefaultTiming(options));
    }

    static Jedis connect(VedetteNode node) {
        return new Jedis(node.uri(), TIMEOUT_MILLIS);
    }

    RedisClusterClient clusterClient() {
        return RedisClusterClient.builder()
                .nodes(Set.of(HostAndPort.from(redis.master().address())))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .password(PASSWORD)
                        .socketTimeoutMillis(TIMEOUT_MILLIS)
                        .build())
                .build();
    }

    /** Writes {@code item:N} with the value {@code value N} to a cluster. */
    void fill(int keys) {
        try (RedisClusterClient client = clusterClient();
                var pipeline = client.pipelined()) {
            for (int i = 0; i < keys; i++) {
                pipeline.set("item:" + i, "value " + i);
            }
        }
    }

    List<VedetteNode> replicasOf(VedetteNode master) {
        try (Jedis jedis = connect(master)) {
            String info = jedis.info("replication");
            return redis.servers().stream()
                    .filter(node -> info.contains(",port=" + node.port() + ","))
                    .toList();
        }
    }

    @Override
    public void close() {
        console.close();
        redis.close();
    }
}

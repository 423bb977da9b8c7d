package dev.vedette.junit5.impl.spring;

import static dev.vedette.junit5.impl.spring.Reflection.call;
import static java.util.Objects.requireNonNull;

import dev.vedette.embedded.VedetteNode;
import java.util.List;

/** Replaces the servers in the configuration of Redisson's starter, whose YAML overrides the connection details. */
final class RedissonConnection {

    static final String CUSTOMIZER_TYPE = "org.redisson.spring.starter.RedissonAutoConfigurationCustomizer";

    private static final String SINGLE = "SingleServer";
    private static final String SENTINEL = "SentinelServers";
    private static final String CLUSTER = "ClusterServers";
    private static final List<String> MODES =
            List.of(SINGLE, SENTINEL, CLUSTER, "MasterSlaveServers", "ReplicatedServers");

    private RedissonConnection() {}

    static Object customizer(Class<?> type, Target target) {
        return Reflection.implement(type, (proxy, method, arguments) -> {
            redirect(arguments[0], target);
            return null;
        });
    }

    /** Keeps the codec and the database. Timeouts and pool sizes are kept if the mode is the deployment's. */
    private static void redirect(Object config, Target target) {
        String mode = target.isCluster() ? CLUSTER : target.hasSentinels() ? SENTINEL : SINGLE;
        Object database = target.database();
        for (String other : MODES) {
            Object configured = call(config, "get" + other + "Config");
            if (configured != null && !other.equals(CLUSTER)) {
                database = call(configured, "getDatabase");
            }
            if (!other.equals(mode)) {
                call(config, "set" + other + "Config", (Object) null);
            }
        }
        Object servers = requireNonNull(call(config, "use" + mode));
        switch (mode) {
            case CLUSTER -> call(servers, "setNodeAddresses", urls(target.clusterNodes()));
            case SENTINEL -> {
                call(servers, "setSentinelAddresses", urls(target.deployment().sentinels()));
                call(servers, "setMasterName", target.deployment().masterName());
                call(servers, "setSentinelUsername", target.sentinelLogin().username());
                call(servers, "setSentinelPassword", target.sentinelLogin().password());
                call(
                        servers,
                        "setCheckSentinelsList",
                        target.deployment().sentinels().size() > 1);
            }
            default -> call(servers, "setAddress", "redis://" + target.master().address());
        }
        Reflection.setIfPresent(servers, "setDatabase", target.isCluster() ? Integer.valueOf(0) : database);
        // Redisson 4 moved the credentials from the servers' section to the top level.
        for (Object section : List.of(config, servers)) {
            Reflection.setIfPresent(section, "setUsername", target.login().username());
            Reflection.setIfPresent(section, "setPassword", target.login().password());
        }
    }

    private static List<String> urls(List<VedetteNode> nodes) {
        return nodes.stream().map(node -> "redis://" + node.address()).toList();
    }
}

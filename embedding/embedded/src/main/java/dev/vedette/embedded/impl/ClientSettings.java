package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteNode;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats a deployment's addresses for clients and frameworks.
 *
 * @param clusterNodes all servers in cluster mode, and otherwise none
 */
record ClientSettings(
        List<VedetteNode> sentinels,
        List<VedetteNode> clusterNodes,
        String masterName,
        @Nullable String password) {

    static URI uri(String scheme, @Nullable String password, String rest) {
        String user = password == null
                ? ""
                : ":" + URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20") + "@";
        return URI.create(scheme + "://" + user + rest);
    }

    URI sentinelUri() {
        if (sentinels.isEmpty()) {
            throw new IllegalStateException("The deployment has no sentinels; use uri(), or set sentinels to 3");
        }
        return uri("redis-sentinel", password, join(sentinels, VedetteNode::address) + "/0#" + masterName);
    }

    Map<String, String> spring(VedetteNode master) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (!clusterNodes.isEmpty()) {
            properties.put("spring.data.redis.cluster.nodes", join(clusterNodes, VedetteNode::address));
        } else if (sentinels.isEmpty()) {
            properties.put("spring.data.redis.host", master.host());
            properties.put("spring.data.redis.port", Integer.toString(master.port()));
        } else {
            properties.put("spring.data.redis.sentinel.master", masterName);
            properties.put("spring.data.redis.sentinel.nodes", join(sentinels, VedetteNode::address));
        }
        return withPassword(properties, "spring.data.redis.password");
    }

    Map<String, String> quarkus(VedetteNode master) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (!clusterNodes.isEmpty()) {
            properties.put("quarkus.redis.hosts", join(clusterNodes, node -> "redis://" + node.address()));
            properties.put("quarkus.redis.client-type", "cluster");
        } else if (sentinels.isEmpty()) {
            properties.put("quarkus.redis.hosts", "redis://" + master.address());
        } else {
            properties.put(
                    "quarkus.redis.hosts",
                    join(sentinels, sentinel -> sentinel.uri().toString()));
            properties.put("quarkus.redis.client-type", "sentinel");
            properties.put("quarkus.redis.master-name", masterName);
            properties.put("quarkus.redis.auto-failover", "true");
        }
        return withPassword(properties, "quarkus.redis.password");
    }

    private Map<String, String> withPassword(Map<String, String> properties, String name) {
        if (password != null) {
            properties.put(name, password);
        }
        return Collections.unmodifiableMap(properties);
    }

    private static String join(List<VedetteNode> nodes, Function<VedetteNode, String> text) {
        return nodes.stream().map(text).collect(Collectors.joining(","));
    }
}

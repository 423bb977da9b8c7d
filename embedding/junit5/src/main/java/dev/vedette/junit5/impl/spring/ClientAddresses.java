package dev.vedette.junit5.impl.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the servers of the Redis clients that a bean is, or holds in a field. It reads fields because most clients have
 * no getter for their address, and so that it never opens a connection or calls a mock.
 */
final class ClientAddresses {

    private static final List<String> CLIENT_CLASSES = List.of(
            "org.springframework.data.redis.connection.",
            "org.springframework.data.redis.core.RedisTemplate",
            "org.springframework.data.redis.core.ReactiveRedisTemplate",
            "redis.clients.jedis.",
            "io.lettuce.core.RedisClient",
            "io.lettuce.core.RedisURI",
            "io.lettuce.core.cluster.RedisClusterClient",
            "org.redisson.Redisson",
            "org.redisson.config.");

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> addresses = new TreeSet<>();

    private ClientAddresses() {}

    /** Returns each server's {@code host:port} or socket path. */
    static Set<String> of(Object bean) {
        ClientAddresses search = new ClientAddresses();
        if (isClient(bean)) {
            search.visit(bean);
        } else {
            fields(bean).values().stream().filter(ClientAddresses::isClient).forEach(search::visit);
        }
        return search.addresses;
    }

    private static boolean isClient(Object object) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            if (CLIENT_CLASSES.stream().anyMatch(type.getName()::startsWith)) {
                return true;
            }
        }
        return false;
    }

    private void visit(@Nullable Object object) {
        if (object == null || !visited.add(object)) {
            return;
        }
        if (object instanceof String text) {
            RedisUrl.parse(text).ifPresent(url -> addresses.add(url.address()));
        } else if (isClient(object)) {
            visitClient(fields(object));
        } else if (object instanceof Collection<?> elements
                && object.getClass().getName().startsWith("java.")) {
            Arrays.stream(elements.toArray()).forEach(this::visit);
        }
    }

    private void visitClient(Map<String, Object> fields) {
        if (fields.containsKey("configuration")) {
            fields.remove("standaloneConfig"); // A connection factory's unused default, localhost:6379.
        }
        if (fields.getOrDefault("host", fields.get("hostName")) instanceof String host
                && fields.get("port") instanceof Integer port) {
            addresses.add(host + ":" + port);
        }
        if (fields.get("socket") instanceof String path) {
            addresses.add(path);
        }
        fields.values().forEach(this::visit);
    }

    /** Returns the accessible instance fields that are not null. */
    private static Map<String, Object> fields(Object object) {
        Map<String, Object> values = new HashMap<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : declaredFields(type)) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    values.computeIfAbsent(field.getName(), name -> ReflectionUtils.getField(field, object));
                }
            }
        }
        return values;
    }

    private static Field[] declaredFields(Class<?> type) {
        try {
            return type.getDeclaredFields();
        } catch (NoClassDefFoundError optionalDependency) {
            return new Field[0];
        }
    }
}

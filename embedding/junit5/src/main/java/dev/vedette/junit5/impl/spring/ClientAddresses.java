package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.impl.RedisUrl;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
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
 * Finds the servers of the Redis clients that a bean is, or holds in a field or in a field's collection or map. It reads
 * fields because most clients have no getter for their address, and so that it never opens a connection or calls a mock.
 */
final class ClientAddresses {

    private static final List<String> CLIENT_CLASSES = List.of(
            "org.springframework.data.redis.cache.",
            "org.springframework.data.redis.connection.",
            "org.springframework.data.redis.core.RedisTemplate",
            "org.springframework.data.redis.core.StringRedisTemplate",
            "org.springframework.data.redis.core.ReactiveRedisTemplate",
            "redis.clients.jedis.",
            "io.lettuce.core.RedisClient",
            "io.lettuce.core.RedisURI",
            "io.lettuce.core.cluster.RedisClusterClient",
            "org.redisson.Redisson",
            "org.redisson.api.Redisson",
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
            // A static field that is not final may still hold a client of an earlier context.
            for (Field field : accessibleFields(bean)) {
                if (!Modifier.isStatic(field.getModifiers()) || Modifier.isFinal(field.getModifiers())) {
                    search.visitField(field, ReflectionUtils.getField(field, bean));
                }
            }
        }
        return search.addresses;
    }

    private void visitField(Field field, @Nullable Object value) {
        if (value != null && isClient(value)) {
            visit(value);
        } else if (value instanceof Map<?, ?> map && isDeclaredToHoldClients(field)) {
            visit(new ArrayList<>(map.values()));
        } else if (value instanceof Collection<?> && isDeclaredToHoldClients(field)) {
            visit(value);
        }
    }

    /** Other collections are not read, because they may be large, lazy or in use by another thread. */
    private static boolean isDeclaredToHoldClients(Field field) {
        try {
            return CLIENT_CLASSES.stream().anyMatch(field.getGenericType().getTypeName()::contains);
        } catch (TypeNotPresentException | NoClassDefFoundError optionalDependency) {
            return false;
        }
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
        for (Field field : accessibleFields(object)) {
            if (!Modifier.isStatic(field.getModifiers())) {
                values.computeIfAbsent(field.getName(), name -> ReflectionUtils.getField(field, object));
            }
        }
        return values;
    }

    private static List<Field> accessibleFields(Object object) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            Arrays.stream(declaredFields(type)).filter(Field::trySetAccessible).forEach(fields::add);
        }
        return fields;
    }

    private static Field[] declaredFields(Class<?> type) {
        try {
            return type.getDeclaredFields();
        } catch (NoClassDefFoundError optionalDependency) {
            return new Field[0];
        }
    }
}

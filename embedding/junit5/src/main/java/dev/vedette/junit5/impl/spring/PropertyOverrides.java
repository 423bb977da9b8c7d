package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.impl.RedisUrl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replaces the properties that name a Redis server, for beans that do not use Spring Boot's connection details. */
final class PropertyOverrides {

    /** Spring Boot 2's prefix, which many applications still read with {@code @Value}. */
    private static final String LEGACY_PREFIX = "spring.redis.";

    private static final Pattern HOST = Pattern.compile("(.*redis(?:son)?[.-](?:.*[.-])?)host(?:-?name)?");

    private final Target target;
    private final ApplicationSettings settings;
    private final Map<String, Object> values = new LinkedHashMap<>();

    private PropertyOverrides(Target target, ApplicationSettings settings) {
        this.target = target;
        this.settings = settings;
    }

    static Map<String, Object> of(Target target, ApplicationSettings settings) {
        return new PropertyOverrides(target, settings).compute();
    }

    private Map<String, Object> compute() {
        values.putAll(target.deployment().springProperties());
        Set<String> names = settings.names();
        for (String name : names) {
            Matcher host = HOST.matcher(canonical(name));
            if (host.matches() && isForeign(settings.get(name) + ":" + port(host.group(1)))) {
                replaceGroup(host.group(1));
                values.put(host.group(), target.master().host());
                if (!name.equals(canonical(name))) {
                    values.put(
                            name.replaceFirst("HOST(NAME)?$", "PORT"),
                            target.master().port());
                }
            }
            Optional.ofNullable(settings.get(name))
                    .flatMap(RedisUrl::parse)
                    .filter(url -> isForeign(url.address()))
                    .ifPresent(url -> values.put(
                            canonical(name), target.url(url.database().orElse(0))));
        }
        replaceGroup(Target.PREFIX);
        replaceGroup(LEGACY_PREFIX);
        replace(Target.PREFIX + "database", target.database());
        for (String name : names) {
            Object value = values.get(canonical(name));
            if (value != null) {
                values.put(name, value);
            }
        }
        keepSiblingsInLists(names);
        values.put("vedette.host", target.master().host());
        values.put("vedette.port", target.master().port());
        values.put("vedette.url", target.url(0));
        return values;
    }

    /** Spring Boot binds a list from a single source, so one that overrides an element must repeat all others. */
    private void keepSiblingsInLists(Set<String> names) {
        Set<String> lists = values.keySet().stream()
                .map(PropertyOverrides::listOf)
                .filter(list -> !list.isEmpty())
                .collect(Collectors.toSet());
        for (String name : names) {
            if (lists.contains(listOf(name))) {
                values.putIfAbsent(name, Objects.requireNonNullElse(settings.get(name), ""));
            }
        }
    }

    private static String listOf(String name) {
        return name.substring(0, name.indexOf('[') + 1);
    }

    /** Converts the name of an environment variable to that of its property. */
    private static String canonical(String name) {
        return name.matches("[A-Z0-9_]+") ? name.toLowerCase(Locale.ROOT).replace('_', '.') : name;
    }

    private String port(String prefix) {
        return Objects.requireNonNullElse(settings.get(prefix + "port"), "6379");
    }

    private boolean isForeign(String address) {
        return !target.contains(address) && !settings.allows(address);
    }

    private void replaceGroup(String prefix) {
        values.put(prefix + "host", target.master().host());
        values.put(prefix + "port", target.master().port());
        replace(prefix + "url", target.url(target.database()));
        replace(prefix + "username", target.login().username());
        replace(prefix + "password", target.login().password());
        replace(prefix + "ssl", false);
        replace(prefix + "ssl.enabled", false);
        replace(prefix + "ssl.bundle", null);
        replace(prefix + "sentinel.master", target.deployment().masterName());
        replace(prefix + "sentinel.nodes", addresses(target.deployment().sentinels()));
        replace(prefix + "sentinel.username", target.sentinelLogin().username());
        replace(prefix + "sentinel.password", target.sentinelLogin().password());
        replace(prefix + "cluster.nodes", addresses(target.clusterNodes()));
        replace(prefix + "masterreplica.nodes", addresses(target.deployment().servers()));
    }

    /** Adds no property, because its presence could activate a conditional bean. */
    private void replace(String name, @Nullable Object value) {
        if (settings.has(name)) {
            values.put(name, Objects.toString(value, ""));
        }
    }

    private static String addresses(List<VedetteNode> nodes) {
        return nodes.stream().map(VedetteNode::address).collect(Collectors.joining(","));
    }
}

package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extends the properties of Quarkus's default Redis client to all clients and settings that the application has. */
final class QuarkusOverrides {

    private static final String PREFIX = "quarkus.redis.";

    /** The values that turn off a setting for another server. Quarkus reads an empty value as unset. */
    private static final Map<String, String> NEUTRAL = Map.of(
            "client-type",
            "standalone",
            "username",
            "",
            "password",
            "",
            "tls.enabled",
            "false",
            "tls-configuration-name",
            "");

    /** Captures the prefix of a client, in any profile. The names of environment variables have dots for dashes. */
    private static final Pattern CLIENT =
            Pattern.compile("(?:%[^.]+\\.)?(quarkus\\.redis\\.(?:.+\\.)?)hosts(?:[-.]provider[-.]name|\\[\\d+])?");

    private QuarkusOverrides() {}

    /**
     * Returns the properties for all clients.
     *
     * @param own the deployment's properties for the default client
     * @param configured the application's properties
     * @param master the URL of the deployment's master
     * @param keepsLogin true if the servers have users of their own, for which the application may have credentials
     */
    static Map<String, String> of(
            Map<String, String> own, Map<String, String> configured, URI master, boolean keepsLogin) {
        Map<String, String> all = new LinkedHashMap<>(own);
        for (String name : configured.keySet()) {
            Matcher client = CLIENT.matcher(name);
            if (client.matches()) {
                own.forEach((key, value) -> all.put(client.group(1) + key.substring(PREFIX.length()), value));
            }
        }
        for (String name : configured.keySet()) {
            String plain = name.replaceFirst("^%[^.]+\\.", "");
            NEUTRAL.forEach((setting, value) -> {
                if (plain.replace('-', '.').endsWith(setting.replace('-', '.'))
                        && !(keepsLogin && setting.matches("username|password"))) {
                    String client = plain.substring(0, plain.length() - setting.length());
                    if (all.containsKey(client + "hosts")) {
                        all.putIfAbsent(client + setting, value);
                    }
                }
            });
        }
        configured.forEach((name, value) -> {
            // Other extensions, such as Redisson's, and the application itself have URLs of their own.
            if (!CLIENT.matcher(name.toLowerCase(Locale.ROOT).replace('_', '.')).matches()
                    && RedisUrl.parse(value).isPresent()) {
                all.put(name, master.toString());
            }
        });
        return Collections.unmodifiableMap(all);
    }

    /**
     * Returns the properties of the calling application's MicroProfile Config, or none if it has no such API. A value that
     * cannot be read is empty.
     */
    static Map<String, String> configured() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        String api = "org.eclipse.microprofile.config.Config";
        try {
            Object config = Class.forName(api + "Provider", true, loader)
                    .getMethod("getConfig")
                    .invoke(null);
            Class<?> type = Class.forName(api, true, loader);
            Method getter = type.getMethod("getOptionalValue", String.class, Class.class);
            Map<String, String> properties = new LinkedHashMap<>();
            for (Object name : (Iterable<?>) type.getMethod("getPropertyNames").invoke(config)) {
                properties.put(name.toString(), value(getter, config, name));
            }
            return properties;
        } catch (ClassNotFoundException notQuarkus) {
            return Map.of();
        } catch (ReflectiveOperationException e) {
            throw new VedetteException("Cannot read the application's configuration to find its Redis clients", e);
        }
    }

    private static String value(Method getter, Object config, Object name) throws IllegalAccessException {
        try {
            return ((Optional<?>) getter.invoke(config, name, String.class))
                    .map(Object::toString)
                    .orElse("");
        } catch (InvocationTargetException secretOrUnresolvable) {
            return "";
        }
    }
}

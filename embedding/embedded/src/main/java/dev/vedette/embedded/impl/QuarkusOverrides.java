package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
     * @param configured the names of the application's properties
     * @param keepsLogin true if the servers have users of their own, for which the application may have credentials
     */
    static Map<String, String> of(Map<String, String> own, List<String> configured, boolean keepsLogin) {
        Map<String, String> all = new LinkedHashMap<>(own);
        for (String name : configured) {
            Matcher client = CLIENT.matcher(name);
            if (client.matches()) {
                own.forEach((key, value) -> all.put(client.group(1) + key.substring(PREFIX.length()), value));
            }
        }
        for (String name : configured) {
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
        return Collections.unmodifiableMap(all);
    }

    /** Returns the property names of the calling application's MicroProfile Config, or none if it has no such API. */
    static List<String> configuredNames() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        String api = "org.eclipse.microprofile.config.Config";
        try {
            Object config = Class.forName(api + "Provider", true, loader)
                    .getMethod("getConfig")
                    .invoke(null);
            List<String> names = new ArrayList<>();
            ((Iterable<?>) Class.forName(api, true, loader)
                            .getMethod("getPropertyNames")
                            .invoke(config))
                    .forEach(name -> names.add(name.toString()));
            return names;
        } catch (ClassNotFoundException notQuarkus) {
            return List.of();
        } catch (ReflectiveOperationException e) {
            throw new VedetteException("Cannot read the application's configuration to find its Redis clients", e);
        }
    }
}

package dev.vedette.junit5.impl.spring;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/** Reads the application's own properties, of which some may be resolvable only in production. */
record ApplicationSettings(ConfigurableEnvironment environment) {

    /** Lists the {@code host:port} of other servers that the test uses on purpose. */
    static final String ALLOWED = "vedette.allowed-servers";

    /** Returns null if the property is missing, empty or unresolvable. */
    @Nullable
    String get(String name) {
        try {
            String value = environment.getProperty(name);
            return value == null || value.isEmpty() ? null : value;
        } catch (RuntimeException unresolvable) {
            return null;
        }
    }

    boolean has(String name) {
        return environment.containsProperty(name) || environment.containsProperty(name + "[0]");
    }

    /** Omits dynamic properties, because reading one runs the test's code and may start a container. */
    Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> listed
                    && !source.getClass().getSimpleName().matches("(DynamicValues|Testcontainers)PropertySource")) {
                names.addAll(Arrays.asList(listed.getPropertyNames()));
            }
        }
        return names;
    }

    boolean allows(String address) {
        String allowed = get(ALLOWED);
        return allowed != null && List.of(allowed.strip().split("\\s*,\\s*")).contains(address);
    }
}

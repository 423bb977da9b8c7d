package dev.vedette.store.platform.collation;

import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects the server's collation: that of {@code locale-collate} if set, otherwise that of the process's locale. */
public final class ServerCollation {

    private static final Set<String> BY_BYTES = Set.of("", "C", "POSIX");

    private final String inherited;
    private String name;
    /** Loaded lazily, because linking the C library's collation is slow. */
    private @Nullable Collation collation;

    private ServerCollation(String inherited) {
        this.inherited = inherited;
        this.name = inherited;
    }

    /**
     * Creates an instance that tracks changes to {@code locale-collate}.
     *
     * @param inherited the locale of the process; see {@link #inherited(Map)}
     * @throws FatalConfigException if the configured locale is unknown
     */
    public static ServerCollation of(ServerConfig config, String inherited) throws FatalConfigException {
        ServerCollation collation = new ServerCollation(inherited);
        if (collation.choose(config) != null) {
            throw FatalConfigException.logged("Failed to configure LOCALE for invalid locale name.");
        }
        config.onChange(collation::choose, "locale-collate");
        return collation;
    }

    /** Returns the collation locale that the environment variables select, or an empty string. */
    public static String inherited(Map<String, String> environment) {
        for (String variable : new String[] {"LC_ALL", "LC_COLLATE", "LANG"}) {
            String value = environment.getOrDefault(variable, "");
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }

    private @Nullable String choose(ServerConfig config) {
        String wanted = config.getString("locale-collate");
        Collation found = wanted.isEmpty() || isByBytes(wanted) ? null : of(wanted);
        if (found == null && !wanted.isEmpty() && !isByBytes(wanted)) {
            return "Invalid locale name";
        }
        name = wanted.isEmpty() ? inherited : wanted;
        collation = found;
        return null;
    }

    /** Returns the current collation, or null for plain byte order. */
    public @Nullable Collation current() {
        if (collation == null && !isByBytes(name)) {
            collation = of(name);
            if (collation == null) {
                name = ""; // unknown locale: fall back to byte order
            }
        }
        return collation;
    }

    private static boolean isByBytes(String name) {
        return BY_BYTES.contains(name) || name.startsWith("C.");
    }

    private static @Nullable Collation of(String name) {
        Collation system = SystemCollation.of(name);
        return system != null ? system : general(name);
    }

    /**
     * Returns the fallback collation for a {@code language_COUNTRY.charset} name, or null if the language is unknown.
     */
    static @Nullable Collation general(String name) {
        String[] parts = name.split("[.@]", -1);
        String language = parts[0].split("_", -1)[0];
        if (!Set.of(Locale.getISOLanguages()).contains(language)) {
            return null;
        }
        boolean utf8 = parts.length > 1
                && parts[1].toUpperCase(Locale.ROOT).replace("-", "").equals("UTF8");
        return new GeneralCollation(utf8 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    }
}

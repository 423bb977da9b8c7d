package dev.vedette.store.config;

import java.util.List;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Recognizes the {@code loadmodule} lines of the JSON and Bloom modules, whose data types are built in. */
@ApiStatus.Internal
public final class BuiltInModules {

    /** Lazy holder: most servers have no such line. The Debian takeover's checks.sh has the same pattern. */
    private static final class FileNames {
        static final Pattern PATTERN = Pattern.compile(
                "(.*/)?(lib)?((re|redis|valkey[-_]?)?json|(re|redis|valkey[-_]?)bloom)([.-][^/]*)?\\.(so|dylib)");
    }

    private BuiltInModules() {}

    static boolean isBuiltIn(String path) {
        return FileNames.PATTERN.matcher(path).matches();
    }

    /** Returns a notice for each such line in the configuration. */
    public static List<String> notices(ServerConfig config) {
        return config.moduleLines().stream()
                .map(ConfigLine::words)
                .filter(words -> words.getFirst().equals("loadmodule") && isBuiltIn(words.get(1)))
                .map(words -> "Module " + words.get(1) + " is not needed: its commands are built in")
                .toList();
    }
}

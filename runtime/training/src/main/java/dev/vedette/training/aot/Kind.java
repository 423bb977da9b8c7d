package dev.vedette.training.aot;

import java.util.List;
import java.util.Locale;

/**
 * The process types that each have their own AOT cache, with their main class and JVM options. Must match the scripts
 * in bin/, except that the tools are trained in one batch.
 */
public enum Kind {
    NODE("NodeMain", "common store cluster"),
    SERVER("ServerMain", "common store"),
    SENTINEL("ServerMain", "common small"),
    CLUSTERED_SERVER("ServerMain", "common store cluster"),
    CLUSTERED_SENTINEL("ServerMain", "common small cluster"),
    CONSOLE("ConsoleMain", "common small cluster"),
    TOOL("CommandBatch", "tool");

    private final String mainClass;
    private final String options;

    Kind(String mainClass, String options) {
        this.mainClass = "dev.vedette.launcher." + mainClass;
        this.options = options;
    }

    String mainClass() {
        return mainClass;
    }

    /** Returns the names of the option files in lib/jvm, without the extension. */
    List<String> options() {
        return List.of(options.split(" "));
    }

    /** Returns the name used for the cache file and on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

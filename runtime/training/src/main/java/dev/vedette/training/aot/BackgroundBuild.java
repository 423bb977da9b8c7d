package dev.vedette.training.aot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds missing AOT caches in a child process at the lowest priority, for later starts. Not thread-safe. */
public final class BackgroundBuild implements AutoCloseable {

    /** If this environment variable is set, the scripts in bin/ do not start a build themselves. */
    public static final String SUPPRESS_VARIABLE = "VEDETTE_NO_CACHE_BUILD";

    private static final long STOP_SECONDS = 10;

    private @Nullable Process builder;

    /**
     * Starts the build, unless nothing is missing or the installation has no writable cache directory.
     *
     * @param home the directory that contains bin/
     */
    public void start(Path home, List<Kind> kinds) {
        Path directory = AotCaches.installedLib().resolve("aot");
        List<Kind> missing = kinds.stream()
                .filter(kind -> !Files.exists(directory.resolve(kind + ".aot")))
                .filter(kind -> !Files.exists(directory.resolve(kind + ".failed")))
                .toList();
        if (missing.isEmpty() || !Files.isWritable(directory)) {
            return;
        }
        List<String> command = new ArrayList<>(
                List.of("nice", "-n", "19", home.resolve("bin/vedette").toString(), "caches", "--together", "1"));
        missing.forEach(kind -> command.add(kind.toString()));
        try {
            builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            System.getLogger("caches").log(System.Logger.Level.WARNING, "Cannot build the AOT caches: " + e);
        }
    }

    /** Stops an unfinished build. Completed caches are kept, and the next build continues with the others. */
    @Override
    public void close() {
        if (builder != null) {
            builder.destroy();
            builder.onExit()
                    .completeOnTimeout(builder, STOP_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}

package dev.vedette.training.aot;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code vedette caches} command.
 *
 * <p>Exit status: 1 if the cache directory is unusable, otherwise 0. A failed training run only prints a warning,
 * because the programs still work without a cache.
 */
@Command(
        name = "caches",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Builds any missing AOT caches for the installed JVM, which make the programs start much faster."
                + " Runs automatically in the background after the first start.")
public final class CachesCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "KIND",
            description = "Process types to build caches for: ${COMPLETION-CANDIDATES}. Default: all",
            arity = "0..*")
    private List<Kind> kinds = List.of();

    @Option(
            names = "--together",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of caches to build in parallel. Default: ${DEFAULT-VALUE}")
    private int together;

    @Option(
            names = "--wait",
            description = "If another process is building caches, wait for it and then build the rest.")
    private boolean wait;

    @Option(
            names = "--quick",
            description =
                    "Train briefly and without the optimizing compiler, for tests. Programs start fast but warm up"
                            + " more slowly. The next run without this option replaces these caches.")
    private boolean quick;

    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    /** Instantiated by picocli. */
    public CachesCommand() {}

    @Override
    public Integer call() throws InterruptedException {
        try {
            new AotCaches(AotCaches.installedLib(), quick, out)
                    .make(kinds.isEmpty() ? EnumSet.allOf(Kind.class) : kinds, Math.max(1, together), wait);
            return 0;
        } catch (IOException e) {
            out.println("Cannot build the AOT caches: " + e);
            return 1;
        }
    }
}

package dev.vedette.bench;

import java.util.Arrays;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Runs the JMH microbenchmarks and prints the time and allocated bytes per operation for each.
 *
 * <p>{@code make bench-micro [ONLY=regexp] [ARGS="JMH options"]}. The forked JVMs inherit this JVM's options, which are
 * the same as a server's.
 */
public final class Micro {

    private Micro() {}

    /** Accepts JMH's arguments, including a regular expression that selects benchmarks. */
    public static void main(String[] arguments) throws CommandLineOptionException, RunnerException {
        String[] given =
                Arrays.stream(arguments).filter(word -> !word.isEmpty()).toArray(String[]::new);
        CommandLineOptions options = new CommandLineOptions(given);
        OptionsBuilder builder = new OptionsBuilder();
        builder.parent(options).addProfiler(GCProfiler.class);
        new Runner(builder.build()).run();
    }
}

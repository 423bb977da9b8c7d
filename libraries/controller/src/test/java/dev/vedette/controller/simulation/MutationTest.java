package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulation finds bugs: compiles a production class without one safeguard, and requires a seed that then fails. */
class MutationTest {
    private static final int SEEDS = Integer.getInteger("vedette.mutation.seeds", 10_000);
    private static final int SAMPLE_SIZE = Boolean.getBoolean("vedette.short") ? 6 : Integer.MAX_VALUE;
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    record Mutation(
            String invariant, long firstSeed, String name, String className, String original, String replacement) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Mutation> mutations() throws IOException {
        List<Mutation> all = Stream.of(Files.readString(Path.of("src/test/resources/mutations.txt"))
                        .split("\n\n"))
                .skip(1)
                .map(entry -> {
                    String[] lines = entry.split("\n");
                    String[] head = lines[0].split(" ", 3);
                    return new Mutation(head[0], Long.parseLong(head[1]), head[2], lines[1], lines[2], lines[3]);
                })
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(all, new Random(Long.getLong("vedette.sample", 0)));
        return all.stream().limit(SAMPLE_SIZE);
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void theSimulationFailsWithout(Mutation mutation, @TempDir Path classes)
            throws IOException, ReflectiveOperationException {
        compile(mutation, classes);
        List<URL> path = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String entry : CLASS_PATH.split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new), new Libraries())) {
            boolean scripted = mutation.invariant.equals("Scenario");
            Class<?> runner = scripted ? Scenario.class : Simulation.class;
            String failure = "AssertionError: " + (scripted ? "" : mutation.invariant);
            Method run = loader.loadClass(runner.getName()).getMethod("runSeed", long.class);
            for (long seed : seeds(mutation.firstSeed, scripted)) {
                try {
                    run.invoke(null, seed);
                } catch (InvocationTargetException failed) {
                    if (String.valueOf(failed.getCause()).contains(failure)) {
                        System.out.println(mutation.invariant + " " + seed + " " + mutation.name);
                        // With the safeguard, the same seed passes.
                        runner.getMethod("runSeed", long.class).invoke(null, seed);
                        return;
                    }
                }
            }
        }
        throw new AssertionError("No seed fails without this safeguard: " + mutation.name);
    }

    /** Returns the seeds to try, starting with the given one and the others of its scenario. */
    private static long[] seeds(long first, boolean scripted) {
        int count = scripted ? ControllerSimulationTest.DEFAULT_SEEDS : SEEDS;
        LongStream likely = scripted
                ? LongStream.range(first, count)
                        .filter(seed -> Scenario.of(seed).equals(Scenario.of(first)))
                : LongStream.of(first);
        return LongStream.concat(likely, LongStream.range(0, count)).distinct().toArray();
    }

    /** Shares all classes except Vedette's with the test. */
    private static final class Libraries extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.vedette.")) {
                throw new ClassNotFoundException(name);
            }
            return MutationTest.class.getClassLoader().loadClass(name);
        }
    }

    private static void compile(Mutation mutation, Path classes) throws IOException {
        String name = mutation.className + ".java";
        String source;
        try (Stream<Path> own = Files.walk(Path.of("src/main/java"));
                Stream<Path> rules = Files.walk(Path.of("../topology/src/main/java"))) {
            source = Files.readString(Stream.concat(own, rules)
                    .filter(file -> file.endsWith(name))
                    .findAny()
                    .orElseThrow());
        }
        String pattern = Stream.of(mutation.original.replace(" ", "").split(""))
                .map(Pattern::quote)
                .collect(Collectors.joining("\\s*"));
        String changed = source.replaceAll(pattern, Matcher.quoteReplacement(mutation.replacement));
        assertFalse(changed.equals(source), name + " no longer contains: " + mutation.original);
        Path file = Files.writeString(classes.resolve(name), changed);
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                CLASS_PATH,
                                "-d",
                                classes.toString(),
                                file.toString()));
    }
}

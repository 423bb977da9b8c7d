package dev.vedette.testkit;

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
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The removal of one safeguard from a production class. A simulation shows that it finds bugs by failing without that safeguard. */
public record Mutation(
        String invariant, long firstSeed, String name, String className, String original, String replacement) {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Reads the module's {@code mutations.txt}. */
    public static List<Mutation> all() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/mutations.txt"))
                        .split("\n\n"))
                .skip(1)
                .map(entry -> {
                    String[] lines = entry.split("\n");
                    String[] head = lines[0].split(" ", 3);
                    return new Mutation(head[0], Long.parseLong(head[1]), head[2], lines[1], lines[2], lines[3]);
                })
                .toList();
    }

    /** Returns the changed source of the class, which is below one of the roots. Fails if the safeguard's text is gone. */
    public String apply(Path... roots) throws IOException {
        String fileName = className + ".java";
        List<Path> found = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(file -> file.endsWith(fileName)).forEach(found::add);
            }
        }
        String source = Files.readString(found.getFirst());
        String pattern = Stream.of(original.replace(" ", "").split(""))
                .map(Pattern::quote)
                .collect(Collectors.joining("\\s*"));
        String changed = source.replaceAll(pattern, Matcher.quoteReplacement(replacement));
        assertFalse(source.equals(changed), fileName + " no longer contains: " + original);
        return changed;
    }

    /** Compiles the changed class into a directory. */
    public void compile(Path classes, Path... roots) throws IOException {
        Path file = Files.writeString(classes.resolve(className + ".java"), apply(roots));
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

    /** Requires a seed for which the runner's static {@code runSeed} throws this failure with the compiled class, and passes without it. */
    public void assertDetected(Path classes, Class<?> runner, String failure, LongStream seeds)
            throws IOException, ReflectiveOperationException {
        List<URL> path = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (String entry : CLASS_PATH.split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new), new Libraries())) {
            Method run = loader.loadClass(runner.getName()).getMethod("runSeed", long.class);
            for (long seed : seeds.distinct().toArray()) {
                try {
                    run.invoke(null, seed);
                } catch (InvocationTargetException failed) {
                    if (String.valueOf(failed.getCause()).contains(failure)) {
                        System.out.println(invariant + " " + seed + " " + name);
                        runner.getMethod("runSeed", long.class).invoke(null, seed);
                        return;
                    }
                }
            }
        }
        throw new AssertionError("No seed fails without this safeguard: " + name);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Shares all classes except Vedette's with the test. */
    private static final class Libraries extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("dev.vedette.")) {
                throw new ClassNotFoundException(name);
            }
            return Mutation.class.getClassLoader().loadClass(name);
        }
    }
}

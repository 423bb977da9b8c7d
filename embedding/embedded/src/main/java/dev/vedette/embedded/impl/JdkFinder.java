package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a JDK that can run the nodes: the configured one, or else the first suitable of this JVM's, JAVA_HOME and PATH. */
final class JdkFinder {

    /** The oldest Java version that can run the nodes. */
    static final int VERSION = 25;

    private static final String PROPERTY = "vedette.java.home";
    private static final String VARIABLE = "VEDETTE_JAVA_HOME";

    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private final Properties properties;
    private final Map<String, String> environment;
    private final FileSystem files;

    JdkFinder(Properties properties, Map<String, String> environment, FileSystem files) {
        this.properties = properties;
        this.files = files;
        // Windows ignores the case of names, and spells PATH as Path.
        this.environment = isWindows() ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new TreeMap<>();
        this.environment.putAll(environment);
    }

    static JdkFinder ofProcess() {
        return new JdkFinder(System.getProperties(), System.getenv(), FileSystems.getDefault());
    }

    /**
     * Returns the {@code java} executable.
     *
     * @param option the JDK that the options name, or null
     * @throws VedetteException if a JDK that the user has named is unsuitable, or none is found
     */
    Path find(@Nullable Path option) {
        if (option != null) {
            return require(option.toString(), "The javaHome option");
        }
        String property = properties.getProperty(PROPERTY, "");
        if (!property.isEmpty()) {
            return require(property, "The system property " + PROPERTY);
        }
        String variable = environment.getOrDefault(VARIABLE, "");
        if (!variable.isEmpty()) {
            return require(variable, "The environment variable " + VARIABLE);
        }
        Stream<Path> homes = Stream.of(
                        properties.getProperty("java.home", ""), environment.getOrDefault("JAVA_HOME", ""))
                .flatMap(this::path);
        Stream<Path> searchPath = Stream.of(environment.getOrDefault("PATH", "").split(isWindows() ? ";" : ":"))
                .flatMap(this::path);
        return firstSuitable(Stream.concat(homes.map(home -> home.resolve("bin")), searchPath))
                .orElseThrow(() -> new VedetteException("Vedette's servers need JDK " + VERSION
                        + " or later. This JVM is Java " + properties.getProperty("java.version")
                        + ", and neither JAVA_HOME nor PATH has a suitable JDK. " + remedy()));
    }

    private Path require(String home, String source) {
        return firstSuitable(path(home).map(directory -> directory.resolve("bin")))
                .orElseThrow(() -> new VedetteException(source + " is " + home + ", which is not the home of a JDK "
                        + VERSION + " or later. " + remedy()));
    }

    /** Parses a path, which Windows users often quote. Returns nothing if it is empty or invalid. */
    private Stream<Path> path(String text) {
        try {
            return text.isEmpty()
                    ? Stream.empty()
                    : Stream.of(files.getPath(isWindows() ? text.replace("\"", "") : text));
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    /** Returns the first {@code java} executable in these directories that is recent enough. */
    private Optional<Path> firstSuitable(Stream<Path> directories) {
        return directories
                .map(bin -> bin.resolve(isWindows() ? "java.exe" : "java"))
                .filter(java -> Files.isExecutable(java) && isRecent(java))
                .findFirst();
    }

    /** Reads the {@code release} file of the JDK that the executable, or its link, belongs to. */
    private static boolean isRecent(Path java) {
        try {
            Path file = java.toRealPath().resolve("../../release").normalize();
            Matcher release = RELEASE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            return release.find() && Integer.parseInt(release.group(1)) >= VERSION;
        } catch (IOException notAJdk) {
            return false;
        }
    }

    private boolean isWindows() {
        return files.getSeparator().equals("\\");
    }

    /** Explains the steps for the build tool that runs this JVM, or for both tools if it is unknown. */
    private String remedy() {
        StringBuilder text = new StringBuilder("Your own code can stay on its current JDK.\nSet " + VARIABLE
                + " to the directory of a JDK " + VERSION + ", the one that contains bin/java."
                + " You can download one from https://adoptium.net/temurin/releases/?version=" + VERSION);
        if (!properties.containsKey("org.gradle.test.worker")) {
            text.append("\nWith Maven, you can also run 'mvn test -D" + PROPERTY + "=DIRECTORY'.");
        }
        if (!properties.containsKey("surefire.test.class.path")) {
            text.append("""

                    Gradle can download it. Apply the plugin org.gradle.toolchains.foojay-resolver-convention in \
                    settings.gradle.kts, and add to build.gradle.kts:
                        tasks.test {
                            val jdk = javaToolchains.launcherFor { languageVersion = JavaLanguageVersion.of(%s) }
                            systemProperty("%s", jdk.get().metadata.installationPath.asFile.path)
                        }""".formatted(VERSION, PROPERTY));
        }
        return text.toString();
    }
}

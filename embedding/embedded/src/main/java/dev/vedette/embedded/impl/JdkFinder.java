package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a JDK that can run the nodes, by reading each candidate's {@code release} file. */
final class JdkFinder {

    /** The oldest Java version that can run the nodes. */
    static final int VERSION = 25;

    private static final String PROPERTY = "vedette.java.home";
    private static final String VARIABLE = "VEDETTE_JAVA_HOME";

    /** The location of the home in an installation: plain, a macOS bundle, and Homebrew's on macOS and on Linux. */
    private static final List<String> LAYOUTS =
            List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home", "libexec");

    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private final Properties properties;
    private final Map<String, String> environment;
    private final JdkLocations locations;

    JdkFinder(Properties properties, Map<String, String> environment, Path root) {
        this.properties = properties;
        this.environment = environment;
        this.locations = new JdkLocations(properties, environment, root);
    }

    static JdkFinder ofProcess() {
        return new JdkFinder(
                System.getProperties(),
                System.getenv(),
                Path.of(Objects.requireNonNullElse(System.getenv("SystemDrive"), "") + "/"));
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
        for (Supplier<Stream<Path>> search : locations.searches()) {
            Optional<Path> java = firstSuitable(search.get());
            if (java.isPresent()) {
                return java.get();
            }
        }
        throw new VedetteException("Vedette's servers need JDK " + VERSION + " or later. This JVM is Java "
                + properties.getProperty("java.version") + ", and no newer one was found in JAVA_HOME, PATH,"
                + " the toolchains of Maven and Gradle, or the usual installation directories. " + remedy());
    }

    private Path require(String home, String source) {
        return firstSuitable(locations.path(home))
                .orElseThrow(() -> new VedetteException(source + " is " + home + ", which is not the home of a JDK "
                        + VERSION + " or later. " + remedy()));
    }

    /** Returns the {@code java} executable of the first installation that is recent enough. */
    private Optional<Path> firstSuitable(Stream<Path> installations) {
        return installations
                .flatMap(directory -> LAYOUTS.stream().map(directory::resolve))
                .filter(JdkFinder::isRecent)
                .map(home -> locations.javaIn(home.resolve("bin")))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static boolean isRecent(Path home) {
        Matcher release = RELEASE.matcher(JdkLocations.read(home.resolve("release")));
        return release.find() && Integer.parseInt(release.group(1)) >= VERSION;
    }

    /** Explains the steps for the build tool that runs this JVM, or for both tools if it is unknown. */
    private String remedy() {
        StringBuilder text = new StringBuilder("Your own code can stay on its current JDK.\n");
        text.append("Install one with '" + installCommand()
                + "', or download it from https://adoptium.net/temurin/releases/?version=" + VERSION + " and set "
                + VARIABLE + " to its directory.");
        if (!properties.containsKey("org.gradle.test.worker")) {
            text.append("\nWith Maven, you can also list it as a <jdkHome> in ~/.m2/toolchains.xml, or run 'mvn test -D"
                    + PROPERTY + "=DIRECTORY'.");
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

    private String installCommand() {
        if (locations.isWindows()) {
            return "winget install EclipseAdoptium.Temurin." + VERSION + ".JDK";
        }
        return properties.getProperty("os.name", "").startsWith("Mac")
                ? "brew install openjdk@" + VERSION
                : "sdk install java " + VERSION + "-tem";
    }
}

package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a JDK that can run the nodes. Reads each candidate's {@code release} file and starts no process. */
final class JdkFinder {

    /** The oldest Java version that can run the nodes. */
    static final int VERSION = 25;

    private static final String PROPERTY = "vedette.java.home";
    private static final String VARIABLE = "VEDETTE_JAVA_HOME";

    private static final List<String> SYSTEM_DIRECTORIES = List.of(
            "/usr/lib/jvm",
            "/usr/java",
            "/opt",
            "/opt/java",
            "/Library/Java/JavaVirtualMachines",
            "C:/Program Files/Eclipse Adoptium",
            "C:/Program Files/Java");

    /** Relative to the user's home: SDKMAN, IntelliJ IDEA, Gradle, asdf and mise. */
    private static final List<String> USER_DIRECTORIES = List.of(
            ".sdkman/candidates/java",
            ".jdks",
            "Library/Java/JavaVirtualMachines",
            ".gradle/jdks",
            ".asdf/installs/java",
            ".local/share/mise/installs/java");

    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");
    private static final Pattern TOOLCHAIN = Pattern.compile("<jdkHome>\\s*([^<]+?)\\s*</jdkHome>");

    private final Properties properties;
    private final Map<String, String> environment;
    private final List<String> systemDirectories;

    JdkFinder(Properties properties, Map<String, String> environment, List<String> systemDirectories) {
        this.properties = properties;
        this.environment = environment;
        this.systemDirectories = systemDirectories;
    }

    static JdkFinder ofProcess() {
        return new JdkFinder(System.getProperties(), System.getenv(), SYSTEM_DIRECTORIES);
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
        for (String home : candidates()) {
            Path java = executable(home);
            if (java != null) {
                return java;
            }
        }
        throw new VedetteException("Vedette's servers need JDK " + VERSION + " or later. This JVM is Java "
                + properties.getProperty("java.version") + ", and no newer one was found in JAVA_HOME, PATH,"
                + " ~/.m2/toolchains.xml, SDKMAN or " + String.join(", ", systemDirectories) + ". " + remedy());
    }

    private static Path require(String home, String source) {
        Path java = executable(home);
        if (java == null) {
            throw new VedetteException(
                    source + " is " + home + ", which is not the home of a JDK " + VERSION + " or later. " + remedy());
        }
        return java;
    }

    private static String remedy() {
        return "Download one from https://adoptium.net/temurin/releases/?version=" + VERSION + " and set " + VARIABLE
                + " or -D" + PROPERTY + " to its directory. Your own code can stay on its current JDK.";
    }

    private List<String> candidates() {
        String own = properties.getProperty("java.home", "");
        String user = properties.getProperty("user.home", "");
        List<String> homes = new ArrayList<>(List.of(own));
        // Includes variables such as JAVA_HOME_25_X64, which CI services set.
        new TreeMap<>(environment).forEach((name, value) -> {
            if (name.matches("(JAVA|JDK)_?\\d*_HOME.*")) {
                homes.add(value);
            }
        });
        for (String directory : environment.getOrDefault("PATH", "").split(File.pathSeparator)) {
            try {
                homes.add(Path.of(directory, "java")
                        .toRealPath()
                        .resolve("../..")
                        .normalize()
                        .toString());
            } catch (IOException | InvalidPathException noJava) {
                // Most directories have no java executable.
            }
        }
        for (Matcher toolchain = TOOLCHAIN.matcher(read(Path.of(user, ".m2", "toolchains.xml"))); toolchain.find(); ) {
            homes.add(toolchain.group(1));
        }
        systemDirectories.forEach(directory -> addChildren(Path.of(directory), homes));
        USER_DIRECTORIES.forEach(directory -> addChildren(Path.of(user, directory), homes));
        addChildren(Path.of(own, ".."), homes);
        return homes;
    }

    private static void addChildren(Path directory, List<String> homes) {
        try (Stream<Path> children = Files.list(directory)) {
            children.sorted().forEach(child -> homes.add(child.toString()));
        } catch (IOException absent) {
            // Only a few of the directories exist on any one system.
        }
    }

    /** Returns the {@code java} executable of a suitable JDK, or null. */
    private static @Nullable Path executable(String directory) {
        try {
            for (Path home : List.of(Path.of(directory), Path.of(directory, "Contents", "Home"))) {
                Matcher release = RELEASE.matcher(read(home.resolve("release")));
                Path java = home.resolve(File.separatorChar == '\\' ? "bin/java.exe" : "bin/java");
                if (release.find() && Integer.parseInt(release.group(1)) >= VERSION && Files.isExecutable(java)) {
                    return java;
                }
            }
            return null;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** Returns a file's text, or an empty string if it cannot be read. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}

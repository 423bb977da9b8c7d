package dev.vedette.embedded.impl;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the directories in which installers and build tools put JDKs. Most do not exist on any one machine. */
final class JdkLocations {
    /** Glob patterns for Linux packages, macOS installers and Homebrew. */
    private static final List<String> UNDER_ROOT = List.of(
            "usr/lib/jvm/*",
            "usr/lib64/jvm/*",
            "usr/java/*",
            "opt/*",
            "opt/java/*",
            "Library/Java/JavaVirtualMachines/*",
            "opt/homebrew/opt/*jdk*",
            "opt/homebrew/Cellar/*jdk*/*",
            "usr/local/opt/*jdk*",
            "usr/local/Cellar/*jdk*/*",
            "home/linuxbrew/.linuxbrew/opt/*jdk*");

    /** SDKMAN, IntelliJ IDEA, Gradle, asdf, mise and Scoop. */
    private static final List<String> UNDER_USER_HOME = List.of(
            ".sdkman/candidates/java/*",
            ".jdks/*",
            "Library/Java/JavaVirtualMachines/*",
            ".gradle/jdks/*",
            ".gradle/jdks/*/*",
            ".asdf/installs/java/*",
            ".local/share/mise/installs/java/*",
            "scoop/apps/*/current");

    private static final String WINDOWS_VENDORS =
            "{Java,Eclipse*,Microsoft,Amazon Corretto,Zulu,BellSoft,Semeru,RedHat,OpenJDK}/*";
    private static final Pattern TOOLCHAIN = Pattern.compile("<jdkHome>\\s*([^<]+?)\\s*</jdkHome>");
    private static final long JAVA_HOME_TOOL_SECONDS = 10;

    private final Properties properties;
    private final Map<String, String> environment = new TreeMap<>();
    private final Path root;

    /** @param root the root of the file system, or of the system drive */
    JdkLocations(Properties properties, Map<String, String> environment, Path root) {
        this.properties = properties;
        // Windows ignores the case of names, and spells PATH as Path.
        environment.forEach((name, value) -> this.environment.put(name.toUpperCase(Locale.ROOT), value));
        this.root = root;
    }

    boolean isWindows() {
        return root.getFileSystem().getSeparator().equals("\\");
    }

    /** Returns the searches in order of preference. Only the last one starts a process. */
    List<Supplier<Stream<Path>>> searches() {
        return List.of(
                () -> property("java.home"),
                this::homeVariables,
                this::searchPath,
                () -> property("user.home").flatMap(this::mavenToolchains),
                () -> expand(Stream.of(root), UNDER_ROOT),
                () -> expand(windowsPrograms(), List.of(WINDOWS_VENDORS, "SapMachine/JDK/*")),
                () -> expand(property("user.home"), UNDER_USER_HOME),
                () -> expand(variable("GRADLE_USER_HOME"), List.of("jdks/*", "jdks/*/*")),
                () -> expand(variable("HOMEBREW_PREFIX"), List.of("opt/*jdk*")),
                () -> expand(property("java.home"), List.of("../*")),
                this::registeredWithMacOs);
    }

    /** Parses a path, which Windows users often quote. Returns nothing if it is empty or invalid. */
    Stream<Path> path(String text) {
        try {
            return text.isEmpty()
                    ? Stream.empty()
                    : Stream.of(root.getFileSystem().getPath(isWindows() ? text.replace("\"", "") : text));
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    private Stream<Path> property(String name) {
        return path(properties.getProperty(name, ""));
    }

    private Stream<Path> variable(String name) {
        return path(environment.getOrDefault(name, ""));
    }

    /** Includes variables such as JAVA_HOME_25_X64, which CI services set. */
    private Stream<Path> homeVariables() {
        return environment.keySet().stream()
                .filter(name -> name.matches("(JAVA|JDK)_?\\d*_HOME.*"))
                .flatMap(this::variable);
    }

    private Stream<Path> searchPath() {
        return Stream.of(environment.getOrDefault("PATH", "").split(isWindows() ? ";" : ":"))
                .flatMap(this::path)
                .flatMap(this::homeOf);
    }

    private Stream<Path> homeOf(Path bin) {
        try {
            return Stream.of(javaIn(bin).toRealPath().resolve("../..").normalize());
        } catch (IOException noJava) {
            return Stream.empty();
        }
    }

    Path javaIn(Path bin) {
        return bin.resolve(isWindows() ? "java.exe" : "java");
    }

    private Stream<Path> mavenToolchains(Path userHome) {
        return TOOLCHAIN
                .matcher(read(userHome.resolve(".m2/toolchains.xml")))
                .results()
                .flatMap(match -> path(match.group(1)));
    }

    private Stream<Path> windowsPrograms() {
        return Stream.of(
                        variable("PROGRAMFILES"),
                        Stream.of(root.resolve("Program Files")),
                        variable("LOCALAPPDATA").map(local -> local.resolve("Programs")))
                .flatMap(directories -> directories);
    }

    private Stream<Path> registeredWithMacOs() {
        Path tool = root.resolve("usr/libexec/java_home");
        if (!Files.isExecutable(tool)) {
            return Stream.empty();
        }
        try {
            Process process = new ProcessBuilder(tool.toString(), "-v", JdkFinder.VERSION + "+")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return process.waitFor(JAVA_HOME_TOOL_SECONDS, TimeUnit.SECONDS)
                        ? path(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip())
                        : Stream.empty();
            } finally {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Stream.empty();
        } catch (IOException unusable) {
            return Stream.empty();
        }
    }

    private static Stream<Path> expand(Stream<Path> bases, List<String> patterns) {
        return bases.flatMap(base -> patterns.stream().flatMap(pattern -> expand(base, pattern)));
    }

    private static Stream<Path> expand(Path base, String pattern) {
        Stream<Path> found = Stream.of(base);
        for (String name : pattern.split("/")) {
            found = found.flatMap(
                    directory -> name.contains("*") ? children(directory, name) : Stream.of(directory.resolve(name)));
        }
        return found;
    }

    private static Stream<Path> children(Path directory, String glob) {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(children::add);
            return children.stream().sorted();
        } catch (IOException | DirectoryIteratorException unreadable) {
            return Stream.empty();
        }
    }

    /** Returns a file's text, or an empty string if it cannot be read. */
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}

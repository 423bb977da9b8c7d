package dev.vedette.junit5;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Builds each example with Maven in an empty directory. The artifacts come from {@code target/repository}, where the POM
 * has installed them. The user's local repository serves only as a read-only cache of other releases.
 */
class ExamplesIT {

    private static final Path EXAMPLES = Path.of("../../examples/junit");
    private static final Path REPOSITORY = Path.of("target/repository").toAbsolutePath();

    /** Allows for downloading Spring Boot. */
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(5);

    @ParameterizedTest
    @CsvSource({"jedis, 17, 1", "jedis, 25, 1", "lettuce, 25, 2", "vertx, 25, 1", "spring-boot, 17, 2"})
    void passes(String example, int jdk, int tests, @TempDir Path directory) throws IOException {
        Optional<Path> home = jdk == 17 ? jdk17() : Optional.of(Path.of(System.getProperty("java.home")));
        assumeTrue(home.isPresent(), "No JDK 17 in /usr/lib/jvm; set JAVA17_HOME");
        Path project = directory.resolve(example);
        copy(EXAMPLES.resolve(example), project);
        Path cache =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        String repository = "<id>cache</id><url>" + cache.toUri() + "</url>"
                + "<releases><checksumPolicy>ignore</checksumPolicy></releases>"
                + "<snapshots><enabled>false</enabled></snapshots>";
        Path settings = Files.writeString(directory.resolve("settings.xml"), """
                <settings><profiles><profile>
                  <activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>%1$s</repository></repositories>
                  <pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories>
                </profile></profiles></settings>
                """.formatted(repository));

        Program maven = Program.of("mvn", "-B", "-ntp", "-gs", settings, "-Dmaven.repo.local=" + REPOSITORY, "test")
                .in(project)
                .env("JAVA_HOME", home.orElseThrow().toString())
                .env("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        try (RunningProgram build = maven.start()) {
            await().atMost(BUILD_LIMIT).until(() -> !build.isAlive());
            String output = build.out() + build.err();
            assertEquals(0, build.awaitExit(), output);
            assertTrue(output.contains("Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0\n"), output);
        }
        if (example.equals("jedis")) {
            String report = Files.readString(project.resolve("target/surefire-reports/TEST-CheckoutTest.xml"));
            assertTrue(report.contains("vedette-embedded-"), "The report must list the class path");
            for (String library : List.of("/io/vertx/", "/io/netty/", "/com/hazelcast/", "/vedette-vertx/")) {
                assertEquals(-1, report.indexOf(library), library + " is on the application's class path");
            }
        }
    }

    private static Optional<Path> jdk17() throws IOException {
        String named = System.getenv("JAVA17_HOME");
        Path installed = Path.of("/usr/lib/jvm");
        if (named != null || !Files.isDirectory(installed)) {
            return Optional.ofNullable(named).map(Path::of);
        }
        try (Stream<Path> homes = Files.list(installed)) {
            return homes.filter(home -> home.toString().contains("-17-") && Files.exists(home.resolve("bin/javac")))
                    .findFirst();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(path -> !path.startsWith(from.resolve("target")))
                    .toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}

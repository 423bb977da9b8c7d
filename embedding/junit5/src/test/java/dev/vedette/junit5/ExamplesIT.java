package dev.vedette.junit5;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Need;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.Round;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.Sampled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Builds each example with Maven in an empty directory. The artifacts come from {@code target/repository}, where the POM
 * has installed them. The user's local repository serves only as a read-only cache of other releases.
 */
class ExamplesIT {

    static final Path EXAMPLES = Path.of("../../examples/junit");
    static final Path REPOSITORY = Path.of("target/repository").toAbsolutePath();

    /** Allows for downloading Spring Boot. */
    static final Duration BUILD_LIMIT = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    static List<Arguments> examples() {
        return Round.choose(
                List.of(Arguments.of("jedis", 17, 1), Arguments.of("vertx", 25, 1)),
                List.of(
                        Arguments.of("jedis", 17, 1),
                        Arguments.of("jedis", 25, 1),
                        Arguments.of("lettuce", 25, 2),
                        Arguments.of("vertx", 25, 1),
                        Arguments.of("spring-boot", 17, 2)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void passes(String example, int jdk, int tests) throws IOException {
        assertTotals(tests, 0, build(EXAMPLES.resolve(example), jdk, "SPRING_DATA_REDIS_URL", "test"));
        if (example.equals("jedis")) {
            String report =
                    Files.readString(directory.resolve("project/target/surefire-reports/TEST-CheckoutTest.xml"));
            assertTrue(report.contains("vedette-embedded-"), "The report must list the class path");
            for (String library : List.of("/io/vertx/", "/io/netty/", "/com/hazelcast/", "/vedette-vertx/")) {
                assertEquals(-1, report.indexOf(library), library + " is on the application's class path");
            }
        }
    }

    @Test
    @Sampled(oneIn = 4)
    void springAiSearchesVectors() throws IOException {
        assertTotals(3, 0, build(EXAMPLES.resolve("spring-ai"), 25, "SPRING_DATA_REDIS_URL", "test"));
    }

    @Test
    @Sampled(oneIn = 4)
    void langChain4jAndRedisOmSearch() throws IOException {
        assertTotals(7, 0, build(Path.of("applications/search-libraries"), 25, "SPRING_DATA_REDIS_URL", "test"));
    }

    static List<String> springProfiles() {
        return Round.choose(List.of("-P!boot3"), List.of("-Pboot3", "-P!boot3"));
    }

    @ParameterizedTest
    @MethodSource("springProfiles")
    @Sampled(oneIn = 4)
    void springBootIgnoresTheApplicationsServers(String profile) throws IOException {
        assertTotals(42, 0, build(Path.of("applications/spring-settings"), 25, "DECOY_URL", profile, "test"));
    }

    @Test
    @Sampled(oneIn = 4)
    void quarkusIgnoresTheApplicationsServersAndRefusesTheAnnotation() throws IOException {
        String output = build(
                Path.of("applications/quarkus-settings"),
                25,
                "QUARKUS_REDIS_JOBS_HOSTS",
                "-Dmaven.test.failure.ignore",
                "test");
        assertTotals(2, 1, output);
        assertTrue(output.contains("@VedetteTest cannot configure Quarkus"), output);
    }

    static List<Arguments> junitVersions() {
        return Round.choose(
                List.of(Arguments.of("junit-jupiter-api", "5.10.3")),
                List.of(
                        Arguments.of("junit-jupiter-api", "5.10.3"),
                        Arguments.of("junit-jupiter", "5.10.3"),
                        Arguments.of("junit-jupiter-api", "6.1.3")));
    }

    @ParameterizedTest
    @MethodSource("junitVersions")
    void usesTheApplicationsJunit(String artifact, String version) throws IOException {
        assertTotals(
                2,
                0,
                build(
                        Path.of("applications/own-junit"),
                        25,
                        "DECOY_URL",
                        "-Djunit.artifact=" + artifact,
                        "-Djunit.version=" + version,
                        "test"));
    }

    private static void assertTotals(int tests, int errors, String output) {
        assertTrue(
                output.contains("Tests run: " + tests + ", Failures: 0, Errors: " + errors + ", Skipped: 0\n"), output);
    }

    /** Returns Maven's output. The given variable and {@code DECOY_URL} name a server that must receive no connection. */
    private String build(Path source, int jdk, String variable, String... arguments) throws IOException {
        String home = jdk == 17 ? jdk17() : System.getProperty("java.home");
        Path project = directory.resolve("project");
        copy(source, project);
        List<Object> command =
                new ArrayList<>(List.of("-B", "-ntp", "-gs", settings(), "-Dmaven.repo.local=" + REPOSITORY));
        command.addAll(List.of(arguments));
        try (ServerSocketChannel decoy = ServerSocketChannel.open()) {
            decoy.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                    .configureBlocking(false);
            String url = "redis://127.0.0.1:" + decoy.socket().getLocalPort();
            Program maven = Program.of("mvn", command.toArray())
                    .in(project)
                    .env("DECOY_URL", url)
                    .env(variable, url)
                    .env("JAVA_HOME", home)
                    .env("VEDETTE_JAVA_HOME", System.getProperty("java.home"))
                    .env("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
            try (RunningProgram build = maven.start()) {
                await().atMost(BUILD_LIMIT).until(() -> !build.isAlive());
                String output = build.out() + build.err();
                assertNull(decoy.accept(), "The decoy received a connection\n" + output);
                assertEquals(0, build.awaitExit(), output);
                return output;
            }
        }
    }

    private Path settings() throws IOException {
        Path cache =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        String repository = "<id>cache</id><url>" + cache.toUri() + "</url>"
                + "<releases><checksumPolicy>ignore</checksumPolicy></releases>"
                + "<snapshots><enabled>false</enabled></snapshots>";
        return Files.writeString(directory.resolve("settings.xml"), """
                <settings><profiles><profile>
                  <activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>%1$s</repository></repositories>
                  <pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories>
                </profile></profiles></settings>
                """.formatted(repository));
    }

    static String jdk17() {
        Need.JDK17.require();
        return System.getenv("JAVA17_HOME");
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(path -> !path.startsWith(from.resolve("target")))
                    .toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}

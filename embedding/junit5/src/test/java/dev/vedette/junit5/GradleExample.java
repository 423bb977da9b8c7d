package dev.vedette.junit5;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds the manual's example with Gradle, alone and with a JUnit version of its own. {@code make test-gradle} runs it. */
class GradleExample {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "testImplementation(enforcedPlatform(\"org.junit:junit-bom:5.10.3\"))",
                "testImplementation(\"org.junit.jupiter:junit-jupiter-api:6.1.3\")"
            })
    void passes(String dependency, @TempDir Path directory) throws IOException {
        Path project = directory.resolve("project");
        ExamplesIT.copy(ExamplesIT.EXAMPLES.resolve("jedis"), project);
        Files.writeString(
                project.resolve("build.gradle.kts"),
                "dependencies { " + dependency + " }\n",
                StandardOpenOption.APPEND);
        Program gradle = Program.of(
                        "gradle",
                        "--no-daemon",
                        "-Dmaven.repo.local=" + ExamplesIT.REPOSITORY,
                        "-Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1",
                        "-Dorg.gradle.java.installations.paths=" + ExamplesIT.jdk17(),
                        "test")
                .env("JAVA_HOME", System.getProperty("java.home"));
        try (RunningProgram build = gradle.in(project).start()) {
            await().atMost(ExamplesIT.BUILD_LIMIT).until(() -> !build.isAlive());
            assertEquals(0, build.awaitExit(), build.out() + build.err());
        }
        String report = Files.readString(project.resolve("build/test-results/test/TEST-CheckoutTest.xml"));
        assertTrue(report.contains("tests=\"1\" skipped=\"0\" failures=\"0\""), report);
    }
}

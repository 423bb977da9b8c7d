package dev.vedette.junit5;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.filesystem.WindowsRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Runs {@link PlatformScenarios} in a JVM whose default file system follows {@link WindowsRules}. */
class WindowsRulesIT {
    @Test
    void theScenariosPass(@TempDir Path directory) throws IOException {
        Path temporary = Files.createDirectory(directory.resolve("Local Temp"));
        try (RunningProgram jvm = Program.java(
                        Runner.class,
                        WindowsRules.JVM_OPTION,
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary)
                .in(directory)
                .start()) {
            await().atMost(Duration.ofMinutes(5)).until(() -> !jvm.isAlive());
            assertTrue(jvm.out().contains("8 passed, 0 failed"), jvm.out() + jvm.err());
        }
    }

    /** Cases that pass only under Windows's rules. */
    static final class Refusals {
        @Test
        void reservedCharactersInPathsAreRefused() {
            try (VedetteDeployment redis = VedetteDeployment.start(
                            new VedetteOptions().addServerConfig("enable-protected-configs yes"));
                    Jedis jedis = new Jedis(redis.uri(), 60_000)) {
                assertThrows(JedisDataException.class, () -> jedis.configSet("dbfilename", "12:00.rdb"));
                assertThrows(JedisDataException.class, () -> jedis.configSet("dir", "where?"));
                assertEquals("OK", jedis.save());
            }
        }
    }

    static final class Runner {
        public static void main(String[] arguments) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(PlatformScenarios.class), selectClass(Refusals.class))
                                    .filters(EngineFilter.includeEngines("junit-jupiter"))
                                    .build(),
                            listener);
            TestExecutionSummary summary = listener.getSummary();
            summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
            System.out.println(
                    summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount() + " failed");
        }
    }
}

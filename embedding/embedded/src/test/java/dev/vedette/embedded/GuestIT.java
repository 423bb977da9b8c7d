package dev.vedette.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs applications in JVMs of their own, without JVM flags and with only vedette-embedded on the class path. */
class GuestIT {

    @TempDir
    Path temporary;

    private Program application(Class<?> main) throws Exception {
        return Program.of(
                System.getProperty("java.home") + "/bin/java",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                location(VedetteDeployment.class) + ":" + location(main),
                main.getName());
    }

    private static Path location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private boolean temporaryIsEmpty() throws IOException {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.findAny().isEmpty();
        }
    }

    static final class Polite {
        public static void main(String[] arguments) throws IOException {
            Logger root = Logger.getLogger("");
            Set<String> loggers = ConcurrentHashMap.newKeySet();
            root.getHandlers()[0].setFilter(record -> {
                loggers.add(record.getLoggerName().replaceAll("\\.\\d+", ""));
                return record.getLevel().intValue() >= Level.WARNING.intValue();
            });
            var _ = ZoneId.systemDefault(); // The JDK sets user.timezone on first use.
            List<Object> before = List.of(Map.copyOf(System.getProperties()), List.of(root.getHandlers()));
            try (VedetteDeployment redis = VedetteDeployment.start(
                            new VedetteOptions().setReplicas(1).setSentinels(1));
                    Socket socket = new Socket(
                            redis.master().host(), redis.forwardedUri().getPort())) {
                socket.getOutputStream().write(new byte[] {'I', 'N', 'C', 'R', ' ', 'a', '\n'});
                System.out.println((char) socket.getInputStream().read());
            }
            System.out.println(before.equals(List.of(Map.copyOf(System.getProperties()), List.of(root.getHandlers()))));
            System.out.println(loggers.contains("dev.vedette.sentinel"));
        }
    }

    @Test
    void changesNoGlobalStateAndPrintsNoWarning() throws Exception {
        Program.Result result = application(Polite.class).run();
        assertEquals("", result.err());
        assertEquals(":\ntrue\ntrue", result.out().strip());
        assertEquals(0, result.status());
        assertTrue(temporaryIsEmpty());
    }

    static final class Parent {
        public static void main(String[] arguments) throws InterruptedException {
            VedetteDeployment redis =
                    VedetteDeployment.start(new VedetteOptions().setLaunchMode(LaunchMode.CHILD_PROCESS));
            redis.master().pause();
            System.out.println("started");
            new CountDownLatch(1).await();
        }
    }

    @Test
    void theChildExitsAndCleansUpWhenItsParentIsKilled(@TempDir Path work) throws Exception {
        try (RunningProgram parent = application(Parent.class).in(work).start()) {
            parent.awaitOutput("started");
            ProcessHandle process = ProcessHandle.of(parent.pid()).orElseThrow();
            ProcessHandle child = process.children().findFirst().orElseThrow();
            assertFalse(temporaryIsEmpty());
            process.destroyForcibly();
            // An orphan that has exited has no command, even if nothing reaps it.
            await().until(() -> child.info().command().isEmpty());
            assertTrue(temporaryIsEmpty());
        }
    }
}

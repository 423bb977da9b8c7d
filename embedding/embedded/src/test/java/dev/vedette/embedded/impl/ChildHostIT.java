package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.embedded.LaunchMode;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteException;
import dev.vedette.embedded.VedetteOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildHostIT {
    @TempDir
    Path home;

    /** Returns options for a JDK whose {@code java} is the given script. */
    private VedetteOptions withJava(String script) throws IOException {
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"");
        Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
        assertTrue(Files.writeString(java, "#!/bin/sh\n" + script).toFile().setExecutable(true));
        return new VedetteOptions()
                .setLaunchMode(LaunchMode.CHILD_PROCESS)
                .setJavaHome(home)
                .addServerConfig("loglevel nothing");
    }

    @Test
    void otherOutputDoesNotDisturbTheMessages() throws IOException {
        VedetteOptions options = withJava("""
                echo '#vedette FAILED from+standard+error' >&2
                yes '' | head -n 200000 >&2
                printf 'an unfinished line'
                JAVA_TOOL_OPTIONS=-Xlog:class+load exec '%s/bin/java' "$@"
                """.formatted(System.getProperty("java.home")));
        try (VedetteDeployment redis = VedetteDeployment.start(options)) {
            assertTrue(redis.master().isRunning());
        }
    }

    @Test
    void anEarlyExitIsReportedWithItsErrorOutput() throws IOException {
        VedetteOptions options = withJava("echo 'agent library failed' >&2");
        VedetteException failure = assertThrows(VedetteException.class, () -> VedetteDeployment.start(options));
        assertTrue(String.valueOf(failure.getMessage()).contains("agent library failed"), failure::getMessage);
    }
}

package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Program;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers' JVM options, on this JDK and on one that has dropped some of them. */
class JvmOptionsIT {

    /** An option that JDK 25 has removed, one that it has deprecated, and two that it has never had. */
    private static final String DROPPED =
            "-XX:+UseBiasedLocking -XX:+UseCompressedClassPointers -XX:NoSuchOption=1 --no-such-option=allow";

    @ParameterizedTest
    @ValueSource(strings = {"vedette-server", "vedette-console", "vedette"})
    void droppedOptionsAreIgnoredSilently(String program) throws IOException {
        assertPrintsOnlyItsVersion(
                Program.bin(program, "--version").javaOptions(DROPPED).run());
    }

    /** Catches a misspelled option, which would otherwise be ignored too. */
    @ParameterizedTest
    @ValueSource(strings = {"vedette-server", "vedette-console", "vedette"})
    void thisJdkKnowsEveryOption(String program) throws IOException {
        assertPrintsOnlyItsVersion(Program.bin(program, "--version")
                .javaOptions("-XX:-IgnoreUnrecognizedVMOptions")
                .run());
    }

    private static void assertPrintsOnlyItsVersion(Program.Result result) {
        assertEquals(0, result.status(), result.output());
        assertEquals("", result.err());
        assertTrue(result.out().matches("(Redis server|[Vv]edette).*\n"), result.out());
    }
}

package dev.vedette.system.rough;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link Failovers} in each mode and environment. A short round gives each mode another one. {@code vedette.rough} selects cases by a pattern. */
@CpuHeavy
class RoughFailoverIT {

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        List<Environment> environments = new ArrayList<>(Environment.rough());
        for (String mode : List.of("CLASSIC", "QUORUM", "CLUSTER", "NODES")) {
            Round.sample(environments).stream()
                    .filter(environment ->
                            (mode + " " + environment).matches(".*(" + System.getProperty("vedette.rough", "") + ").*"))
                    .forEach(environment -> cases.add(Arguments.of(mode, environment)));
            Collections.rotate(environments, 2);
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aGroupFailsOverInTimeAndLosesNothing(String mode, Environment environment, @TempDir Path directory)
            throws IOException {
        environment.run(Failovers.class, directory, mode);
    }
}

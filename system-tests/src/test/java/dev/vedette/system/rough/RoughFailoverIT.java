package dev.vedette.system.rough;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Environment;
import dev.vedette.testkit.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link Failovers} in each mode and environment. A short round runs every environment once, and the modes take turns. {@code vedette.rough} selects cases by a pattern. */
@CpuHeavy
class RoughFailoverIT {

    private static final List<String> MODES = List.of("NODES", "QUORUM", "CLASSIC", "CLUSTER");

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (Environment environment : Environment.rough()) {
            String inTurn = MODES.get(Environment.rough().indexOf(environment) % MODES.size());
            Round.choose(List.of(inTurn), MODES).stream()
                    .filter(mode ->
                            (mode + " " + environment).matches(".*(" + System.getProperty("vedette.rough", "") + ").*"))
                    .forEach(mode -> cases.add(Arguments.of(mode, environment)));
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

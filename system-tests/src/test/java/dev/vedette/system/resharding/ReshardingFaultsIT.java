package dev.vedette.system.resharding;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Round;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short round of {@link ReshardingFaults}: masters crash during a migration's copy, before its commit and after it. */
@CpuHeavy
class ReshardingFaultsIT {

    private final ReshardingFaults faults = new ReshardingFaults();

    @BeforeEach
    void useDirectory(@TempDir Path directory) {
        faults.directory = directory;
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked") // It is also a test of the long round.
    void everySlotStaysWhole() throws Exception {
        faults.mastersThatRestartFromTheirAofDuringAMigrationKeepEverySlotWhole();
    }

    static List<String> victims() {
        return Round.sample(List.of("source", "target"));
    }

    @ParameterizedTest(name = "the {0} is killed")
    @MethodSource("victims")
    void theMigrationContinuesAfterAFailover(String victim) throws Exception {
        faults.aCrashLeavesNoHalfMovedSlotAndTheToolContinues(victim);
    }
}

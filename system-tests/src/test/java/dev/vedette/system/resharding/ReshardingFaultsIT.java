package dev.vedette.system.resharding;

import dev.vedette.testkit.CpuHeavy;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest(name = "the {0} is killed")
    @ValueSource(strings = {"source", "target"})
    void theMigrationContinuesAfterAFailover(String victim) throws Exception {
        faults.aCrashLeavesNoHalfMovedSlotAndTheToolContinues(victim);
    }
}

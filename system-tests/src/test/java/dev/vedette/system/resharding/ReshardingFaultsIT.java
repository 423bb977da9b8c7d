package dev.vedette.system.resharding;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.LongRound;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short round of {@link ReshardingFaults}: both masters crash before a migration's commit, and again after it. */
@CpuHeavy
@LongRound("ClusterToolIT, MigrationSimulationTest")
class ReshardingFaultsIT {

    @Test
    void everySlotStaysWhole(@TempDir Path directory) throws Exception {
        ReshardingFaults faults = new ReshardingFaults();
        faults.directory = directory;
        faults.mastersThatRestartFromTheirAofDuringAMigrationKeepEverySlotWhole();
    }
}

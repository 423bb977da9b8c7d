package dev.vedette.system.drill;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.LongRound;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Round;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each round has every operation once, in seeded order. CI runs a part of one round. */
// Like an operator, the drill sends most commands once, to the master that it has just looked up.
@Isolated("another test's load could cause a failover or eject a slow replica in the middle of a procedure")
@Needs({Need.REDIS, Need.BASH})
class RunbookDrillIT {

    private static final long SEED = Long.getLong("vedette.drill.seed", 1);
    private static final int ROUNDS = Integer.getInteger("vedette.drill.rounds", 1);
    private static final int SHARDS = Integer.getInteger("vedette.drill.shards", 1);

    /** A regular expression that selects operations by name. */
    private static final String ONLY =
            System.getProperty("vedette.drill.only", Round.choose("RESTORE|FULL_DISK|PASSWORD|STOP_AND_START", ".*"));

    @TempDir
    Path directory;

    @Test
    void quorumGroup() throws Exception {
        rehearse(GroupProcedures::new);
    }

    @Test
    @LongRound("quorumGroup, ClusterToolIT")
    void cluster() throws Exception {
        rehearse(fleet -> new ClusterProcedures(fleet, SHARDS));
    }

    private void rehearse(Function<Fleet, Procedures> mode) throws Exception {
        try (Fleet fleet = new Fleet(directory);
                Ledger ledger = new Ledger(fleet)) {
            System.out.println("Drill with seed " + SEED + " in " + directory);
            Drill drill = new Drill(fleet, mode.apply(fleet), ledger, new Random(SEED));
            drill.procedures().create();
            drill.awaitHealthy();
            for (Drill.Operation operation : schedule(Need.MOUNTS.isMet())) {
                long startNanos = System.nanoTime();
                int writes = assertDoesNotThrow(
                        () -> {
                            drill.perform(operation);
                            return ledger.verify();
                        },
                        operation + " with seed " + SEED);
                System.out.printf(
                        "%s: %.1f s, %d writes verified%n", operation, (System.nanoTime() - startNanos) / 1e9, writes);
            }
        }
    }

    private static List<Drill.Operation> schedule(boolean withFullDisk) {
        Random random = new Random(SEED);
        List<Drill.Operation> schedule = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Drill.Operation> operations = Arrays.asList(Drill.Operation.values());
            Collections.shuffle(operations, random);
            schedule.addAll(operations);
        }
        schedule.removeIf(operation ->
                !operation.name().matches(ONLY) || (operation == Drill.Operation.FULL_DISK && !withFullDisk));
        assertFalse(schedule.isEmpty(), "no operation matches " + ONLY);
        return schedule;
    }
}

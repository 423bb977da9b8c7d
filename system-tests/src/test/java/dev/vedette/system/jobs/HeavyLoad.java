package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saturating load, with the AOF rewrites that it triggers, causes no failover. {@code make test-load} runs it. */
class HeavyLoad {
    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("vedette.load.seconds", 600));

    @TempDir
    Path home;

    @Test
    void quorumGroup() throws IOException {
        load(Deployment.Mode.QUORUM);
    }

    @Test
    void cluster() throws IOException {
        load(Deployment.Mode.CLUSTER);
    }

    private void load(Deployment.Mode mode) throws IOException {
        try (Deployment deployment = new Deployment(home)) {
            deployment.start(mode, "appendonly yes");
            deployment.setFailureTimeout(3000);
            Node master = deployment.master();
            String epoch = master.info("replication", "quorum_epoch");
            for (long start = System.nanoTime(); System.nanoTime() - start < DURATION.toNanos(); ) {
                Program.shell(
                                "redis-benchmark -p $1 -q -t set,get,incr,hset -c 100 -P 16 -d 500 -r 100000 -n 200000",
                                master.port())
                        .output();
                assertEquals(epoch, master.info("replication", "quorum_epoch"), master.log());
            }
            deployment.awaitHealthy();
            System.out.printf(
                    "%s: %s commands, %s AOF rewrites, %d in-sync sets, no failover%n",
                    mode,
                    master.info("stats", "total_commands_processed"),
                    master.info("persistence", "aof_rewrites"),
                    master.log()
                            .lines()
                            .filter(line -> line.contains("the in-sync set is"))
                            .count());
        }
    }
}

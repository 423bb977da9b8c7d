package dev.vedette.training.aot;

import dev.vedette.socket.Frame;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Drives failovers between two servers and two sentinels, so that a sentinel's AOT cache covers leading, voting and
 * adopting a new master. Code that is missing from the cache is linked during the first real failover and delays it.
 *
 * @param sentinels the sentinels' plain-text ports
 */
record FailoverTraining(List<Integer> sentinels) {

    static final String MASTER = "mymaster";

    /** The interval for repeating a SENTINEL FAILOVER that was refused or aborted. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Lets each sentinel lead one planned failover. */
    void planned() throws IOException, InterruptedException {
        for (int leader : sentinels) {
            awaitHealthy();
            long epoch = epoch(leader);
            long[] dueNanos = {System.nanoTime()};
            TrainingClient.await("a planned failover", () -> {
                if (epoch(leader) > epoch) {
                    return true;
                }
                if (System.nanoTime() - dueNanos[0] >= 0) {
                    TrainingClient.send(leader, "SENTINEL FAILOVER " + MASTER);
                    dueNanos[0] = System.nanoTime() + RETRY_NANOS;
                }
                return false;
            });
        }
        awaitHealthy();
    }

    /** Returns the port under which the sentinels know the master. */
    int masterPort() throws IOException {
        return Integer.parseInt(field(sentinels.getFirst(), "MASTER", "port"));
    }

    /** Kills the master and waits for the automatic failover. */
    void crash(Process master) throws IOException, InterruptedException {
        long epoch = epoch(sentinels.getFirst());
        master.destroyForcibly().waitFor();
        for (int sentinel : sentinels) {
            TrainingClient.send(sentinel, "SENTINEL SET " + MASTER + " down-after-milliseconds 1000");
        }
        for (int sentinel : sentinels) {
            TrainingClient.await("an automatic failover", () -> epoch(sentinel) > epoch && isIdle(sentinel));
        }
    }

    /** Waits until the sentinels know each other, agree on the master and see a synchronized replica. */
    private void awaitHealthy() throws IOException, InterruptedException {
        for (int sentinel : sentinels) {
            TrainingClient.await(
                    "a healthy deployment",
                    () -> isIdle(sentinel)
                            && epoch(sentinel) == epoch(sentinels.getFirst())
                            && field(sentinel, "SENTINELS", "flags").equals("sentinel")
                            && field(sentinel, "REPLICAS", "flags").equals("slave")
                            && field(sentinel, "REPLICAS", "master-link-status").equals("ok"));
        }
    }

    private static boolean isIdle(int sentinel) throws IOException {
        return field(sentinel, "MASTER", "flags").equals("master");
    }

    private static long epoch(int sentinel) throws IOException {
        return Long.parseLong(field(sentinel, "MASTER", "config-epoch"));
    }

    /** Returns the first value of a field in the reply to a SENTINEL subcommand, or "" if there is none. */
    private static String field(int sentinel, String subcommand, String name) throws IOException {
        Frame reply = TrainingClient.call(sentinel, "SENTINEL", subcommand, MASTER);
        boolean isList = !subcommand.equals("MASTER") && !reply.elements().isEmpty();
        return (isList ? reply.elements().getFirst() : reply).field(name);
    }
}

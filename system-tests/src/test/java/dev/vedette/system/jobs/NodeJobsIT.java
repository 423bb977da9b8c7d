package dev.vedette.system.jobs;

import dev.vedette.system.jobs.ScriptQueue.Target;
import dev.vedette.system.nodes.NodeGroup;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Job queues on a plain URL work through a restart of the master's node and a crash of all. The long round adds Celery. */
@Isolated("allows no error reply, which needs voters that are not starved of CPU")
class NodeJobsIT {

    private static final List<Integer> NODES = List.of(1, 2, 3);

    private final List<JobQueue> queues = new ArrayList<>();

    @Test
    @Needs(Need.NODE)
    void workersSurviveRestartsAndAnOutage(@TempDir Path directory) throws Exception {
        try (NodeGroup group = new NodeGroup(directory, "127.0.43");
                AutoCloseable _ = () -> queues.forEach(JobQueue::close)) {
            for (int node : NODES) {
                group.start(node, NODES, "--no-console");
            }
            int master =
                    NodeGroup.nodesWhere(group.awaitHealthy(), "role", "master").getFirst();
            int port = group.forward("--password", NodeGroup.FIRST_PASSWORD);
            startQueues(Target.url(port, NodeGroup.FIRST_PASSWORD), directory);

            group.stop(master, "TERM");
            awaitNewJobs();
            group.restart(master);
            group.awaitHealthy();
            for (JobQueue queue : queues) {
                queue.finish();
                queue.close();
            }
            queues.clear();

            // Connections outlast their wait for a master. Celery drops a job that a crash interrupts, so work only has
            // to resume.
            port = group.forward("--password", NodeGroup.FIRST_PASSWORD, "--master-wait-milliseconds", 500);
            startQueues(Target.url(port, NodeGroup.FIRST_PASSWORD), directory);
            for (int node : NODES) {
                group.stop(node, "KILL");
            }
            for (int node : NODES) {
                group.restart(node);
            }
            group.awaitHealthy();
            awaitNewJobs();
        }
    }

    private void startQueues(Target target, Path directory) throws Exception {
        queues.add(ScriptQueue.bullMq(target, directory));
        if (Boolean.getBoolean("vedette.jobs.long")) {
            queues.add(ScriptQueue.celery(target, directory));
        }
        awaitNewJobs();
    }

    private void awaitNewJobs() throws IOException {
        for (JobQueue queue : queues) {
            queue.awaitNewJobs();
        }
    }
}

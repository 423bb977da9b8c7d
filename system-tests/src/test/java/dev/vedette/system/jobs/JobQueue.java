package dev.vedette.system.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An application that keeps adding numbered jobs and processing them. */
interface JobQueue extends AutoCloseable {

    /** The acknowledged and the processed jobs. With {@code stopped}, no more are added. */
    record Progress(boolean stopped, List<String> added, List<String> done) {}

    /** Throws {@code Eventually.Hopeless} if a producer or a worker has exited. */
    Progress progress() throws IOException;

    void stopAdding() throws IOException;

    default void awaitNewJobs() throws IOException {
        int added = progress().added().size();
        Eventually.match(this + " processes new jobs", () -> progress().done().size(), done -> done > added + 5);
    }

    /** Stops adding jobs, and waits until every acknowledged one has been processed. */
    default void finish() throws IOException {
        stopAdding();
        Eventually.holds(this + " has processed every job", () -> {
            Progress progress = progress();
            assertTrue(progress.stopped());
            Set<String> missing = new HashSet<>(progress.added());
            progress.done().forEach(missing::remove);
            assertEquals(Set.of(), missing);
        });
    }

    @Override
    void close();
}

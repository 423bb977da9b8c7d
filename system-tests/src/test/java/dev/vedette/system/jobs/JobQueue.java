package dev.vedette.system.jobs;

import java.io.IOException;
import java.util.List;

/** An application that keeps adding numbered jobs and processing them. */
interface JobQueue extends AutoCloseable {

    /** The acknowledged and the processed jobs. With {@code stopped}, no more are added. */
    record Progress(boolean stopped, List<String> added, List<String> done) {}

    /** Throws {@code Eventually.Hopeless} if a producer or a worker has exited. */
    Progress progress() throws IOException;

    void stopAdding() throws IOException;

    @Override
    void close();
}

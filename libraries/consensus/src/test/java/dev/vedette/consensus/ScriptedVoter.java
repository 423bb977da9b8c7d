package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.file.Disk;
import dev.vedette.file.Fsync;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A real voter that reaches no peer, and a script that makes it write its files. */
abstract class ScriptedVoter implements Closeable {

    static final String ID = "self";

    final Lifecycle lifecycle;

    ScriptedVoter(Path directory, long electionTimeoutMs) throws IOException {
        new VoterDirectory(directory).save(new VoterDirectory.Stored(ID, null));
        lifecycle = new Lifecycle(
                directory,
                electionTimeoutMs,
                _ -> (_, _, _, _, _) -> CompletableFuture.failedFuture(new IOException("unreachable")),
                Fsync::path,
                () -> {});
        lifecycle.open();
    }

    /** Returns the steps. One that throws can be repeated after a {@link #restart}. */
    abstract List<Disk.Task> script();

    /** Asserts that the voter runs under its id. */
    void assertPromisesKept() throws IOException {
        assertNull(state().error());
        assertEquals(ID, state().id());
    }

    Lifecycle.State state() {
        return lifecycle.state();
    }

    RaftReplica replica() throws IOException {
        RaftReplica replica = state().replica();
        if (replica == null) {
            throw new IOException(state().error());
        }
        return replica;
    }

    void restart() throws IOException {
        lifecycle.open();
        if (state().error() != null) {
            throw new IOException(state().error());
        }
    }

    @Override
    public void close() throws IOException {
        lifecycle.close();
    }
}
